// @tag slow
import assert from 'node:assert/strict';
import { chaosOf, drawRandomSchedule } from '#engine/sim/chaos.ts';
import { Random } from '#engine/sim/random.ts';
import { SECOND } from '#engine/sim/time.ts';
import { seeds } from '#harness/seeds.ts';
import { assertSafe } from '../../../models/hunts.ts';
import { tell } from '../../../models/runs.ts';
import { hunt } from './campaign.ts';
import { streamRun } from './streams.ts';
import { inOrder } from '../../../models/trials.ts';

const [PRODUCER, STREAM, LEASES, A1, A2] = [0, 1, 2, 4, 5];

describe('a Kinesis stream, under faults', () => {
  it('keeps its promises', () => assertSafe(hunt, seeds(300)));

  it('has all of its records handled some time after the last fault', () => {
    for (let seed = 1; seed <= seeds(100); seed++) {
      // No fault separates the workers from the results node, because they don't wait for its answer.
      const weights = { crash: 3, blink: 2, pause: 2, slow: 1, clock: 1, cut: 1, heal: 1, link: 2 };
      const faults = drawRandomSchedule(Random.fromSeed(seed), {
        ...chaosOf('rough', { nodes: [STREAM, LEASES, A1, A2], from: SECOND, until: 15 * SECOND }),
        weights,
      });
      const schedule = inOrder(faults, [tell(5_000, STREAM, 'split 1'), tell(40_500, PRODUCER, 'load 0')]);
      const { handled, repeated, written } = streamRun({ fanOut: seed % 2 === 0 }, 90, schedule);
      assert.ok(Math.abs(handled - repeated - written) < 1, `seed ${seed}: ${handled - repeated} of ${written}`);
    }
  });
});
