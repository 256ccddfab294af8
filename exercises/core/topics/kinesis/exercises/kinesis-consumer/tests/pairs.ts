/** Two disturbances at once, at the places where a worker waits. */
import type { Disturb, Grading } from 'dsim/grading';
import { Cloud, KEYS, TAKEOVER } from './cloud.ts';

/** Enough time for a worker to take a lease and to read three batches. */
const BUSY = 1_200;

export function disturbInPairs(t: Grading): void {
  t.pairs({ runs: 170, run: crashWhileThrottled });
  t.pairs({ runs: 110, run: pauseWhileShardsChange });
}

function crashWhileThrottled(t: Grading, disturb: Disturb): void {
  const cloud = startThrottledCloud(t, disturb, 6);
  disturb.advance(BUSY, { crash: () => restart(cloud) });
  finish(t, cloud, 'wherever the machine crashes and whichever call is throttled');
  cloud.expectOneBatchAgain();
}

function pauseWhileShardsChange(t: Grading, disturb: Disturb): void {
  const cloud = startThrottledCloud(t, disturb, 3);
  let workers = 1;
  const join = (): void => cloud.start(`w${++workers}`);
  const pause = (): void => {
    cloud.pause('w1');
    join();
    t.advance(TAKEOVER);
    cloud.resume('w1');
  };
  let isSplit = false;
  const reshard = (): void => {
    if (isSplit) cloud.merge();
    else cloud.split();
    isSplit = !isSplit;
    cloud.put(...KEYS);
  };
  disturb.advance(BUSY / 2, { join, pause, reshard, crash: () => restart(cloud) });
  finish(t, cloud, 'wherever workers join, pause or crash, and shards are split or merged');
}

/** Sets up one shard with a backlog, and a worker that has just started. */
function startThrottledCloud(t: Grading, disturb: Disturb, rounds: number): Cloud {
  const cloud = new Cloud(
    t,
    1,
    (action) => disturb.pick(action === 'PutItem' ? 'throttled write' : 'throttled read') !== undefined,
  );
  cloud.requiresLeases = true;
  for (let round = 0; round < rounds; round++) cloud.put(...KEYS);
  cloud.start('w1');
  return cloud;
}

function restart(cloud: Cloud): void {
  cloud.crash();
  cloud.start('w1');
}

function finish(t: Grading, cloud: Cloud, when: string): void {
  cloud.isThrottled = () => false;
  cloud.put('ann');
  cloud.catchUp();
  cloud.expectAll(when);
}
