import assert from 'node:assert/strict';
import { CacheSafety } from '../../../src/engine/models/caching/properties.ts';
import { Database } from '../../../src/engine/models/caching/database.ts';
import { WRITE_POLICIES } from '../../../src/engine/models/caching/settings.ts';
import { CACHE, cachingSystem, DATABASE, type CachingParameters } from '../../../src/engine/models/caching/system.ts';
import { itemsOf } from '../../../src/engine/protocols/past.ts';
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

function queriesOf(parameters: CachingParameters, until: number): readonly number[] {
  const run = runOf(parameters, until);
  const database = run.at(run.steps).nodes[DATABASE]!.life;
  assert.ok(database instanceof Database);
  return itemsOf(database.state.past).map(({ queries }) => queries);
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

  it('sends everybody to the database when a key expires, or one reader with a lease', () => {
    const after = (remedies: Partial<CachingParameters>) =>
      Math.max(...queriesOf({ ...CALM, ...remedies }, 12 * SECOND));
    assert.equal(after({}), 60);
    assert.equal(after({ hasLeases: true }), 1);
    // Without leases, several readers may decide to refresh it before the first of them is done.
    assert.ok(after({ refreshesEarly: true }) < 20);
  });

  it('spreads the expiry of values that were cached together, with jitter', () => {
    const most = (hasJitter: boolean) =>
      Math.max(...queriesOf({ ...CALM, keys: 100, lifetime: 20 * SECOND, hasJitter }, 25 * SECOND));
    assert.ok(most(false) > 200);
    assert.ok(most(true) < 50);
  });
});

describe('a cached system', () => {
  it('needs a key', () =>
    assert.throws(() => cachingSystem({ ...CALM, keys: 0 }), /^RangeError: There is at least one key, not 0\.$/));
});
