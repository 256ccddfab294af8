/** A sequence diagram that is as tall as its rows need, and scrolls under the names of its lanes. */
import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import type { SequenceView } from '#shared/contract/simulation/views/sequence.ts';
import { measureInFont } from '../../../kit/pictures/text.ts';
import { useSize } from '../../../kit/pictures/size.ts';
import { layOut } from './layout.ts';
import { Sequence } from './sequence.tsx';

interface ScrollingSequenceProps {
  readonly view: SequenceView;
  readonly label: string;
  /** Renders what lies over a row, which also tells that row to a screen reader. */
  readonly overlayOf: (position: number) => ComponentChildren;
}

/** The space between two rows, in pixels. */
const ROW_GAP = 5;

/** Every message has arrived, so nothing moves. */
const STILL = signal(0);

export function ScrollingSequence({ view, label, overlayOf }: ScrollingSequenceProps) {
  const diagram = useRef<HTMLDivElement>(null);
  const { width } = useSize(diagram);
  const { height, rows } = useMemo(() => {
    const spread = layOut(view, width, Number.MAX_SAFE_INTEGER, measureInFont).rows;
    const needed = spread.reduce((sum, { above, below }) => sum + above + below + ROW_GAP, spread[0]?.y ?? 0);
    return { height: needed, rows: layOut(view, width, needed, measureInFont).rows };
  }, [view, width]);
  return (
    <div class="seq-scroller" role="group" aria-label={label} tabIndex={0}>
      <div ref={diagram} style={{ height: `${height}px` }}>
        <div class="seq-heads" aria-hidden="true">
          {view.lanes.map(({ name }, lane) => (
            <span key={lane}>{name}</span>
          ))}
        </div>
        <Sequence view={view} time={STILL} />
        <ol>
          {rows.map(({ y, above, below }, index) => (
            <li key={index} style={{ top: `${y - above - 2}px`, height: `${above + below + 4}px` }}>
              {overlayOf(index)}
            </li>
          ))}
        </ol>
      </div>
    </div>
  );
}
