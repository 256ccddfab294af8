/** A message in a sequence diagram. */
import type { ReadonlySignal } from '@preact/signals';
import type { Arrow } from '../../../../src/shared/contract/views/sequence.ts';
import type { Layout, PlacedRow } from './layout.ts';

interface MessageArrowProps {
  readonly arrow: Arrow;
  readonly row: PlacedRow;
  readonly layout: Layout;
  readonly time: ReadonlySignal<number>;
}

/** How far before its receiver a message ends that hasn't arrived. */
const SHORTFALL = 12;
/** How far from its sender's lifeline an overtaken message runs down. */
const DETOUR = 14;

export function MessageArrow({ arrow, row, layout, time }: MessageArrowProps) {
  const { from, to, fate, sentAt, arrivesAt, leftIn } = arrow;
  const direction = Math.sign(to - from);
  const edgeOf = (lane: number, side: number): number => {
    const mark = row.marks.get(lane);
    return mark ? mark.x + (side * mark.width) / 2 : layout.lanes[lane]!.x;
  };
  const start = edgeOf(from, direction);
  const end = edgeOf(to, -direction) - direction * (fate === 'arrived' ? 1 : SHORTFALL);
  const departure = leftIn === undefined ? 0 : heightOfRow(leftIn, layout) - row.y;
  const bend = direction * DETOUR;
  const detour = departure < 0 ? `C${start + bend} ${departure} ${start + bend / 2} 0 ${start + 2 * bend} 0` : '';
  // Only messages in flight read the time, so the others aren't drawn again in each frame.
  const progress = fate === 'in-flight' ? (time.value - sentAt) / Math.max(1, arrivesAt - sentAt) : 0;
  return (
    <g class="seq-arrow" data-fate={fate}>
      <path class="seq-shaft" d={`M${start} ${departure}${detour}H${end}`} />
      <circle cx={start} cy={departure} r={2.5} />
      {fate === 'lost' ? (
        <path class="seq-cross" d={`M${end - 4} -4l8 8m0 -8l-8 8`} />
      ) : (
        <path class="seq-head" d={`M${end} 0l${-7 * direction} -3v6z`} />
      )}
      {progress > 0 && <circle class="seq-packet" cx={start + Math.min(1, progress) * (end - start)} r={3.5} />}
    </g>
  );
}

/** The height of a row's line, or of the gap where the row would be. */
function heightOfRow(id: number, { rows }: Layout): number {
  const { row, y, above } = rows.find((each) => each.row.id >= id)!;
  return row.id === id ? y : y - above - 1;
}
