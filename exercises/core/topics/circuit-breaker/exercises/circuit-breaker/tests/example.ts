import type { Grading } from 'dsim/grading';
import { Circuit } from './circuit.ts';
import type { Options } from './model.ts';

/** Options under which even a long call doesn't count as slow. */
export const PATIENT = { slowCall: 60_000 };

/**
 * Plays a directed example on a machine of its own. Each one adds a single decision to those before it, which is why its
 * hint can name that decision. So their order matters.
 */
export function example(t: Grading, options: Partial<Options>, play: (circuit: Circuit) => unknown): void {
  t.seeds(1, (t) => void play(new Circuit(t, options)));
}
