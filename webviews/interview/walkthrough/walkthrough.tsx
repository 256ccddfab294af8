/** The drawing beside the interviewer's questions about it: first the walkthrough, and then the follow-ups. */
import { useSignal, type Signal } from '@preact/signals';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { WalkthroughState, Move } from '../../../src/shared/contract/walkthrough.ts';
import type { InterviewContract } from '../../../src/shared/contract/interview.ts';
import { Button } from '../../kit/button.tsx';
import type { Panel } from '../../kit/panel.tsx';
import { answeringPart } from '../../questions/answering.ts';
import { BriefView } from '../../questions/brief.tsx';
import { Whiteboard } from '../../questions/whiteboard.tsx';
import { FollowUp } from './follow-up.tsx';
import { Stage, type StepProps } from './stage.tsx';
import { Walk } from './walk.tsx';

interface WalkthroughProps {
  readonly panel: Panel<InterviewContract>;
  readonly walkthrough: WalkthroughState;
  /** A text that survives a reload. */
  readonly typed: (name: string) => Signal<string>;
  /** The drawing of a conversation, which gets the fixes. */
  readonly sketch: Signal<string> | undefined;
}

export function Walkthrough({ panel, walkthrough, typed, sketch }: WalkthroughProps) {
  const { id, design, brief, step } = walkthrough;
  /** The drawing while the candidate changes it; empty otherwise. */
  const revision = typed(`${id}/revision`);
  const isEditing = useSignal(revision.peek() !== '');
  const section = useRef<HTMLElement>(null);
  useEffect(() => void (sketch && (sketch.value = design)), [design]);
  useLayoutEffect(() => {
    window.scrollTo(0, 0);
    section.current!.querySelector('h2')?.focus({ preventScroll: true });
  }, [id, isEditing.value]);

  const props: StepProps = {
    panel,
    walkthrough,
    move: async (move: Move) => (await panel.attempt('move', { step: id, move })) !== null,
    edit() {
      revision.value = design;
      isEditing.value = true;
    },
  };
  const close = (): void => {
    isEditing.value = false;
    revision.value = '';
  };
  const handIn = async (): Promise<void> => {
    const revised = revision.value;
    if (!(await props.move({ kind: 'revise', design: revised }))) return;
    if (sketch) sketch.value = revised;
    close();
  };
  return (
    <section class="walkthrough" ref={section} aria-label="Questions about your drawing">
      {isEditing.value ? (
        <Stage
          walkthrough={walkthrough}
          heading="Change your drawing"
          picture={<Whiteboard panel={answeringPart(panel)} design={revision} />}
        >
          {step.kind === 'follow-up' && <p>{step.problem?.statement ?? step.question}</p>}
          {step.kind === 'follow-up' && step.problem?.remedy && <p>{step.problem.remedy}</p>}
          <p class="muted">What you have confirmed stays, unless your change affects it.</p>
          <div class="walkthrough-actions">
            <Button disabled={revision.value === design} onClick={() => void handIn()}>
              Hand it in again
            </Button>
            <Button appearance="secondary" onClick={close}>
              Cancel
            </Button>
          </div>
        </Stage>
      ) : step.kind === 'walk' ? (
        <Walk key={`${id} ${design}`} {...props} step={step} />
      ) : step.kind === 'follow-up' ? (
        <FollowUp key={id} {...props} step={step} defense={typed(`${id}/defense`)} />
      ) : (
        <Stage walkthrough={walkthrough} heading="We can't judge this drawing yet" picture={<pre>{design}</pre>}>
          <p>{step.why}</p>
          <div class="walkthrough-actions">
            <Button onClick={props.edit}>Change the drawing</Button>
            <Button appearance="secondary" onClick={() => void props.move({ kind: 'skip' })}>
              Go on without a verdict
            </Button>
          </div>
        </Stage>
      )}
      <BriefView brief={brief} />
    </section>
  );
}
