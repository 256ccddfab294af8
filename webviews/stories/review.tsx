/** The self-review of a behavioral round. */
import type { ReviewView } from '../../src/shared/contract/interview/experience.ts';
import { ModelFeedback } from '../experience/feedback.tsx';
import { Button } from '../kit/controls/button.tsx';
import { CopyForAssistant } from '../questions/copy-for-assistant.tsx';
import type { StoriesPanel } from './panel.ts';
import { Exits, Points, Transcript } from './parts.tsx';

const OUTCOMES = {
  told: 'In the story',
  'when-asked': 'Only when asked',
  missing: 'Not found',
  retracted: 'Taken back',
} as const;

export function Review({ panel, view }: { readonly panel: StoriesPanel; readonly view: ReviewView }) {
  return (
    <>
      <h1 tabIndex={-1}>{view.title}: self-review</h1>
      <p class="banner banner-notice">
        {view.answers.some(({ findings }) => findings.length > 0)
          ? "What the interviewer heard is a language model's opinion. We checked only that its quotes are your words, so there is no score."
          : 'Nobody has read or heard your answers, so there is no score. Tick what they showed.'}
      </p>
      <p class="actions">
        <CopyForAssistant panel={panel} what="the questions and your answers" />
      </p>
      {view.answers.map(({ question, principle, length, said, findings, points, isInBank }, index) => (
        <section key={question}>
          <h2>{question}</h2>
          <p class="muted">{[principle, length].filter(Boolean).join(' · ')}</p>
          {findings.length > 0 && (
            <>
              <h3>What the interviewer heard</h3>
              <ul class="plain">
                {findings.map(({ title, outcome, finding }) => (
                  <li key={title}>
                    {title} <span class={outcome === 'told' ? 'tag' : 'tag unmet'}>{OUTCOMES[outcome]}</span>{' '}
                    <span class="muted">{finding}</span>
                  </li>
                ))}
              </ul>
            </>
          )}
          <h3>Judge for yourself</h3>
          <Points panel={panel} points={points} />
          <details>
            <summary>What you said</summary>
            <Transcript said={said} />
          </details>
          {!isInBank && (
            <p class="actions">
              <Button appearance="secondary" onClick={() => void panel.attempt('addToBank', { question: index })}>
                Add to the story bank
              </Button>
            </p>
          )}
        </section>
      ))}
      <ModelFeedback panel={panel} feedback={view.feedback} />
      <p class="actions">
        <Exits panel={panel} what="round" />
      </p>
    </>
  );
}
