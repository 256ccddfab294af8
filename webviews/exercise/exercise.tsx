/** What to do now, above the whole task. */
import { useLayoutEffect } from 'preact/hooks';
import { Button } from '../kit/button.tsx';
import { Html } from '../kit/html.tsx';
import { WithCode } from '../kit/with-code.tsx';
import { Actions, type PageProps } from './actions.tsx';
import { FailedTest } from './failure.tsx';
import { Languages } from './languages.tsx';
import { FollowUps, PaceBar, RoundReview } from './round.tsx';

export function Exercise({ panel }: PageProps) {
  const { title, news, remark, actions, step, failure, hints, hintsLeft, comparison, instructions, turn } =
    panel.state.value;
  const { languages, running, pace, review, failureActions } = panel.state.value;
  useLayoutEffect(() => void window.scrollTo(0, 0), [turn, hints.length]);
  return (
    <main class="exercise">
      <h1>{title}</h1>
      {pace && <PaceBar panel={panel} {...pace} />}
      {news && <p class="exercise-news">{news}</p>}
      {remark && <p>{remark}</p>}
      {step && (
        <section class="exercise-step">
          <h2>
            {step.title} <small>{step.count}</small>
          </h2>
          <p>
            <WithCode text={step.task} />
          </p>
        </section>
      )}
      <Actions panel={panel} actions={actions} hasPrimary={!running}>
        {languages && <Languages panel={panel} {...languages} />}
        {hints.length + hintsLeft > 0 && (
          <Button
            appearance="secondary"
            aria-disabled={hintsLeft === 0}
            onClick={() => void panel.attempt('showHint', null)}
          >
            {hintsLeft === 0 ? 'No More Hints' : `Hint (${hintsLeft})`}
          </Button>
        )}
        {running && (
          <label class="exercise-running">
            <progress max={running.total} value={running.ended} />
            {running.text}
          </label>
        )}
      </Actions>
      {running?.outcome && <p role="status">{running.outcome}</p>}
      <div class="exercise-hints" aria-live="polite">
        {hints.map((hint, position) => (
          <p key={hint}>
            <strong>Hint {position + 1}:</strong> <WithCode text={hint} />
          </p>
        ))}
      </div>
      {failure && !running && (
        <FailedTest key={turn} panel={panel} failure={failure}>
          <Actions panel={panel} actions={failureActions} />
        </FailedTest>
      )}
      {review && <RoundReview panel={panel} {...review} />}
      {comparison && (
        <section>
          <h2>Compare your code</h2>
          <p>
            <WithCode text={comparison.approach} />
          </p>
          <Actions panel={panel} actions={comparison.actions} />
        </section>
      )}
      {review && <FollowUps followUps={review.followUps} />}
      <Html class="prose" html={instructions} />
    </main>
  );
}
