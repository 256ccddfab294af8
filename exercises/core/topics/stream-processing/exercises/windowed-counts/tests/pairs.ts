/** Tests two disturbances at once, at the points where the job waits. */
import type { Call, Grading } from 'dsim/grading';
import { HOUR, MINUTE, SECOND } from './model.ts';
import { Pipeline } from './pipeline.ts';

/** A minute with two ads is billed, gets late clicks, and becomes too old. No number hides a wrong one before it. */
const CLICKS = [
  ['pizza', 10 * SECOND],
  ['sushi: 2 for 1', 20 * SECOND],
  ['tacos', 25 * SECOND],
  ['pizza', 100 * SECOND],
  ['pizza', 30 * SECOND],
  ['curry', 40 * SECOND],
  ['pizza', HOUR + 45 * SECOND],
  ['tacos', 44 * SECOND],
  ['pizza', 70 * SECOND],
  ['pizza', HOUR + 5 * MINUTE],
] as const;
const SLOW = 500;

export function disturbInPairs(t: Grading): void {
  t.pairs({
    runs: 1_100,
    run(t, disturb) {
      const pipeline = new Pipeline(t);
      pipeline.delayOfBill = () => (disturb.pick('slow bill') ? SLOW : 0);
      /** Waits until a call has returned, or the machine has crashed. */
      const wait = (call: Call): void => {
        let hasCrashed = false;
        const crash = (): void => {
          hasCrashed = true;
          pipeline.restart();
        };
        disturb.advance(MINUTE, { crash }, () => hasCrashed || call.state !== 'pending');
        if (!hasCrashed) call.wait();
      };
      for (const [ad, time] of CLICKS) {
        pipeline.append(ad, time);
        while (pipeline.isBehind) {
          wait(pipeline.startToCount());
          if (disturb.pick('checkpoint')) wait(pipeline.startCheckpoint());
        }
      }
      t.advance(3 * SLOW);
      pipeline.expectRight();
    },
  });
}
