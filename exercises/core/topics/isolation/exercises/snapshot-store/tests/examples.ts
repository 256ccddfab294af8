/** Short examples. Each differs from those before it in one respect, so its hint can name one decision. */
import type { Grading } from 'dsim/grading';
import type { Level } from './history.ts';
import { Transactions } from './transactions.ts';

export type Example = (store: Transactions, t: Grading) => void;

/** Plays each example on a new store, with a story of its own. */
export function play(t: Grading, level: Level, examples: readonly Example[]): void {
  t.seeds(examples.length, (t) => examples[(t.seed - 1) % examples.length]!(new Transactions(t, level), t));
}

/** Moves the commit counter on, so that an off-by-one comparison makes no difference. */
export function commitElsewhere(store: Transactions): void {
  for (const visits of [1, 2]) store.update({ visits });
}
