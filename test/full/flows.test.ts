/** Runs every interleaving of seeded pairs of transactions on real servers. The flow checker has to allow each outcome. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { modelOutcomes, outcomeOf, pairOf, ROWS, TABLE } from '../design/flow/engine/pairs.ts';
import { campaignSeed, recordCampaign } from '../harness/campaign.ts';
import { withServer } from './flows/servers.ts';

const PAIRS = 100;
const RECORDED = 30;

/** The orders in which two sessions can take so many turns each. */
function interleavings(first, second) {
  if (first === 0 || second === 0) return [Array.from({ length: first + second }, () => Number(first === 0))];
  return [
    ...interleavings(first - 1, second).map((rest) => [0, ...rest]),
    ...interleavings(first, second - 1).map((rest) => [1, ...rest]),
  ];
}

/** A turn of a session that waits for a lock is taken as soon as the wait ends. */
async function realOutcome({ admin, sessions, begin, waiting, isExpected }, { level, transactions }, schedule) {
  for (const sql of ['delete from t', ROWS]) await admin.query(sql);
  for (const session of sessions) for (const sql of begin(level)) await session.query(sql);
  const results = [[], []];
  const queues = [Promise.resolve(), Promise.resolve()];
  const pending = [0, 0];
  const takeTurn = async (who) => {
    const sql = transactions[who][results[who].length] ?? 'commit';
    try {
      if (results[who].includes('error')) return;
      const { rows, rowCount } = await sessions[who].query(sql);
      results[who].push(sql === 'commit' ? 'committed' : sql.startsWith('select') ? (rows[0]?.[0] ?? null) : rowCount);
    } catch (error) {
      if (!isExpected(error)) throw error;
      results[who].push('error');
      await sessions[who].query('rollback');
    } finally {
      pending[who]--;
    }
  };
  const busy = () => pending.filter(Boolean).length;
  for (const who of schedule) {
    pending[who]++;
    queues[who] = queues[who].then(() => takeTurn(who));
    do await Promise.race([Promise.all(queues), sleep(2)]);
    while (busy() === 2 || (busy() === 1 && Number((await admin.query(waiting)).rows[0][0]) === 0));
  }
  await Promise.all(queues);
  return outcomeOf(results, (await admin.query('select id, v from t order by id')).rows);
}

describe('flows against real servers', function () {
  this.timeout(900_000);
  const schedules = interleavings(3, 3);

  for (const name of ['PostgreSQL', 'MySQL'])
    it(`the model allows every outcome of ${name}`, () =>
      withServer(name, async (server) => {
        await server.admin.query(TABLE);
        const pairs = [];
        for (let seed = campaignSeed; seed < campaignSeed + PAIRS; seed++) {
          const pair = pairOf(name, seed);
          const outcomes = new Set<string>();
          for (const schedule of schedules) outcomes.add(await realOutcome(server, pair, schedule));
          pairs.push({ ...pair, outcomes: [...outcomes].toSorted() });
        }
        if (process.env['DSM_RECORD']) {
          const sample = pairs.toSorted((one, other) => other.outcomes.length - one.outcomes.length).slice(0, RECORDED);
          writeFileSync(
            new URL(`../design/flow/engine/${name.toLowerCase()}.jsonl`, import.meta.url),
            sample.map((pair) => `${JSON.stringify(pair)}\n`).join(''),
          );
        }
        const compared = pairs.map((pair) => ({ ...pair, allowed: [...modelOutcomes(name, pair)] }));
        const missing = compared.filter(({ outcomes, allowed }) => outcomes.some((each) => !allowed.includes(each)));
        const extra = compared.flatMap(({ outcomes, allowed }) => allowed.filter((each) => !outcomes.includes(each)));
        const [[version]] = (await server.admin.query('select version()')).rows;
        recordCampaign({
          campaign: `Pairs of transactions on ${name} ${/[\d.]+/.exec(version)[0]}, against the flow checker`,
          count: PAIRS * schedules.length,
          unit: 'schedules',
          seeds: [campaignSeed, campaignSeed + PAIRS - 1],
          failures: missing.length,
          remarks: `${pairs.flatMap(({ outcomes }) => outcomes).length} real outcomes, and ${extra.length} that only the model has`,
        });
        assert.deepEqual(missing, []);
      }));
});
