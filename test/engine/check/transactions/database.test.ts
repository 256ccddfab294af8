// @tag slow
import assert from 'node:assert/strict';
import type { AnomalyName } from '#engine/check/transactions/anomalies.ts';
import { checkTransactions } from '#engine/check/transactions/check.ts';
import { isAtLeast, LEVEL_NAMES, type IsolationLevel } from '#engine/check/transactions/levels.ts';
import { Random } from '#engine/sim/random.ts';
import { simulate, type DatabaseName } from './database.ts';

/** The guarantees of each database, and the anomalies that must show up sooner or later. */
const KEPT: Record<
  DatabaseName,
  { readonly levels: readonly IsolationLevel[]; readonly shows: readonly AnomalyName[] }
> = {
  serial: { levels: ['strict-serializable'], shows: [] },
  'serial with stale reads': { levels: ['serializable', 'strong-read-committed'], shows: ['G-single-process'] },
  'snapshot isolation': { levels: ['strong-snapshot-isolation'], shows: ['write-skew', 'G2-item'] },
  'read committed': {
    levels: ['strong-read-committed'],
    shows: ['lost-update', 'G-single', 'G-nonadjacent', 'write-skew', 'internal'],
  },
  'read uncommitted': { levels: ['strong-read-uncommitted'], shows: ['G1a', 'G1b', 'G1c', 'lost-update', 'G-single'] },
  'dirty writes': { levels: [], shows: ['G0', 'dirty-update', 'G1a', 'G1b', 'G1c', 'lost-update', 'G-single'] },
};

const SEEDS = 150;
const WORKLOAD = {
  transactions: 60,
  processes: 5,
  keys: ['x', 'y', 'z'],
  mostOperations: 4,
  aborts: 0.1,
  losses: 0.02,
};

describe('the check of transactions, on databases of a known level', () => {
  for (const [name, { levels, shows }] of Object.entries(KEPT) as [DatabaseName, (typeof KEPT)[DatabaseName]][]) {
    for (const kind of ['list', 'register'] as const) {
      it(`finds in ${SEEDS} histories of ${kind}s, ${name}, nothing that the level forbids, and everything that it allows`, () => {
        const found = new Set<AnomalyName>();
        const kept = LEVEL_NAMES.filter((level) => levels.some((strongest) => isAtLeast(strongest, level)));
        for (let seed = 1; seed <= SEEDS; seed++) {
          const random = Random.fromSeed(seed).split(name);
          const verdict = checkTransactions(simulate(name, { ...WORKLOAD, kind, endsWithReads: true }, random));
          for (const level of kept)
            assert.ok(verdict.allowed.includes(level), `seed ${seed}: ${verdict.anomalies[0]?.meaning}`);
          for (const { name: anomaly } of verdict.anomalies) found.add(anomaly);
        }
        // Registers reveal less about the order of versions.
        const missing = shows.filter(
          (anomaly) => !found.has(anomaly) && (kind === 'list' || !['G0', 'dirty-update'].includes(anomaly)),
        );
        assert.deepEqual(missing, []);
        if (levels.includes('strict-serializable')) assert.deepEqual([...found], []);
      });
    }
  }
});
