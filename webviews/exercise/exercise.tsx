/** What to do now, above the whole task. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { recoverFocus } from '../kit/accessibility/first-focus.ts';
import { AskButton, AskChip } from '../kit/controls/ask.tsx';
import { Meter } from '../kit/page/meter.tsx';
import { Page } from '../kit/page/page.tsx';
import { Html } from '../kit/text/html.tsx';
import { WithCode } from '../kit/text/with-code.tsx';
import { Actions, type PageProps } from './actions.tsx';
import { Bonus } from './bonus.tsx';
import { Comparison, NextQuestions, Restart } from './debrief.tsx';
import { FailedTest } from './failure.tsx';
import { HintButton, Hints } from './hints.tsx';
import { Languages } from './languages.tsx';
import { FollowUps, PaceBar, RoundReview } from './round.tsx';
import { Tests } from './tests.tsx';
import { TrustNotice } from './trust-notice.tsx';

export function Exercise({ panel }: PageProps) {
  const { title, copy, news, remark, actions, step, count, failure, pendingFailure, failureActions, hints } =
    panel.state.value;
  const { languages, running, warning, pace, bonus, review, comparison, restart, instructions, turn } =
    panel.state.value;
  const [isReading, setIsReading] = useState(false);
  useLayoutEffect(() => {
    window.scrollTo(0, 0);
    recoverFocus();
    setIsReading(false);
  }, [turn, step?.number]);
  const { askedHint } = panel.state.value;
  const hintList = useRef<HTMLDivElement>(null);
  // This follows the effect above, because a request from the Testing view also begins a turn.
  useLayoutEffect(() => {
    if (askedHint) hintList.current?.children[askedHint.index]?.scrollIntoView({ block: 'nearest' });
  }, [askedHint?.request]);
  const showsFailure = failure !== null && !isReading;
  // While the learner is still working, the task comes before the offer to start again.
  const isDebrief = !step && actions.some(({ id }) => id === 'next');
  const revealed = <Hints hints={hints} list={hintList} />;
  return (
    <Page class="exercise">
      <TrustNotice panel={panel} />
      <header class="exercise-head">
        <h1 class={step ? 'exercise-name' : undefined}>{title}</h1>
        {step && !pace && !step.isBonus && (
          <Meter value={step.number - 1} max={step.total} label={`${step.number - 1} of ${step.total} steps done`} />
        )}
        {step && (
          <span class="muted">
            {step.isBonus ? 'Bonus step' : `${pace ? 'Part' : 'Step'} ${step.number} of ${step.total}`}
          </span>
        )}
        {failure && (
          <button type="button" class="chip" aria-pressed={isReading} onClick={() => setIsReading(!isReading)}>
            Full task
          </button>
        )}
        {!pace && <AskChip class="chip" />}
      </header>
      {copy && (
        <p class="exercise-copy">
          Your copy in <code>{copy}</code>
        </p>
      )}
      {pace && <PaceBar panel={panel} {...pace} />}
      {news && !step && (
        <p class="callout" data-color="green">
          <strong>{news}</strong>
        </p>
      )}
      {remark && <p>{remark}</p>}
      {step && (
        <section class="exercise-step">
          <h2>{step.title}</h2>
          <span role="status">{news && `✓ ${news}`}</span>
          {/* The learner hasn't read a new step's task yet, so it stays whole. */}
          <p class={showsFailure && !news ? 'clamped' : undefined}>
            <WithCode text={step.task} />
          </p>
        </section>
      )}
      <Actions panel={panel} actions={actions} hasPrimary>
        {panel.state.value.isSolved && <AskButton question="Review my code.">Review my code</AskButton>}
        {languages && <Languages panel={panel} {...languages} />}
        {!showsFailure && !running && <HintButton panel={panel} />}
        {running ? (
          <label class="exercise-running" title={running.text}>
            <progress max={running.total} value={running.ended} />
            {running.text}
          </label>
        ) : (
          count && <span class="exercise-count">{count}</span>
        )}
      </Actions>
      {warning && (
        <p class="callout" data-color="amber" role="alert">
          <WithCode text={warning} />
        </p>
      )}
      {pendingFailure && (
        <p class="callout" data-color="red" role="alert">
          <strong>✗ {pendingFailure}</strong> Looking for a minimal run that shows why…
        </p>
      )}
      {showsFailure ? (
        <FailedTest key={turn} panel={panel} failure={failure}>
          <Actions panel={panel} actions={failureActions} before={<HintButton panel={panel} />} />
          {revealed}
        </FailedTest>
      ) : (
        revealed
      )}
      {!isReading && <Tests panel={panel} />}
      {bonus && <Bonus panel={panel} {...bonus} />}
      {review && <RoundReview panel={panel} {...review} />}
      {comparison && <Comparison panel={panel} {...comparison} />}
      {review && <FollowUps followUps={review.followUps} />}
      <NextQuestions panel={panel} />
      {restart && isDebrief && <Restart panel={panel} {...restart} />}
      <Html class="prose" html={instructions} />
      {restart && !isDebrief && <Restart panel={panel} {...restart} />}
    </Page>
  );
}
