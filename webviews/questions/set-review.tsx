/** The result of a finished mixed set: how many answers were right, and what to repeat. */
import type { QuestionView } from '../../src/shared/contract/course/questions.ts';

interface Props {
  readonly questions: readonly QuestionView[];
  readonly planChanges?: readonly string[] | undefined;
}

export function SetReview({ questions, planChanges = [] }: Props) {
  // A design scenario has a rubric instead.
  if (questions.some(({ state, kind }) => state === 'new' || kind === 'design')) return null;
  const missed = questions.filter(({ state }) => state !== 'done');
  const topics = [...new Set(missed.map(({ topic }) => topic))];
  return (
    <section class="set-review" aria-label="Review">
      <h2>
        {questions.length - missed.length} of {questions.length} right
      </h2>
      {topics.length === 0 ? null : (
        <>
          <p>What you missed comes back in Practice from tomorrow on. Read up on:</p>
          <ul>
            {topics.map((topic) => (
              <li key={topic}>{topic}</li>
            ))}
          </ul>
        </>
      )}
      {planChanges.map((line) => (
        <p key={line} class="plan-change">
          {line}
        </p>
      ))}
    </section>
  );
}
