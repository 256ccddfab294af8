/** One large batch: hundreds of keys are slow, and hundreds of records wait for the last of them. */
import type { Draw, Grading } from 'dsim/grading';
import { Partition, PATIENCE } from './partition.ts';

const FIRST = 40;

/** Draws a number that is nearly always `most`. Drawing it lets a failure shrink to the smallest number that fails. */
const mostly = (random: Draw, most: number): number => Math.min(most, random.integer(100 * most));

export function consumeCrowd(t: Grading): void {
  t.steps({
    runs: 1,
    steps: 1,
    step: (random) => ({ keys: 1 + mostly(random, 599), waiting: mostly(random, 300) }),
    run(t, steps) {
      for (const { keys, waiting } of steps) {
        const partition = new Partition(t, {
          first: FIRST,
          handle: ({ offset }) => (offset < FIRST + keys ? 'slow' : 'succeeds'),
        });
        if (keys + waiting > 5)
          t.note(`A batch has a slow record for each key (${keys} in all), and then ${waiting} more for the last key.`);
        partition.deliver(Array.from({ length: keys + waiting }, (_, index) => `key ${Math.min(index, keys - 1)}`));
        partition.deliver('z');
        t.advance(2 * PATIENCE);
        partition.expectSettled();
      }
    },
  });
}
