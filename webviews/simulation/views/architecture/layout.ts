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
  /** The width of a column with its gutter. */
  readonly pitch: number;
  /** The height of the gutter between two rows. */
  readonly gutter: number;
}

const MARGIN = 6;
const LINE = 15;
const ZONE_NAME = 22;
const GUTTER = { least: 16, usual: 30, most: 64 };
const MAX_GROWTH = 1.35;
/** A box that shrinks further cuts off its second line. */
const LEGIBLE_GROWTH = 0.76;
const MAX_WIDTH = 190;

/** A column below this width has no room for icons. */
export const NARROW = 122;

export function layOut(
  { zones, tiers }: Pick<ArchitectureView, 'zones' | 'tiers'>,
  width: number,
  height: number,
): Layout {
  // Requests mostly begin in the first zone, so the regional boxes stand next to it.
  const regional = Number(tiers.some((tier) => isZoned(tier) && tier.boxes.some(({ zone }) => zone === null)));
  const columns = Math.max(zones.length + regional, ...tiers.map((tier) => (isZoned(tier) ? 1 : tier.boxes.length)));
  const pitch = width / columns;
  const inset = Math.max(pitch < NARROW ? 8 : 13, (pitch - MAX_WIDTH) / 2);
  const { rows, gutter } = rowsOf(tiers, height);
  const places = new Map<number, Place>();
  tiers.forEach((tier, row) => {
    const columnOf = ({ zone }: Box, place: number): number =>
      isZoned(tier) ? (zone ?? -1) + regional : (place + regional) % columns;
    for (const column of new Set(tier.boxes.map(columnOf))) {
      const boxes = tier.boxes.filter((box, place) => columnOf(box, place) === column);
      const cell = { ...rows[row]!, left: column * pitch + inset, width: pitch - 2 * inset };
      const each = (cell.width + 2) / boxes.length;
      boxes.forEach(({ node }, place) =>
        places.set(node, { ...cell, left: cell.left + place * each, width: each - 2, row, column, cell }),
      );
    }
  });
  const [first, last] = [rows[tiers.findIndex(isZoned)], rows[tiers.findLastIndex(isZoned)]];
  if (!first || !last) return { places, zones: [], pitch, gutter };
  const top = first.top - MARGIN;
  const frame = { top, width: pitch - 2 * (inset - MARGIN + 1), height: last.top + last.height + ZONE_NAME - top };
  return {
    places,
    zones: zones.map((_, zone) => ({ ...frame, left: (zone + regional) * pitch + inset - MARGIN + 1 })),
    pitch,
    gutter,
  };
}

const isZoned = ({ boxes }: Tier): boolean => boxes.some(({ zone }) => zone !== null);

function neededBy({ boxes }: Tier): number {
  const has = (part: 'items' | 'remark'): boolean => boxes.some((box) => box[part] !== undefined);
  if (has('items')) return 3 * LINE + 12;
  // A server needs its second line as soon as it fails.
  return (has('remark') || boxes.some(({ icon }) => icon !== 'client') ? 2 : 1) * LINE + 8;
}

const neededByAll = (tiers: readonly Tier[]): number => tiers.reduce((sum, tier) => sum + neededBy(tier), 0);

/** The height below which the picture has to scroll. */
export function leastHeightOf({ tiers }: Pick<ArchitectureView, 'tiers'>): number {
  return Math.ceil(MARGIN + neededByAll(tiers) * LEGIBLE_GROWTH + (tiers.length - 1) * GUTTER.least + ZONE_NAME + 2);
}

/** In a low picture the gutters shrink first, and in a high one the boxes grow first. */
function rowsOf(tiers: readonly Tier[], height: number): { rows: Pick<Rectangle, 'top' | 'height'>[]; gutter: number } {
  const needed = neededByAll(tiers);
  const room = height - MARGIN - ZONE_NAME - 2;
  const gaps = Math.max(1, tiers.length - 1);
  const growthWith = (gutter: number): number => (room - gaps * gutter) / needed;
  const growth = Math.max(0.5, Math.min(MAX_GROWTH, growthWith(GUTTER.least), Math.max(1, growthWith(GUTTER.usual))));
  const gutter = Math.max(GUTTER.least, Math.min(GUTTER.most, (room - needed * growth) / gaps));
  let top = MARGIN + Math.max(0, room - needed * growth - gaps * gutter) / 2;
  const rows = tiers.map((tier, row) => {
    const placed = { top, height: neededBy(tier) * growth };
    top += placed.height + gutter + (row === tiers.findLastIndex(isZoned) ? ZONE_NAME : 0);
    return placed;
  });
  return { rows, gutter };
}
