// @tag slow
import assert from 'node:assert/strict';
import { findFirstViolation } from '#engine/check/linearizability/first-violation.ts';
import { anomaliesIn } from '#simulation/catalog/fundamentals/replicated-store/model/judge.ts';
import {
  historyOf,
  isOfOperations,
  collectOperations,
} from '#simulation/catalog/fundamentals/replicated-store/model/operations.ts';
import { singleCopy } from '#simulation/catalog/fundamentals/replicated-store/model/single-copy.ts';
import {
  CRDT_COUNTER,
  CRDT_SET,
  QUORUM,
  S3_BEFORE,
  S3_SINCE,
  STORES,
  type StoreKind,
} from '#simulation/catalog/fundamentals/replicated-store/model/stores.ts';
import type { StoreParameters } from '#simulation/catalog/fundamentals/replicated-store/model/system.ts';
import { Run } from '#engine/sim/run.ts';
import { SECOND } from '#engine/sim/time.ts';
import { sampleSize } from '#harness/sample.ts';
import { assertSafe } from '../../../models/hunts.ts';
import { findFirstAnomaly, isInconsistent, hunt, partitionedStore } from './campaign.ts';

const SEEDS = 150;

/** Finds the first random run with an anomaly, and returns the anomaly's message. */
function anomalyOf(parameters: Partial<StoreParameters>): string {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const anomaly = findFirstAnomaly(seed, { kind: QUORUM, ...parameters });
    if (anomaly) return anomaly.message;
  }
  return 'none';
}

describe('a replicated store, under faults', () => {
  for (const kind of STORES)
    it(`keeps its promises with ${kind.title}`, () => assertSafe((seed) => hunt(seed, kind), sampleSize(SEEDS)));

  it('accepts every read of a counter or a set that a single copy could have returned', () => {
    for (const kind of [CRDT_COUNTER, CRDT_SET]) {
      let stale = 0;
      for (let seed = 1; seed <= sampleSize(200); seed++) {
        const { system, schedule } = partitionedStore(seed, kind);
        const run = new Run({ system, seed, schedule: schedule.filter(({ at }) => at < 3 * SECOND) });
        run.advanceUntil(4 * SECOND);
        const operations = collectOperations([...run.trace].filter(isOfOperations));
        const found = anomaliesIn(operations);
        if (found.length === 0) continue;
        stale++;
        assert.notEqual(
          findFirstViolation(singleCopy, historyOf(operations)),
          undefined,
          `${kind.title}, seed ${seed}: ${JSON.stringify(found[0])}`,
        );
      }
      assert.ok(stale > 0);
    }
  });

  it('never reads stale data from S3 since December 2020, and soon did before', () => {
    const staleWith = (kind: StoreKind, runs: number) =>
      Array.from({ length: runs }, (_, run) => run + 1).find((seed) => isInconsistent(seed, kind));
    assert.equal(staleWith(S3_SINCE, sampleSize(1000)), undefined);
    assert.ok(staleWith(S3_BEFORE, 5));
  });

  it('is not linearizable with R + W > N, even without a fault', () => {
    assert.match(anomalyOf({ readQuorum: 1, writeQuorum: 3 }), /although c\d had already read/);
  });

  it('loses sight of acknowledged writes with R = W = 1', () => {
    assert.match(anomalyOf({ readQuorum: 1, writeQuorum: 1 }), /although c\d had already written/);
  });
});
