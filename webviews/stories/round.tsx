/** A behavioral round that is under way. Like an interviewer, it gives no feedback. */
import { useSignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import type { ExperienceQuestionView } from '../../src/shared/contract/interview/experience.ts';
import { Answer } from '../experience/answer.tsx';
import { SendDialog } from '../experience/feedback.tsx';
import { Button } from '../kit/controls/button.tsx';
import { TimeLeft } from '../interview/time-left.tsx';
import type { StoriesPanel } from './panel.ts';
import { Exits, Points, Stopwatch, Transcript } from './parts.tsx';

export function Question({ panel, view }: { readonly panel: StoriesPanel; readonly view: ExperienceQuestionView }) {
  const { title, position, endsAt, question, said, isFollowUp, fields, points, stories, interviewer } = view;
  const answers = fields.map((field) => <Answer key={field.id} panel={panel} field={field} />);
  // The fold stays open when its text is deleted.
  const isWritten = useRef(false);
  isWritten.current ||= interviewer !== undefined || !isBlank(view);
  return (
    <>
      <div class="heading">
        <p class="muted">
          {title} · {position}
        </p>
        <TimeLeft endsAt={endsAt} />
      </div>
      <h1 tabIndex={-1}>{question}</h1>
      {stories.length > 0 && (
        <p>
          Tell it from memory, or start from a story of yours:{' '}
          {stories.map(({ at, title: name }, index) => (
            <span key={at}>
              {index > 0 && ' · '}
              <button type="button" class="link" onClick={() => void panel.attempt('retell', { at })}>
                {name}
              </button>
            </span>
          ))}
        </p>
      )}
      {said.length > 0 && <Transcript said={said} />}
      {isFollowUp ? (
        <div class="follow-up">{answers}</div>
      ) : (
        <>
          <Stopwatch />
          <details open={isWritten.current}>
            <summary>Or write it</summary>
            {answers}
          </details>
        </>
      )}
      {points.length > 0 && (
        <section role="group" aria-labelledby="points">
          <h2 id="points">Which points did your story make?</h2>
          <p class="muted">The follow-ups ask for the others.</p>
          <Points panel={panel} points={points} />
        </section>
      )}
      {interviewer?.isLeading && (
        <p role="status" class={interviewer.problem ? 'banner banner-error' : 'muted'}>
          {interviewer.isReading
            ? 'The interviewer is thinking…'
            : (interviewer.problem ?? 'Continue sends this answer to the language model.')}
        </p>
      )}
      <div class="actions">
        <Continue panel={panel} view={view} />
        <Exits panel={panel} what="round" />
      </div>
    </>
  );
}

function isBlank({ fields }: ExperienceQuestionView): boolean {
  return fields.every(({ text }) => text.trim() === '');
}

function Continue({ panel, view }: { readonly panel: StoriesPanel; readonly view: ExperienceQuestionView }) {
  const { step, interviewer } = view;
  const seen = useSignal<string | null>(null);
  const prompt = seen.value;
  const preview = async (): Promise<void> => void (seen.value = await panel.attempt('previewFollowUp', null));
  return (
    <>
      <Button disabled={interviewer?.isReading === true} onClick={() => void panel.attempt('next', { step })}>
        {isBlank(view) && !interviewer?.isLeading ? 'I said it aloud' : 'Continue'}
      </Button>
      {interviewer && (interviewer.isLeading || !isBlank(view)) && (
        <Button
          appearance="secondary"
          onClick={() => void (interviewer.isLeading ? panel.attempt('dismiss', { step }) : preview())}
        >
          {interviewer.isLeading ? 'Continue without the model' : 'Continue with a language model…'}
        </Button>
      )}
      {interviewer && prompt !== null && (
        <SendDialog
          prompt={prompt}
          models={interviewer.models}
          onClose={() => (seen.value = null)}
          onSend={(model) => void panel.attempt('lead', { step, model, seen: prompt })}
        >
          The model asks the follow-ups. Its provider gets this text, and your later answers in this round.
        </SendDialog>
      )}
    </>
  );
}

interface HandoverProps {
  readonly panel: StoriesPanel;
  readonly title: string;
  readonly minutes: number;
}

export function Handover({ panel, title, minutes }: HandoverProps) {
  return (
    <>
      <p class="muted">{title}</p>
      <h1 tabIndex={-1}>Thank you. Let’s move on to the design.</h1>
      <p>You have {minutes} minutes. Afterward, come back to this tab for the review of your stories.</p>
      <p class="actions">
        <Button onClick={() => void panel.attempt('handOver', { toDesign: true })}>Start the design</Button>
        <Button appearance="secondary" onClick={() => void panel.attempt('handOver', { toDesign: false })}>
          Skip to the review
        </Button>
      </p>
    </>
  );
}
