/** A behavioral round that is under way. Like an interviewer, it gives no feedback. */
import type { QuestionView } from '../../src/shared/contract/experience.ts';
import { Answer } from '../experience/answer.tsx';
import { Button } from '../kit/button.tsx';
import { TimeLeft } from '../interview/time-left.tsx';
import type { StoriesPanel } from './panel.ts';
import { Exits, Transcript } from './parts.tsx';

export function Question({ panel, view }: { readonly panel: StoriesPanel; readonly view: QuestionView }) {
  const { title, step, position, endsAt, question, said, fields, stories } = view;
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
          {stories.map(({ at, title: name }, place) => (
            <span key={at}>
              {place > 0 && ' · '}
              <button type="button" class="link" onClick={() => void panel.attempt('retell', { at })}>
                {name}
              </button>
            </span>
          ))}
        </p>
      )}
      {said.length > 0 && <Transcript said={said} />}
      <div class={said.length > 0 ? 'follow-up' : undefined}>
        {fields.map((field) => (
          <Answer key={field.id} panel={panel} field={field} />
        ))}
      </div>
      <p class="actions">
        <Button onClick={() => void panel.attempt('next', { step })}>Continue</Button>
        <Exits panel={panel} what="round" />
      </p>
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
