/** Delivers random batches while calls are slow or fail for a while, and may end with a rebalance. */
import type { Grading } from 'dsim/grading';
import { Partition, PATIENCE, SLOW, type Fate } from './partition.ts';

const MINUTE = 60_000;

export function consumeAtRandom(t: Grading): void {
  t.steps({
    runs: 100,
    steps: 6,
    setting: (random) => ({
      first: random.pick([40, 998, 2 ** 32 - 3]),
      slow: random.pick([SLOW, 2_500, MINUTE]),
      isRevoked: random.chance(0.5),
      /** How long the last step's faults continue at the end of the run. */
      lasting: random.pick([0, 1_500, 8_000]),
    }),
    step: (random) => ({
      keys: Array.from({ length: random.integer(4) }, () => random.pick(['a', 'b', '-', 'c', 'A', 'constructor'])),
      /** What becomes of calls until the next batch. */
      handle: random.pick<Fate>(['succeeds', 'succeeds', 'slow', 'fails']),
      commit: random.pick<Fate>(['succeeds', 'slow', 'fails', 'unanswered']),
      pause: random.pick([20, 0, 5, 12, 150, 1_200]),
    }),
    run(t, steps, { first, slow, isRevoked, lasting }) {
      let fates: { readonly handle?: Fate; readonly commit?: Fate } = {};
      const partition = new Partition(t, { first, slow, handle: () => fates.handle, commit: () => fates.commit });
      for (const { keys, pause, ...trouble } of steps) {
        fates = trouble;
        partition.deliver(keys);
        t.advance(pause);
      }
      if (isRevoked) partition.revoke();
      t.advance(lasting);
      fates = {};
      t.advance(slow + PATIENCE);
      partition.expectSettled();
    },
  });
}
