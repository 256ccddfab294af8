/** Draws insets: cells, bars and rings. The text version of the picture has them in words. */
import type { Bar, Cell, DrawnInset, InsetOf } from '../../../src/shared/contract/insets.ts';
import { memo } from '../../kit/memo.tsx';
import { sharesIn } from './words.ts';

/** The colors in insets.css. */
const HUES = 8;
/** In a drawing that is 100 wide. */
const RING = { radius: 31, gap: 13 } as const;

export function Insets({ insets }: { readonly insets: readonly DrawnInset[] }) {
  if (insets.length === 0) return null;
  return (
    <div class="insets" role="img" tabIndex={0} aria-label={insets.map(({ title }) => title).join('. ')}>
      {insets.map((inset, place) => (
        <Inset key={place} inset={inset} />
      ))}
    </div>
  );
}

/** An inset with its title and note. It is memoized, because most steps change no inset. */
export const Inset = memo(
  ({ inset }: { readonly inset: DrawnInset }) => (
    <div class="inset">
      <div class="inset-title">{inset.title}</div>
      {inset.kind === 'cells' && <Cells {...inset} />}
      {inset.kind === 'bars' && <Bars {...inset} />}
      {inset.kind === 'rings' && <Rings {...inset} />}
      {inset.note !== '' && <div class="inset-note">{inset.note}</div>}
    </div>
  ),
  ({ inset }) => [inset],
);

function Cells({ columns, rows }: InsetOf<'cells'>) {
  const isAligned = columns.length > 0;
  return (
    <div class="inset-rows" style={{ '--columns': Math.max(1, columns.length) }}>
      {isAligned && (
        <div class="inset-row inset-columns">
          {['', ...columns].map((column, place) => (
            <span key={place}>{column}</span>
          ))}
        </div>
      )}
      {rows.map(({ name, cells }, place) => (
        <div key={place} class="inset-row">
          {name !== '' && <span class="inset-name">{name}</span>}
          {isAligned ? cells.map(drawCell) : <span class="inset-strip">{cells.map(drawCell)}</span>}
        </div>
      ))}
    </div>
  );
}

function drawCell(cell: Cell | null, place: number) {
  if (cell === null) return <span key={place} />;
  const { text, tone, hue, meaning } = cell;
  return (
    <span key={place} class={`inset-cell tone-${tone} ${hue === undefined ? '' : classOf(hue)}`} title={meaning}>
      {text}
    </span>
  );
}

function Bars({ bars, isUpright }: InsetOf<'bars'>) {
  return (
    <div class={isUpright ? 'inset-upright' : 'inset-bars'}>
      {bars.map((bar, place) => (
        <div key={place} class="inset-row" title={`${bar.name}: ${bar.text}`}>
          <span class="inset-name">{bar.name}</span>
          <Track {...bar} />
          {!isUpright && <span>{bar.text}</span>}
        </div>
      ))}
    </div>
  );
}

function Track({ length, limit, tone }: Bar) {
  return (
    <span class={`inset-track tone-${tone}`} style={{ '--length': length, '--limit': limit ?? 1 }}>
      <span class="inset-fill" />
      {limit !== null && <span class="inset-excess" />}
    </span>
  );
}

function Rings({ rings }: InsetOf<'rings'>) {
  return (
    <div class="inset-rings">
      <svg viewBox="-50 -50 100 100">
        {rings.map((arcs, ring) =>
          arcs.map(({ name, hue, from, to }) => (
            <circle
              key={`${ring} ${from}`}
              class={classOf(hue)}
              r={RING.radius + ring * RING.gap}
              pathLength={1}
              stroke-dasharray={`0 ${from} ${to - from} 1`}
            >
              <title>{name}</title>
            </circle>
          )),
        )}
      </svg>
      <div>
        {sharesIn(rings).map(({ name, hue, shares }) => (
          <div key={name}>
            <span class={`inset-swatch ${classOf(hue)}`} /> {name} {shares}
          </div>
        ))}
      </div>
    </div>
  );
}

function classOf(hue: number): string {
  return `hue-${hue % HUES}`;
}
