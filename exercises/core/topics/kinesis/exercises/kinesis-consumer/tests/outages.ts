/** Calls that are throttled for longer than a lease lasts. The cloud checks the rules. */
import type { Grading } from 'dsim/grading';
import { Cloud, KEYS } from './cloud.ts';
import { LEASE_LASTS, PER_CALL } from './model.ts';

const READS = ['GetRecords', 'GetShardIterator', 'ListShards', 'Scan'] as const;
/** The calls that are throttled together: each by itself, all those of Kinesis, and all but the renewal. */
const READ_OUTAGES = [...READS.map((action) => [action]), READS.slice(0, 3), READS];
const OUTAGES = [['PutItem'], ['PutItem', 'Scan'], [...READS, 'PutItem'], ...READ_OUTAGES] as const;
const MINUTE = 60_000;
const SLOWEST_CALL = 200;
const SLOWEST_RECORD = 100;

/** The outage begins with the worker's first lease, so that it also hits the calls that are made only then. */
export function renewThroughOutages(t: Grading): void {
  for (const actions of READ_OUTAGES) {
    const cloud = createCloudWithLeases(t, 1);
    cloud.isThrottled = (action) => cloud.hasLeases && actions.some((each) => each === action);
    cloud.put(...KEYS);
    cloud.start('w1');
    t.advance(MINUTE);
    cloud.expectRenewed();
  }
  // A worker that keeps its iterators needs a new one only now.
  const cloud = createCloudWithLeases(t, 1);
  cloud.start('w1');
  t.advance(2_000);
  cloud.pause('w1');
  t.advance(6 * MINUTE);
  cloud.isThrottled = (action) => action === 'GetShardIterator';
  cloud.resume('w1');
  t.advance(MINUTE);
  cloud.expectRenewed();
  for (const nth of [2, 3, 4]) throttleOneWrite(t, nth, false);
}

/** @param isSplit whether the write may be the one that ends the shard */
export function throttleOneWrite(t: Grading, nth: number, isSplit: boolean): void {
  const cloud = createCloudWithLeases(t, 1);
  let writes = 0;
  cloud.isThrottled = (action) => action === 'PutItem' && ++writes === nth;
  cloud.put(...KEYS);
  if (isSplit) cloud.split();
  cloud.start('w1');
  t.advance(12_000);
  cloud.expectRenewed();
}

/** A renewal may be due at any time, and mustn't save more than the application has handled by then. */
export function renewDuringBatch(t: Grading): void {
  for (const isLast of [false, true])
    // A batch takes a second, so one of them is under way whenever the worker renews.
    for (let quiet = 1_000; quiet < LEASE_LASTS; quiet += 800) {
      const cloud = createCloudWithLeases(t, 1);
      cloud.handling = () => SLOWEST_RECORD;
      cloud.start('w1');
      t.advance(quiet);
      cloud.put(...Array<string>(PER_CALL).fill('ann'));
      if (isLast) cloud.split();
      cloud.catchUp();
      cloud.expectAll('even when a renewal is due while the application is at work');
    }
}

/** Each day has its own odds for everything that can go wrong, since some mistakes need one thing to happen often. */
export function runBusyDay(t: Grading): void {
  const { random } = t;
  const odds = (most: number): number => random.pick([0, most / 3, most]);
  const [throttled, slow, short] = [odds(0.15), odds(0.3), odds(0.6)];
  const [pauses, crashes, reshards] = [odds(0.12), odds(0.06), odds(0.2)];
  const cloud = createCloudWithLeases(t, random.pick([1, 2]));
  let outage = { actions: [] as readonly string[], until: 0 };
  cloud.isThrottled = (action) => (t.now < outage.until && outage.actions.includes(action)) || random.chance(throttled);
  cloud.delay = () => (random.chance(slow) ? random.between(10, SLOWEST_CALL) : undefined);
  cloud.handling = () => (random.chance(slow) ? SLOWEST_RECORD : 5);
  cloud.pageSize = () => (random.chance(short) ? random.pick([0, 1, 4, 9]) : undefined);
  const names = ['w1', 'w2', 'w3'].slice(0, random.pick([1, 2, 2, 3]));
  const wakesAt = new Map<string, number>();
  cloud.start(...names);
  const end = t.now + 35_000;
  while (t.now < end) {
    cloud.put(...KEYS.filter(() => random.chance(0.5)));
    if (random.chance(0.08)) cloud.put(...Array<string>(25).fill(random.pick(KEYS)));
    if (random.chance(reshards)) cloud[random.pick(['split', 'merge'] as const)]();
    if (t.now >= outage.until && random.chance(0.15))
      outage = {
        actions: random.pick<readonly string[]>(OUTAGES),
        until: t.now + random.pick([2_000, 13_000, 25_000]),
      };
    // Just after new records, a worker is most likely in the middle of something.
    t.advance(random.integer(600));
    for (const name of names) {
      if (!wakesAt.has(name) && random.chance(pauses)) {
        cloud.pause(name);
        wakesAt.set(name, t.now + random.pick([3_000, 9_000, 14_000]));
      } else if (t.now >= (wakesAt.get(name) ?? Infinity)) {
        cloud.resume(name);
        wakesAt.delete(name);
      }
    }
    if (random.chance(crashes)) {
      cloud.crash();
      wakesAt.clear();
      cloud.start(...names);
    }
    t.advance(700);
  }
  for (const name of wakesAt.keys()) cloud.resume(name);
  t.advance(Math.max(0, outage.until - t.now));
  cloud.isThrottled = () => false;
  cloud.put(...KEYS);
  cloud.catchUp();
  cloud.expectAll('under a random workload with faults');
}

function createCloudWithLeases(t: Grading, shards: number): Cloud {
  const cloud = new Cloud(t, shards);
  cloud.requiresLeases = true;
  return cloud;
}
