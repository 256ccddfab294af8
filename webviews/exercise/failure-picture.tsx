/** The picture of a failure. Its evidence is numbered as in the code, and each row leads to its line. */
import { useMemo, useState } from 'preact/hooks';
import type { FailurePicture, PicturedEvent } from '#shared/contract/course/failure.ts';
import { ScrollingSequence } from '../simulation/views/sequence/scrolling.tsx';
import type { PageProps } from './actions.tsx';
import { buildFailureSequence } from './failure-sequence.ts';

interface PictureProps extends PageProps {
  readonly picture: FailurePicture;
  readonly title: string;
}

export function Picture({ panel, picture, title }: PictureProps) {
  const [opened, setOpened] = useState<readonly number[]>([]);
  const { view, subjects } = useMemo(() => buildFailureSequence(picture, opened), [picture, opened]);
  const times = subjects.map((subject) => ('id' in subject ? subject.time : null));
  const overlayOf = (row: number) => {
    const subject = subjects[row]!;
    if ('id' in subject)
      return <EventRow panel={panel} event={subject} showsTime={times.indexOf(subject.time) === row} />;
    const { stretch, label } = subject;
    const isOpen = opened.includes(stretch);
    const toggle = () => setOpened(isOpen ? opened.filter((other) => other !== stretch) : [...opened, stretch]);
    return (
      <button type="button" class="failure-fold" aria-expanded={isOpen} onClick={toggle}>
        {label}
      </button>
    );
  };
  return (
    <div
      class="failure-picture"
      style={{ '--time-letters': String(Math.max(0, ...times.map((time) => time?.length ?? 0))) }}
    >
      <ScrollingSequence view={view} label={title} overlayOf={overlayOf} />
    </div>
  );
}

function EventRow({
  panel,
  event,
  showsTime,
}: PageProps & { readonly event: PicturedEvent; readonly showsTime: boolean }) {
  const { id, sentence, tone, time, place, evidence } = event;
  const content = (
    <>
      {evidence && (
        <span class="failure-number" data-tone={tone}>
          {evidence.number}
        </span>
      )}
      <span class="visually-hidden">{evidence ? ` ${sentence} ${evidence.remark} ` : `${sentence} `}</span>
      {showsTime && <span class="failure-time">{time}</span>}
    </>
  );
  if (!place) return <div title={sentence}>{content}</div>;
  return (
    <button
      type="button"
      title={`${sentence}\nShow ${place.file}:${place.line}`}
      onClick={() => void panel.attempt('showCode', { row: id })}
    >
      {content}
    </button>
  );
}
