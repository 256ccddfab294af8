/** What follows a solved exercise: the course's solution, an interviewer's next questions, and another try. */
import type { ExerciseState, FollowUp } from '../../src/shared/contract/course/exercise.ts';
import { WithCode } from '../kit/text/with-code.tsx';
import { Actions, type PageProps } from './actions.tsx';

export function Comparison({ panel, ...comparison }: PageProps & NonNullable<ExerciseState['comparison']>) {
  const { decisions, approach, actions } = comparison;
  return (
    <section class="exercise-comparison">
      <h2>Compare your code</h2>
      <Actions panel={panel} actions={actions} />
      {decisions.length > 0 && (
        <ul class="exercise-decisions" aria-label="Key decisions in the course's solution">
          {decisions.map(({ title, explanation }) => (
            <li key={title}>
              <h3>
                <WithCode text={title} />
              </h3>
              <p>
                <WithCode text={explanation} />
              </p>
            </li>
          ))}
        </ul>
      )}
      {approach && decisions.length > 0 && <h3>Trade-offs</h3>}
      {approach && (
        <p>
          <WithCode text={approach} />
        </p>
      )}
    </section>
  );
}

export function NextQuestions({ panel }: PageProps) {
  const { codeQuestions = [], questions } = panel.state.value;
  if (codeQuestions.length + questions.length === 0) return null;
  return (
    <section>
      <h2>What an interviewer would ask next</h2>
      {codeQuestions.map((followUp) => (
        <AnsweredQuestion key={followUp.question} {...followUp} />
      ))}
      {questions.length > 0 && (
        <ul class="exercise-questions">
          {questions.map(({ id, prompt }) => (
            <li key={id}>
              <button type="button" onClick={() => void panel.attempt('openQuestion', { id })}>
                <WithCode text={prompt} />
              </button>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

/** A question whose answer stays hidden until the learner has given their own. */
export function AnsweredQuestion({ question, answer, note }: FollowUp) {
  return (
    <div class="exercise-follow-up">
      <p>
        <strong>
          <WithCode text={question} />
        </strong>
      </p>
      {note && <p class="muted">{note}</p>}
      <details>
        <summary>A strong answer</summary>
        <p>
          <WithCode text={answer} />
        </p>
      </details>
    </div>
  );
}

export function Restart({ panel, note, actions }: PageProps & NonNullable<ExerciseState['restart']>) {
  return (
    <section>
      <h2>Start again</h2>
      <p>{note}</p>
      <Actions panel={panel} actions={actions} />
    </section>
  );
}
