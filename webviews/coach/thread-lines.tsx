/** The transcript of a thread, with what goes with its lines: selected passages, stated designs and proposals. */
import { Play } from 'lucide-preact';
import { Fragment } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import * as v from 'valibot';
import type { Proposal } from '#shared/contract/course/coach.ts';
import { linesOf, Waiting } from '../conversation/log.tsx';
import { Transcript } from '../conversation/transcript.tsx';
import { Button } from '../kit/controls/button.tsx';
import { changeModel } from '../kit/models/connect.tsx';
import { Card } from '../kit/page/card.tsx';
import { useUnconfirmed } from '../kit/panel/unconfirmed.ts';
import { CourseLinks } from '../kit/text/markdown.tsx';
import { WithCode } from '../kit/text/with-code.tsx';
import { LazyPicture } from '../questions/illustrated.tsx';
import type { CoachProps } from './props.ts';
import { SceneLine, WhatIfLine } from './run-lines.tsx';

/** A longer message is a pasted text, which would push the conversation out of view. */
const LONGEST_UNFOLDED = 800;

const REPAIR = 'State the repaired design, so that we can run it.';

export function ThreadLines({ panel }: CoachProps) {
  const { page, thread } = panel.state.value;
  const { key } = page;
  const { attachments, places, canConfirm, canRepair, model } = thread;
  const watched = useUnconfirmed(`coach/watched/${key}`, v.nullable(v.number()), null);
  // A sequence diagram needs more room than a conversation.
  const isWatching = watched.value !== null;
  useLayoutEffect(() => {
    if (!isWatching) return undefined;
    void panel.attempt('resize', { isWide: true });
    return () => void panel.attempt('resize', { isWide: false });
  }, [isWatching]);
  const links = { places, open: (place: string) => void panel.attempt('openPlace', { place }) };
  // A lesson shares its thread with its scenes, so a question says where it was asked, unless the one before it has.
  const origins = attachments.map(({ page: origin }, index) => {
    const before = attachments.slice(0, index).findLast((each) => each.page !== undefined)?.page ?? page.title;
    return origin === before ? undefined : origin;
  });
  const lastDesign = attachments.findLastIndex(({ design }) => design !== undefined);
  const close = (button: HTMLElement): void => {
    // The run's line stands above its picture, and has the button that opened it.
    button.parentElement?.previousElementSibling?.querySelector('button')?.focus();
    watched.value = null;
  };
  const picture = (run: number) =>
    watched.value === run && (
      <div class="coach-picture" ref={keepInView}>
        <button type="button" class="link" onClick={({ currentTarget }) => close(currentTarget)}>
          Close the run
        </button>
        <LazyPicture name={run} isAskedFor make={(options) => panel.request('replay', { key, run }, options)} />
      </div>
    );
  const askAnother = async (): Promise<void> => {
    if ((await changeModel(panel)) !== null) await panel.attempt('askAgain', { key });
  };
  return (
    <CourseLinks.Provider value={links}>
      {linesOf(thread).map((said, index) => {
        const {
          line = 0,
          selection,
          design,
          isRepair = false,
          proposal,
          whatIf,
          scene,
          isNotice,
        } = attachments[index] ?? {};
        const watch = (): void => void panel.attempt('watch', { key, line });
        if (whatIf) return <WhatIfLine key={index} {...whatIf} onWatch={watch} />;
        if (scene) return <SceneLine key={index} {...scene} onWatch={watch} />;
        if (isNotice)
          return (
            <p key={index} class="coach-notice muted">
              {said.text}
            </p>
          );
        const transcript = said.text !== '' && (
          <Transcript
            said={[said]}
            speaker="coach"
            onWatch={(run) => (watched.value = watched.value === run ? null : run)}
            below={picture}
          />
        );
        return (
          <Fragment key={index}>
            {origins[index] !== undefined && <p class="coach-origin muted one-line">On “{origins[index]}”</p>}
            {selection !== undefined && <blockquote class="callout clamped">{selection}</blockquote>}
            {said.from === 'candidate' && said.text.length > LONGEST_UNFOLDED ? (
              <details class="coach-pasted">
                <summary>Your text, {said.text.split(/\s+/u).length.toLocaleString('en')} words</summary>
                {transcript}
              </details>
            ) : (
              transcript
            )}
            {design !== undefined && (
              <StatedDesign
                design={design}
                isRepair={isRepair}
                onConfirm={
                  canConfirm && model !== '' && index === lastDesign
                    ? () => void panel.attempt('confirm', { key })
                    : undefined
                }
              />
            )}
            {proposal && <ProposalCard {...proposal} onAccept={() => void panel.attempt('accept', { key, line })} />}
          </Fragment>
        );
      })}
      {canRepair && model !== '' && (
        <div class="inline">
          <Button appearance="secondary" icon={Play} onClick={() => void panel.attempt('say', { key, text: REPAIR })}>
            Repair it, and run it again
          </Button>
        </div>
      )}
      {(model !== '' || thread.isBusy) && (
        <Waiting
          conversation={thread}
          progress={thread.progress}
          speaker="coach"
          onStop={() => void panel.attempt('stop', { key })}
        >
          <Button onClick={() => void panel.attempt('askAgain', { key })}>Try again</Button>
          <Button appearance="secondary" onClick={() => void askAnother()}>
            Change model or key
          </Button>
        </Waiting>
      )}
    </CourseLinks.Provider>
  );
}

/** A run's picture arrives late, and grows with the column, so it's scrolled into view each time. */
function keepInView(picture: HTMLElement | null): (() => void) | undefined {
  if (!picture) return undefined;
  const observer = new ResizeObserver(() => picture.scrollIntoView({ block: 'nearest' }));
  observer.observe(picture);
  return () => observer.disconnect();
}

function StatedDesign({
  design,
  isRepair,
  onConfirm,
}: {
  readonly design: string;
  readonly isRepair: boolean;
  readonly onConfirm: (() => void) | undefined;
}) {
  return (
    <Card class="coach-card" look={onConfirm ? 'outline' : 'soft'}>
      <h2>{isRepair ? 'The repaired design' : 'Your design, as I understand it'}</h2>
      <p>
        <WithCode text={design} />
      </p>
      {onConfirm && (
        <div class="inline">
          <Button icon={Play} onClick={onConfirm}>
            {isRepair ? 'Run the repair' : 'Yes, run it'}
          </Button>
          <span class="muted">Or correct it below.</span>
        </div>
      )}
    </Card>
  );
}

function ProposalCard({ title, parts, note, action, onAccept }: Proposal & { readonly onAccept: () => void }) {
  return (
    <Card class="coach-card" look={action === null ? 'soft' : 'outline'}>
      <h2>{title}</h2>
      {parts.map(({ label, text }) => (
        <p key={label}>
          <strong>{label}.</strong> {text}
        </p>
      ))}
      <p class="muted" role="status">
        {note}
      </p>
      {action !== null && (
        <div class="inline">
          <Button onClick={({ detail }) => detail > 1 || onAccept()}>{action}</Button>
        </div>
      )}
    </Card>
  );
}
