import type { Grading } from 'dsim/grading';
import { Fleet } from './fleet.ts';

/**
 * Plays a directed example on a machine of its own. Each one adds a single decision to those before it, which is why its
 * hint can name that decision. So their order matters.
 * @param servers a letter for each. With four, one ejection is far from the rule about half of them.
 */
export function playExample(t: Grading, servers: string, play: (fleet: Fleet) => unknown): void {
  t.seeds(1, (t) => void play(new Fleet(t, [...servers])));
}
