/** The top of Home: the one thing to do next, and what the learner has just finished. */
import type { ComponentChildren } from 'preact';
import type { HomeLink, HomeState, PathStop } from '../../src/shared/contract/home.ts';
import { Button } from '../kit/button.tsx';
import { Html } from '../kit/html.tsx';
import { Link, Links, type Act } from './link.tsx';

const STATE_NAMES = {
  new: 'new',
  'in-progress': 'in progress',
  done: 'done',
  skipped: 'skipped',
} as const satisfies Record<PathStop['state'], string>;

type TopicSummary = NonNullable<HomeState['summary']>;

export function Summary(summary: TopicSummary & { readonly act: Act }) {
  const { topic, isMastered, toWorkOn, deeper, act } = summary;
  return (
    <section class="card summary" aria-labelledby="summary">
      <h2 id="summary">
        <span class={isMastered ? 'summary-check' : 'detail'} aria-hidden="true">
          {isMastered ? '✓' : '◐'}
        </span>{' '}
        {isMastered ? 'Mastered' : 'Not mastered yet'}: {topic}
      </h2>
      {isMastered && <Takeaways {...summary} />}
      {toWorkOn.length === 0 ? null : (
        <div class="missed">
          <h3>What to work on</h3>
          <Links links={toWorkOn} act={act} />
          <p class="detail">
            Practice brings back what you missed.
            {isMastered ? '' : ' To master the topic, get its questions right on a later day.'}
          </p>
        </div>
      )}
      {!isMastered && toWorkOn.length === 0 && <p>To master the topic, finish the steps that you left open.</p>}
      {deeper && (
        <p class="row">
          <Link link={deeper} act={act} />
        </p>
      )}
    </section>
  );
}

function Takeaways({ html, objectives }: TopicSummary) {
  return (
    <>
      <p class="detail">{html === '' ? 'What you can do now:' : 'What you can explain now:'}</p>
      {html === '' ? (
        <ul>
          {objectives.map((objective) => (
            <li key={objective}>{objective}</li>
          ))}
        </ul>
      ) : (
        <Html html={html} />
      )}
    </>
  );
}

interface NextStepProps extends Pick<HomeState, 'next'> {
  readonly act: Act;
  /** The rest of the day. */
  readonly children?: ComponentChildren;
}

export function NextMock({
  nextMock: { label, detail, action },
  act,
}: {
  readonly nextMock: HomeLink;
  readonly act: Act;
}) {
  return (
    <section class="card next-mock" aria-label="Next mock interview">
      <div>
        <p class="detail">Next mock interview</p>
        <h2>{label}</h2>
        <p class="detail">{detail}</p>
      </div>
      <p class="row">
        <Button appearance="secondary" onClick={() => act(action)}>
          Start one now
        </Button>
      </p>
    </section>
  );
}

export function NextStep({ next, act, children }: NextStepProps) {
  if (next === null)
    return (
      <section class="card next">
        <h2>You're done for today</h2>
        {children}
      </section>
    );
  const { label, detail, action, effort, stages, skips } = next;
  return (
    <section class="card next" aria-label="Next step">
      <div aria-live="polite">
        <p class="detail">Next · {detail}</p>
        <h2>{label}</h2>
        {effort === '' ? null : <p class="detail">{effort}</p>}
      </div>
      {stages.length < 2 ? null : (
        <ol class="stages" aria-label="Steps of this topic">
          {stages.map(({ name, steps }) => (
            <li key={name} style={{ flexGrow: steps.length }}>
              <span class="detail small">{name}</span>
              <Steps steps={steps} act={act} />
            </li>
          ))}
        </ol>
      )}
      <p class="row">
        <Button onClick={() => act(action)}>Continue</Button>
        {skips.map((skip) => (
          <Link key={skip.label} link={skip} act={act} />
        ))}
      </p>
      {children}
    </section>
  );
}

function Steps({ steps, act }: { readonly steps: readonly PathStop[]; readonly act: Act }) {
  return (
    <div class="steps">
      {steps.map((step) => (
        <button
          key={step.action}
          type="button"
          class={`step step-${step.state}`}
          title={step.label}
          aria-label={`${step.detail}: ${step.label}, ${STATE_NAMES[step.state]}`}
          aria-current={step.isCurrent ? 'step' : undefined}
          onClick={() => act(step.action)}
        />
      ))}
    </div>
  );
}
