/**
 * Places the marks of a line's events. Events of the same step have the same time, so marks that would overlap are
 * stacked away from the line. If there is no room for that, an event has no mark.
 */
import { MARKS } from './marks.ts';
import type { Columns } from './columns.ts';

/** The space of a mark along the line, and the distance between stacked marks. */
const ALONG = 11;
const ASIDE = 13;

export interface PlacedLabel {
  readonly id: number;
  /** Distance from the line. */
  readonly aside: number;
  readonly along: number;
}

/**
 * Places the marks of a line's events, and moves crowded ones aside.
 * @param from a position on the line, like `to`
 * @param along returns the coordinate of a time
 * @param room how far from the line marks may be
 */
export function placeMarks(
  columns: Columns,
  line: number,
  from: number,
  to: number,
  along: (time: number) => number,
  room: number,
): readonly PlacedLabel[] {
  const events = columns.lines[line]!;
  const slots = Math.max(1, 1 + Math.floor(room / ASIDE));
  /** The end of the occupied part of each slot. */
  const taken = new Float64Array(slots).fill(-Infinity);
  const placed: PlacedLabel[] = [];
  for (let index = from; index < to; index++) {
    const id = events.at(index);
    const { way } = MARKS[columns.markOf(id)]!;
    // The start of an arrow already marks a sending, and a loss is marked on the arrow.
    if (way === 'sends' || way === 'lost') continue;
    const here = along(columns.timeOf(id));
    // Arrows end on the line itself.
    const slot = way === 'arrives' ? 0 : taken.findIndex((end) => end <= here);
    if (slot < 0) continue;
    taken[slot] = here + ALONG;
    placed.push({ id, along: here, aside: slot * ASIDE });
  }
  return placed;
}
