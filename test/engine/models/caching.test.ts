import assert from 'node:assert/strict';
import { CacheSafety } from '../../../src/engine/models/caching/properties.ts';
import { WRITE_POLICIES } from '../../../src/engine/models/caching/settings.ts';
import { CACHE, cachingSystem, type CachingParameters } from '../../../src/engine/models/caching/system.ts';
import { Run } from '../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../src/engine/sim/schedule.ts';
import { MILLISECOND, SECOND } from '../../../src/engine/sim/time.ts';
import { seeds } from '../../harness/seeds.ts';

const CALM: CachingParameters = {
  writes: 'cache-aside',
  lifetime: 10 * SECOND,
  hasJitter: false,
  hasLeases: false,
  refreshesEarly: false,
  isWarm: true,
  keys: 1,
  load: 400,
  updates: 0,
  workers: 5,
  latency: { kind: 'constant', value: MILLISECOND },
};

/** Messages overtake each other, values expire, and every key is written all the time. */
const RESTLESS: CachingParameters = {
  ...CALM,
  lifetime: 2 * SECOND,
  hasJitter: true,
  refreshesEarly: true,
  isWarm: false,
  keys: 3,
  load: 100,
  updates: 10,
  workers: 40,
  latency: { kind: 'uniform', minimum: MILLISECOND, maximum: 300 * MILLISECOND },
};

function runOf(parameters: CachingParameters, until: number, seed = 1, schedule: Schedule = []) {
  const run = new Run({ system: cachingSystem(parameters), seed, schedule, monitor: () => new CacheSafety() });
  run.advanceUntil(until);
  return run;
}

/** The properties that some run violates. */
function violatedBy(parameters: CachingParameters, schedule?: Schedule): readonly string[] {
  const runs = Array.from({ length: seeds(8) }, (_, seed) => runOf(parameters, 6 * SECOND, seed, schedule));
  return [...new Set(runs.flatMap(({ violations }) => violations.map(({ property }) => property)))].sort();
}

const RESTART: Schedule = [
  { at: 3 * SECOND, action: { kind: 'crash', node: CACHE } },
  { at: 3 * SECOND + 100 * MILLISECOND, action: { kind: 'restart', node: CACHE } },
];

describe('a cache', () => {
  for (const writes of WRITE_POLICIES) {
    it(`keeps old values out only with leases: ${writes}`, () => {
      assert.deepEqual(violatedBy({ ...RESTLESS, writes, hasLeases: true }), []);
      assert.ok(violatedBy({ ...RESTLESS, writes }).includes('fresh-cache'));
    });
  }

  it('loses confirmed writes in a crash only if it writes them later', () => {
    const restarted = (writes: CachingParameters['writes']) =>
      violatedBy({ ...RESTLESS, writes, hasLeases: true }, RESTART);
    assert.deepEqual(restarted('cache-aside'), []);
    assert.deepEqual(restarted('write-through'), []);
    assert.deepEqual(restarted('write-behind'), ['durable-writes', 'fresh-cache']);
  });
});

describe('a cached system', () => {
  it('needs a key', () =>
    assert.throws(() => cachingSystem({ ...CALM, keys: 0 }), /^RangeError: There is at least one key, not 0\.$/));
});
