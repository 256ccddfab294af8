/** A counterexample as a sequence diagram. It's a list, so a screen reader tells it in order. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Story, StoryRow } from '../../src/shared/contract/flow-report.ts';

interface SequenceProps {
  readonly story: Story;
  /** The row that is playing. Later ones are hidden. */
  readonly at: number | null;
  readonly label?: string;
}

export function Sequence({ story: { lanes, boxes, rows }, at, label = 'Counterexample' }: SequenceProps) {
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => list.current!.children[at ?? -1]?.scrollIntoView({ block: 'nearest' }), [at]);
  return (
    <div class="flow-sequence" style={{ '--lanes': lanes.length }} tabIndex={0} role="group" aria-label={label}>
      <div class="flow-lanes" aria-hidden="true">
        {lanes.map((lane, position) => (
          <span
            key={position}
            title={lane}
            data-request={boxes[position] === null ? requestOf(position, rows) : undefined}
          >
            {lane}
          </span>
        ))}
      </div>
      <ol ref={list}>
        {rows.map((row, position) => (
          <li
            key={position}
            data-request={row.request}
            data-later={(at !== null && position > at) || undefined}
            aria-current={position === at ? 'step' : undefined}
          >
            <Message row={row} lanes={lanes} isClient={(lane) => boxes[lane] === null} />
          </li>
        ))}
      </ol>
    </div>
  );
}

function requestOf(clientLane: number, rows: readonly StoryRow[]): number | null | undefined {
  return rows.find(({ from, to }) => from === clientLane || to === clientLane)?.request;
}

interface MessageProps {
  readonly row: StoryRow;
  readonly lanes: readonly string[];
  readonly isClient: (lane: number) => boolean;
}

function Message({ row: { from, to, who, label, result, isFault }, lanes, isClient }: MessageProps) {
  const direction = from === to ? 'none' : from < to ? 'right' : 'left';
  const [first, span] = [Math.min(from, to), Math.abs(to - from)];
  // A label that is longer than its arrow grows toward the middle.
  const side = 2 * first + span > lanes.length - 1 ? 'right' : 'left';
  const named = who !== '' && !((isClient(from) || isClient(to)) && lanes.includes(who));
  const befallsBox = isFault && from === to;
  return (
    <div
      class="flow-message"
      style={{
        '--first': first,
        '--span': span,
        '--room': side === 'left' ? lanes.length - first - 0.5 : first + span + 0.5,
      }}
      data-direction={direction}
      data-side={side}
      data-fault={isFault || undefined}
    >
      <span class="visually-hidden">{from === to ? `At ${lanes[from]}: ` : `${lanes[from]} to ${lanes[to]}: `}</span>
      <span class="flow-label" title={label}>
        {isFault && (
          <span role="img" aria-label="Fault:">
            ↯{' '}
          </span>
        )}
        {named && !befallsBox && <b>{who}: </b>}
        <span>{label}</span>
        {named && befallsBox && <b> ({who})</b>}
        {result && <i> → {result}</i>}
      </span>
    </div>
  );
}
