// @tag slow
import assert from 'node:assert/strict';
import { checkUp, buildOverview, tellCheckup } from '#design/report/overview.ts';
import { assertBetween, design, READS } from '../run/designs.ts';
import { chart, designOf } from '../drawings.ts';

describe('a design in the long run', () => {
  const jobs = (rate) =>
    buildOverview(
      designOf(
        chart(
          `u[Users, ${rate} rps] --> s[API x2] --> q[[SQS]] --> w[Worker] --> d[(MySQL)]`,
          '%% w: 8 at a time, 100 ms',
          '%% request "job": 100%, writes',
          '%% goal: done within 600 s',
        ),
      ),
    );

  it('misses any deadline if its workers fall behind, however slightly', () => {
    assert.ok(jobs(60).meetsGoals);
    for (const rate of [81, 120]) {
      const { meetsGoals, goals } = jobs(rate);
      assert.ok(!meetsGoals);
      assert.match(goals[0].seen, /grows without end/);
    }
  });

  it('finds the p99 of M/M/1 at 95%, and leaves a goal close to it open', () => {
    const db = { workers: 1, time: 10_000, variation: 1, queueLimit: Infinity };
    const goals = [{ kind: 'latency', percentile: 99, below: 900_000 }];
    const checkup = checkUp(design('users -> db', { users: { rate: 95 }, db }, { ...READS, goals }), 95);
    assertBetween(checkup.test.levels[0].value / 942_000, 0.75, 1.25);
    assert.match(tellCheckup(checkup).summary, /too close to call/);
  });
});
