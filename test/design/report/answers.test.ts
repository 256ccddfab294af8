// @tag slow
/** The answers agree with what can be worked out on paper. test/transcripts/answers has their words. */
import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { scenarioWorker } from '#scripts/lib/scenario-worker.ts';
import { sentenceOf, type Progress, type ReportRow } from '#design/report/answers.ts';
import { ReportBudget } from '#design/report/budget.ts';
import { listFailures } from '#design/report/failures.ts';
import { measureBaseline } from '#design/report/incident.ts';
import { findLoadLimit } from '#design/report/limit.ts';
import { ownLoad } from '#design/report/load.ts';
import { checkUp, buildOverview } from '#design/report/overview.ts';
import type { Step } from '#design/report/breaks-steps.ts';
import { spreadBreaks } from '#simulation/workers/spread-breaks.ts';
import { BreaksStudy, runFailure, whatBreaks, type FailureOutcome } from '#design/report/what-breaks.ts';
import { withPlainLabels } from '#design/report/words.ts';
import { designMonitor } from '#design/run/goals.ts';
import { planOf } from '#design/run/plan.ts';
import { Simulator } from '#engine/sim/simulator.ts';
import { createPool } from '#simulation/workers/worker-pool.ts';
import { designSimulation } from '#simulation/catalog/user-systems/design/definition.ts';
import { savedDesign } from '#simulation/catalog/user-systems/design/saved.ts';
import { assertBetween } from '../run/designs.ts';
import { designOf } from '../drawings.ts';
import { drawn } from './told.ts';

function outcomeIn(text: string, key: string): FailureOutcome {
  const design = designOf(text);
  const failure = listFailures(planOf(design)).find((each) => each.key === key)!;
  return runFailure(checkUp(design, 10), measureBaseline(design, ownLoad(design)), failure);
}

const rowOf = (text: string, key: string): ReportRow => outcomeIn(text, key).row;

/** The database takes 2 / 20 ms = 100 queries a second. */
const small = (load: number, ...more: string[]): string =>
  drawn(
    'users --> api --> db',
    `users: ${load} requests a second`,
    'db: 2 at a time, 20 ms',
    'request "read": 100%',
    ...more,
  );

describe('the limit of a design', () => {
  for (const load of [10, 300]) {
    it(`is the capacity of its bottleneck, from a load of ${load}`, () => {
      const { load: limit, row } = findLoadLimit(checkUp(designOf(small(load)), load));
      assertBetween(limit, 88, 105);
      assert.deepEqual(row.boxes, ['db']);
    });
  }

  it('is a rate limit, although quick refusals meet a goal about latency', () => {
    const design = designOf(small(80, 'api: rate limit 40 a second', 'goal: p99 below 1 s'));
    assertBetween(findLoadLimit(checkUp(design, 80)).load, 30, 41);
  });

  it('is found below a load at which calls wait for a lone worker that is often idle', () => {
    const design = designOf('flowchart LR\nusers --> api\n%% api: 1 at a time, 200 ms\n%% users: 9 requests a second');
    assertBetween(findLoadLimit(checkUp(design, 9)).load, 2, 3);
  });

  it('is 0 if even one request is too slow', () => {
    const { load, row } = findLoadLimit(checkUp(designOf(small(10, 'goal: p99 below 30 ms')), 10));
    assert.equal(load, 0);
    assert.match(sentenceOf(row), /^10 req\/s → p99 is \d+ ms\. Less load doesn't help\.$/);
  });
});

describe('a design at its own load', () => {
  it('is refused if one request makes thousands of calls', () => {
    const layers = Array.from(
      { length: 12 },
      (_, layer) => `a${layer}[A${layer} service] & b${layer}[B${layer} service]`,
    );
    assert.throws(
      () => buildOverview(designOf(drawn(`users --> api --> ${layers.join(' --> ')}`))),
      /One request makes about [\d,]+ calls/,
    );
  });

  for (const [boxes, meetsGoals] of [
    ['users --> api', false],
    ['users --> api --> redis[Cache]\ndb[(Orders)]', false],
    ['users --> api --> queue --> worker --> db', true],
    ['users --> api --> stripe', true],
  ] as const) {
    it(`meets its goals only if a request reaches its data: ${JSON.stringify(boxes)}`, () => {
      const overview = buildOverview(designOf(drawn(boxes, 'users: 2 rps')));
      assert.equal(overview.meetsGoals, meetsGoals);
      assert.equal(overview.summary.startsWith('No request reaches a store'), !meetsGoals);
    });
  }

  it('needs a load', () => {
    assert.throws(() => buildOverview(designOf(small(0))), /Nobody makes a request/);
  });

  it('is told without the counts in its labels', () => {
    const { boxes } = designOf(drawn('u[Users] --> a[API x8] & b["API (3×)"] --> c[Box2 x4] --> d[(Xbox 360 DB)]'));
    const { boxes: plain } = withPlainLabels({ boxes, arrows: [], requests: [], goals: [] });
    assert.deepEqual(
      plain.map(({ label }) => label),
      ['Users', 'API (a)', 'API (b)', 'Box2', 'Xbox 360 DB'],
    );
  });
});

describe('a failure', () => {
  it('outlasts its cause if retries keep the database busy, and not if it drops abandoned queries', () => {
    const retrying = ['api: 1,000 at a time, timeout 300 ms, 2 retries'];
    assert.equal(rowOf(small(50, ...retrying), 'slow db').harm, 'lasting');
    assert.equal(rowOf(small(50, ...retrying, 'db: deadlines'), 'slow db').harm, 'errors');
  });

  const shop = (...more: string[]): string =>
    drawn(
      'users --> api --> queue --> worker --> stripe',
      'users: 1,000 requests a second',
      'worker: 3 servers',
      'request "order": 10%, charges',
      'goal: nobody charged twice',
      ...more,
    );

  it('charges twice in an exact run, which opens at that very step', () => {
    const { harm, replay } = rowOf(shop(), 'crash worker');
    assert.equal(harm, 'wrong');
    const { scale, seed, schedule, at } = replay;
    const { values, cursor } = savedDesign(shop(), { values: { scale, seed }, schedule, at });
    const simulator = new Simulator({ system: designSimulation(shop()).build(values), seed, schedule });
    const monitor = designMonitor(designOf(shop()), scale);
    while (monitor.afterStep(simulator).length === 0 && simulator.step <= cursor.step) simulator.advance();
    assert.equal(simulator.step, cursor.step);
  });

  it('goes unnoticed with an idempotency key, because the other consumers carry on', () => {
    assert.equal(rowOf(shop('worker: idempotency key'), 'crash worker').harm, 'none');
  });

  it('of a primary loses an order even at a low load, unless replication is synchronous', () => {
    const text = (db: string): string =>
      drawn(
        'users --> api --> db',
        'users: 5 requests a second',
        'request "order": 100%, writes',
        db,
        'goal: no accepted order lost',
      );
    const { harm, replay } = rowOf(text('db: 1 replica'), 'crash db');
    assert.deepEqual([harm, replay.seed > 1], ['wrong', true]);
    assert.equal(rowOf(text('db: 1 replica, synchronous'), 'crash db').harm, 'errors');
  });
});

describe('an exact run', () => {
  it('checks a failure that fills a box, and not one that only makes calls time out', () => {
    const { failures } = whatBreaks(designOf(drawn('users[250 requests/s] --> api --> db')));
    const isChecked = (cause: string) => 'confirmation' in failures.find((row) => row.cause.startsWith(cause))!;
    assert.deepEqual([isChecked('db is down'), isChecked('api is down')], [true, false]);
  });
});

describe('a report with too little time for all failures', () => {
  const design = designOf(
    drawn('users --> api[API x2] --> db\napi --> rare[Rare service x2]', 'api -> rare: for 5% of requests'),
  );

  it('tries those that reach the most requests, and says so', () => {
    const { failures, untried, notes } = whatBreaks(design, undefined, new ReportBudget(100_000));
    assert.deepEqual(failures.map(({ cause }) => cause).toSorted(), [
      'A zone is gone for 60 s, and with it db',
      'db is down for 60 s',
    ]);
    assert.equal(untried, 5);
    assert.match(notes[0]!, /we tried 2 of 7 failures/);
  });
});

describe('on a thread, "What breaks first?"', () => {
  const design = designOf(small(10));
  const poolOf = () => createPool({ script: scenarioWorker(), scenes: [], size: 1 });

  it('gives the same answer, and reports each trial', async () => {
    const [pool, reports] = [poolOf(), [] as Progress[]];
    assert.deepEqual(await pool.whatBreaks(design, (progress) => reports.push(progress)), whatBreaks(design));
    assert.deepEqual(
      reports.map(({ done, total }) => `${done}/${total}`),
      ['0/11', '1/11', '2/11', '3/11', '4/11', '5/11'],
    );
    pool.stop();
  });

  it('gives the same answer on several threads, and its rows as they come', async () => {
    const [pool, found] = [createPool({ script: scenarioWorker(), scenes: [], size: 3 }), [] as string[]];
    const breaks = await pool.whatBreaks(design, undefined, ({ cause }) => found.push(cause));
    pool.stop();
    assert.deepEqual(breaks, whatBreaks(design));
    assert.deepEqual(found.toSorted(), [breaks.limit, ...breaks.failures].map(({ cause }) => cause).toSorted());
  });

  for (const steps of [100_000, 400_000, 900_000])
    it(`spends a budget of ${steps} steps alike, even if later steps end first`, async () => {
      const busy = designOf(drawn('users[2000 requests/s] --> api[API x20] --> cache[(Redis)] & db[(Orders)]'));
      const study = new BreaksStudy(busy);
      let [running, delay] = [0, 0];
      const take = async (step: Step) => {
        assert.ok(++running <= 4);
        await setTimeout(20 - 6 * (delay++ % 4));
        running--;
        return structuredClone(study.take(step));
      };
      const breaks = await spreadBreaks(take, 4, {}, new ReportBudget(steps));
      assert.deepEqual(breaks, whatBreaks(busy, undefined, new ReportBudget(steps)));
    });

  it('opens a row in the design as it is drawn', async () => {
    const pool = poolOf();
    const row = whatBreaks(design).failures.find(({ cause }) => cause.startsWith('api is down'))!;
    const session = await pool.replay(small(10), row.replay);
    pool.stop();
    assert.equal(session!.design, small(10));
  });

  it('opens the run past a limit that is thousands of times the load', async () => {
    const [pool, text] = [poolOf(), drawn('users[10 requests/s] --> api[API x99] --> db[(Orders x16)]')];
    const session = await pool.replay(text, whatBreaks(designOf(text), undefined, new ReportBudget(0)).limit.replay);
    pool.stop();
    assert.equal(ownLoad(designOf(session!.design!)), 250);
  });

  it('can be canceled', async () => {
    const pool = poolOf();
    assert.equal(await pool.whatBreaks(design, () => pool.stop()), undefined);
  });
});
