/** What a store holds over time: as a strip beside the steps, or as a line below the step that changes it. */
import { Database, Globe, KeyRound, Lock, Mails } from 'lucide-preact';
import type { Band, Timeline } from '#shared/contract/flow/timeline.ts';
import { colorOfActor } from './colors.ts';
import { isNews, type BandChange } from './layout.ts';

const ICONS = { row: Database, table: Database, key: KeyRound, lock: Lock, queue: Mails, calls: Globe } as const;

interface BandProps {
  readonly timeline: Timeline;
  readonly band: Band;
  readonly changes: readonly BandChange[];
  readonly shown: readonly number[];
}

/** The color of the value that begins at a row: red if it's wrong, amber after a fault, and else its writer's. */
function colorAt({ timeline, changes, shown }: BandProps, row: number): string {
  const step = timeline.steps[shown[row - 1] ?? -1];
  if (changes[row]!.state.wrong) return 'red';
  if (step && ['pause', 'fault', 'crash'].includes(step.kind)) return 'amber';
  return !step || changes[row]!.state.isEmpty ? 'gray' : colorOfActor(step.actor);
}

/** A store's name above its bands, which stand side by side from a column on. */
export function StoreHead({ bands, column }: { readonly bands: readonly Band[]; readonly column: number }) {
  const Icon = ICONS[bands[0]!.kind];
  return (
    <div class="timeline-head timeline-store" style={{ gridColumn: `${column} / span ${bands.length}` }}>
      <strong>
        <Icon size={14} /> {bands[0]!.store}
      </strong>
      {bands.map(({ name }, at) => (
        <span key={at}>{name}</span>
      ))}
    </div>
  );
}

interface StripProps extends BandProps {
  readonly column: number;
  /** The last row that has been played. */
  readonly last: number;
  /** Where a value sticks while the frame scrolls, which is below the heads. */
  readonly top: number;
}

export function BandStrip({ column, last, top, ...props }: StripProps) {
  const { changes } = props;
  const starts = [...changes.keys()].filter((row) => changes[row]!.hasNewValue);
  // A cell has the rows up to the next one, so that its value can stay in sight while they scroll by.
  const endOfCell = (row: number): number => {
    const next = changes.findIndex((change, at) => at > row && isNews(change));
    return next < 0 ? changes.length : next;
  };
  return (
    <div class="timeline-band" aria-hidden="true">
      {starts.map(
        (row, at) =>
          row <= last && (
            <div
              key={row}
              class="timeline-span"
              data-color={colorAt(props, row)}
              style={{
                gridColumn: column,
                gridRow: `${row + 1} / ${Math.min(starts[at + 1] ?? Infinity, last + 1) + 1}`,
              }}
            />
          ),
      )}
      {changes.map(
        (change, row) =>
          isNews(change) && (
            // Chromium lets a sticky grid item leave its rows, so the cell gets a parent that fills them.
            <div key={`value ${row}`} style={{ gridColumn: column, gridRow: `${row + 1} / ${endOfCell(row) + 1}` }}>
              <div
                class="timeline-cell"
                data-color={colorAt(
                  props,
                  starts.findLast((start) => start <= row)!,
                )}
                data-later={row > last || undefined}
                style={{ top: `${top}px` }}
              >
                <Change {...change} />
              </div>
            </div>
          ),
      )}
    </div>
  );
}

/** A band's change at one row, with the band's name. */
export function BandLine({ row, ...props }: BandProps & { readonly row: number }) {
  const { band, changes } = props;
  const Icon = ICONS[band.kind];
  const start = changes.findLastIndex(({ hasNewValue }, at) => hasNewValue && at <= row);
  return isNews(changes[row]!) ? (
    <div class="timeline-line" data-color={colorAt(props, start)}>
      <span>
        <Icon size={12} aria-hidden="true" /> {band.store}, {band.name}{' '}
      </span>
      <Change {...changes[row]!} />
    </div>
  ) : null;
}

function Change({ state, hasNewValue, note, copies }: BandChange) {
  return (
    <>
      {hasNewValue &&
        state.lines.map((line, at) => (
          <strong key={at} class={state.wrong?.includes(at) === false ? 'timeline-right' : undefined}>
            {line}{' '}
          </strong>
        ))}
      {note !== '' && <span>{note} </span>}
      {copies.map(({ kind, label, lines }) => (
        <div key={label} class="timeline-copy" data-kind={kind}>
          <span>{label} </span>
          {lines.map((line, at) => (
            <em key={at}>{line} </em>
          ))}
        </div>
      ))}
    </>
  );
}
