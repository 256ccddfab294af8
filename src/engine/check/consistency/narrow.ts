/** Finds the few items that matter among many, within its own budget. */
import { shrink } from '../shrink.ts';
import type { Meter } from './meter.ts';

/**
 * The moves allowed for each attempt to drop items: a round of short attempts first, then longer ones on what is left.
 */
const ATTEMPT_MOVES = [20_000, 400_000] as const;
const MAX_MOVES = 4_000_000;

/**
 * Narrows a set down to a smaller one that still suffices.
 * @param items a set that is known to suffice
 * @param does whether a subset still suffices. It returns false if it runs out of budget
 */
export function narrow<Item>(
  items: readonly Item[],
  does: (part: readonly Item[], meter: Meter) => boolean,
  meter: Meter,
): readonly Item[] {
  let left = MAX_MOVES;
  return ATTEMPT_MOVES.reduce<readonly Item[]>((present, moves) => {
    const stillDoes = (part: readonly Item[]): boolean => {
      const before = meter.movesLeft;
      const isShown = meter.attempt(Math.min(left, moves), (limited) => does(part, limited));
      left -= before - meter.movesLeft;
      return isShown === true;
    };
    return shrink(present, stillDoes).items;
  }, items);
}
