/** Tests clicks in any order, with random checkpoints and crashes. */
import type { Grading } from 'dsim/grading';
import { HOUR, MINUTE, SECOND } from './model.ts';
import { Pipeline } from './pipeline.ts';

interface Step {
  readonly ad: string;
  /** How much later than the latest click so far this click happens, or how much earlier. */
  readonly ahead: number;
  readonly behind: number;
  /** What comes before the next click. */
  readonly then: readonly ('checkpoint' | 'crash' | 'crash in a checkpoint')[];
  readonly after: number;
}

export function clickAtRandom(t: Grading, { runs, hasCrashes }: { runs: number; hasCrashes: boolean }): void {
  t.steps({
    runs,
    steps: 30,
    setting: (random) => ({ billTakes: random.pick([5, 1, 40]) }),
    step: (random): Step => ({
      ad: random.pick(['pizza', 'sushi', 'pizza', 'Pizza', '2-for-1: a|b, #c/d_e@f']),
      ahead: random.pick([0, 1, 10 * SECOND, 30 * SECOND, MINUTE, 90 * SECOND, HOUR, random.upTo(2 * HOUR)]),
      behind: random.chance(0.35)
        ? 0
        : random.pick([1, 30 * SECOND, MINUTE, 5 * MINUTE, HOUR - 1, HOUR, HOUR + 1, random.upTo(HOUR)]),
      then: Array.from({ length: hasCrashes ? random.pick([0, 0, 0, 1, 1, 3]) : 0 }, () =>
        random.pick(['checkpoint', 'crash', 'crash in a checkpoint']),
      ),
      after: random.pick([0, 0.5, 1, 2]),
    }),
    run(t, steps, { billTakes }) {
      const pipeline = new Pipeline(t);
      pipeline.billTakes = billTakes;
      let latest = 2 * HOUR;
      for (const { ad, ahead, behind, then, after } of steps) {
        latest += behind > 0 ? 0 : ahead;
        pipeline.click(ad, latest - behind);
        // A later click could put right what is wrong now.
        if (then.length === 0) pipeline.expectRight();
        for (const event of then) {
          if (event === 'checkpoint') pipeline.checkpoint();
          else if (event === 'crash') pipeline.crash();
          else pipeline.crashInCheckpoint(after);
        }
      }
      pipeline.expectRight();
    },
  });
}
