/** Places the boxes of an architecture on a grid. The gutters between rows and columns stay free for arrows. */
import type { ArchitectureView, Box, Tier } from '../../../../src/shared/contract/views/architecture.ts';

export interface Rectangle {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

export interface Place extends Rectangle {
  readonly row: number;
  readonly column: number;
  /** The room that it shares with the other boxes of its tier and zone. Arrows end at its edge. */
  readonly cell: Rectangle;
}

export interface Layout {
  readonly places: ReadonlyMap<number, Place>;
  readonly zones: readonly Rectangle[];
  /** The frames around the boxes of compact tiers. */
  readonly groups: readonly (Rectangle & { readonly title: string })[];
  /** Beside a compact tier, by its row. */
  readonly legends: ReadonlyMap<number, Rectangle>;
  /** Below the zones, for phases. */
  readonly strip: Rectangle;
  /** The width of a column with its gutter. */
  readonly pitch: number;
  /** The height of the gutter above each row. */
  readonly gutters: readonly number[];
}

const MARGIN = 6;
const LINE = 15;
const ZONE_NAME = 22;
const GUTTER = { least: 16, usual: 30, most: 64 };
const MAX_GROWTH = 1.35;
/** A box that shrinks further cuts off its second line. */
const LEGIBLE_GROWTH = 0.76;
const MAX_WIDTH = 190;
const PHASES = 72;
/** The first gutters' shares of the spare height. Arrows change columns there, and questions need room for words. */
const GUTTER_SHARES = [0, 2, 5];
const STACKED_ITEMS = 3;

/** A column below this width has no room for icons. */
export const NARROW = 122;

type Drawn = Pick<ArchitectureView, 'zones' | 'tiers' | 'phases'>;

const stripOf = ({ phases }: Drawn): number => (phases ? PHASES : 0);

export function layOut(view: Drawn, width: number, height: number): Layout {
  const { zones, tiers } = view;
  // Requests mostly begin in the first zone, so the regional boxes stand next to it.
  const regional = Number(
    tiers.some((tier) => tier.legend || (isZoned(tier) && tier.boxes.some(({ zone }) => zone === null))),
  );
  const columns = Math.max(zones.length + regional, ...tiers.map((tier) => (isZoned(tier) ? 1 : tier.boxes.length)));
  const pitch = width / columns;
  const inset = Math.max(pitch < NARROW ? 8 : 13, (pitch - MAX_WIDTH) / 2);
  const below = stripOf(view);
  const strip = { left: MARGIN, top: height - below, width: width - 2 * MARGIN, height: below };
  const { rows, gutters } = rowsOf(tiers, strip.top);
  const legends = new Map<number, Rectangle>();
  const places = new Map<number, Place>();
  const groups: Layout['groups'][number][] = [];
  tiers.forEach((tier, row) => {
    const columnOf = ({ zone }: Box, place: number): number =>
      isZoned(tier) ? (zone ?? -1) + regional : (place + regional) % columns;
    if (tier.legend) legends.set(row, { ...rows[row]!, left: 0, width: pitch });
    for (const column of new Set(tier.boxes.map(columnOf))) {
      const boxes = tier.boxes.filter((box, place) => columnOf(box, place) === column);
      const cell = { ...rows[row]!, left: column * pitch + inset, width: pitch - 2 * inset };
      const isGroup = tier.isCompact && boxes[0]!.zone !== null;
      if (isGroup) groups.push({ ...cell, title: tier.legend ? '' : tier.title });
      const inner = isGroup
        ? {
            left: cell.left + 3,
            top: cell.top + 3,
            width: cell.width - 6,
            height: Math.max(LINE - 2, cell.height - (tier.legend ? 6 : LINE + 4)),
          }
        : cell;
      const each = (inner.width + 2) / boxes.length;
      boxes.forEach(({ node }, place) =>
        places.set(node, { ...inner, left: inner.left + place * each, width: each - 2, row, column, cell }),
      );
    }
  });
  const [first, last] = [rows[tiers.findIndex(isZoned)], rows[tiers.findLastIndex(isZoned)]];
  if (!first || !last) return { places, zones: [], groups, legends, strip, pitch, gutters };
  const top = first.top - MARGIN;
  const frame = { top, width: pitch - 2 * (inset - MARGIN + 1), height: last.top + last.height + ZONE_NAME - top };
  return {
    places,
    zones: zones.map((_, zone) => ({ ...frame, left: (zone + regional) * pitch + inset - MARGIN + 1 })),
    groups,
    legends,
    strip,
    pitch,
    gutters,
  };
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

const isZoned = ({ boxes }: Tier): boolean => boxes.some(({ zone }) => zone !== null);

function neededBy({ boxes, isCompact, legend }: Tier): number {
  const has = (part: 'items' | 'remark'): boolean => boxes.some((box) => box[part] !== undefined);
  if (legend) return (1 + STACKED_ITEMS) * (LINE + 1) + 10;
  if (isCompact) return (has('items') ? 3 : 2) * LINE + 9;
  if (has('items')) return 3 * LINE + 12;
  // A server needs its second line as soon as it fails.
  return (has('remark') || boxes.some(({ icon }) => icon !== 'client') ? 2 : 1) * LINE + 8;
}

/** The height below which the picture has to scroll. */
export function leastHeightOf(view: Drawn): number {
  const { tiers } = view;
  const rows = sum(tiers.map((tier) => neededBy(tier) * (tier.legend ? 1 : LEGIBLE_GROWTH)));
  return Math.ceil(MARGIN + rows + (tiers.length - 1) * GUTTER.least + ZONE_NAME + 2 + stripOf(view));
}

/** In a low picture the gutters shrink first, and in a high one the boxes grow first. */
function rowsOf(
  tiers: readonly Tier[],
  height: number,
): { rows: Pick<Rectangle, 'top' | 'height'>[]; gutters: number[] } {
  const sumOf = (some: readonly Tier[]): number => sum(some.map(neededBy));
  // The lines of a tier with a legend have a fixed height.
  const needed = sumOf(tiers.filter(({ legend }) => !legend));
  const room = height - MARGIN - ZONE_NAME - 2 - sumOf(tiers.filter(({ legend }) => legend));
  const gaps = Math.max(1, tiers.length - 1);
  const growthWith = (gutter: number): number => (room - gaps * gutter) / needed;
  const growth = Math.max(0.5, Math.min(MAX_GROWTH, growthWith(GUTTER.least), Math.max(1, growthWith(GUTTER.usual))));
  // Every gutter has its least height, and they share what is left.
  const shares = tiers.map((_, row) => GUTTER_SHARES[row] ?? 1);
  const spare = Math.max(0, room - needed * growth - gaps * GUTTER.least) / Math.max(1, sum(shares));
  const gutters = shares.map((share) => share && Math.min(GUTTER.most, GUTTER.least + share * spare));
  let top = MARGIN + Math.max(0, room - needed * growth - sum(gutters)) / 2;
  const rows = tiers.map((tier, row) => {
    const placed = { top: top + gutters[row]!, height: neededBy(tier) * (tier.legend ? 1 : growth) };
    top = placed.top + placed.height + (row === tiers.findLastIndex(isZoned) ? ZONE_NAME : 0);
    return placed;
  });
  return { rows, gutters };
}
