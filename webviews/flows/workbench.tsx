/** Where a flow is built and checked: the drawing with the result below it, and the steps beside both. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import type { DrawingView, Edit } from '../../src/shared/contract/design.ts';
import type { FlowReport, StoryRow } from '../../src/shared/contract/flow-report.ts';
import { Whiteboard, type Highlight } from '../drawing/whiteboard.tsx';
import { Builder } from './builder.tsx';
import { useFlowEditor } from './editor.ts';
import { ExplainCounterexample } from './explain.tsx';
import { FlowResult } from './result.tsx';

interface WorkbenchProps {
  readonly drawing: DrawingView;
  /** Without it, the flow can only be read. @throws Error with a message for users */
  readonly apply?: ((edit: Edit) => Promise<DrawingView>) | undefined;
  /** Whether `apply` may change the boxes, too. */
  readonly canDraw?: boolean;
  /** Null shows no result. */
  readonly report: FlowReport | 'searching' | null;
  /** Takes the place of the result. */
  readonly below?: ComponentChildren;
  /** Stands under the steps, and stays in sight. */
  readonly children?: ComponentChildren;
}

export function FlowWorkbench({ drawing, apply, canDraw, report, below, children }: WorkbenchProps) {
  const editor = useFlowEditor(drawing.flow, apply);
  /** The row of the counterexample that is playing. */
  const moment = useSignal<StoryRow | null>(null);
  const story = typeof report === 'object' ? report?.failure?.story : undefined;
  const notes = (typeof report === 'object' && report?.notes) || [];
  const played = story && moment.value;
  const lit = played ? [story.boxes[played.from], story.boxes[played.to]] : (editor.current?.boxes ?? []);
  const highlight = useMemo((): Highlight | undefined => {
    const boxes = [...new Set(lit)].filter((box) => typeof box === 'string');
    return boxes.length > 0 ? { boxes } : undefined;
  }, [lit.join('\n')]);
  const explain = report && report !== 'searching' && (
    <ExplainCounterexample drawing={drawing.board.text} report={report} />
  );
  const result =
    below ?? (report && <FlowResult report={report} action={explain} onMoment={(row) => (moment.value = row)} />);
  // A button that hands the flow in has to get what was typed last.
  const saveFirst = (event: MouseEvent): void => {
    const { target } = event;
    if (!editor.isUnsaved.peek() || !(target instanceof HTMLElement)) return;
    event.stopPropagation();
    void editor.save().then(() => setTimeout(() => target.click()));
  };
  return (
    <div class="flow-workbench">
      <div class={story || below ? 'flow-scene flow-scene-split' : 'flow-scene'}>
        <Whiteboard drawing={drawing} apply={canDraw ? apply : undefined} highlight={highlight} />
        {result}
      </div>
      <section class="flow-side" aria-label="Flow">
        {drawing.flow ? (
          <Builder flow={drawing.flow} editor={editor} playing={played?.line} notes={notes} />
        ) : (
          <p class="flow-scroll muted">A flow runs on your boxes. Draw the users, a service and a store first.</p>
        )}
        {children && (
          <div class="flow-actions" onClickCapture={saveFirst}>
            {children}
          </div>
        )}
      </section>
    </div>
  );
}
