// @tag slow
/** Explanations that are easy to get wrong, each with its right answer. */
import assert from 'node:assert/strict';
import { sentenceOf } from '#design/report/answers.ts';
import { listFailures } from '#design/report/failures.ts';
import { measureBaseline } from '#design/report/incident.ts';
import { findLoadLimit } from '#design/report/limit.ts';
import { ownLoad } from '#design/report/load.ts';
import { checkUp } from '#design/report/overview.ts';
import { runFailure, whatBreaks } from '#design/report/what-breaks.ts';
import { ReportBudget } from '#design/report/budget.ts';
import { planOf } from '#design/run/plan.ts';
import { assertBetween } from '../run/designs.ts';
import { designOf } from '../drawings.ts';
import { drawn } from './told.ts';

/** Finds a design's first limit. The budget is zero, so no failure is simulated. */
const firstLimitOf = (text: string) => whatBreaks(designOf(text), undefined, new ReportBudget(0)).limit;

function outcomeIn(text: string, key: string) {
  const design = designOf(text);
  const usual = measureBaseline(design, ownLoad(design));
  return runFailure(
    { test: usual, breaches: new Map() },
    usual,
    listFailures(usual.trial.plan).find((each) => each.key === key)!,
  );
}

/** For each zone failure, how many servers each box loses. */
function zonesOf(...lines: string[]) {
  return listFailures(planOf(designOf(drawn(lines.join('\n')))))
    .filter(({ key }) => key.startsWith('zone'))
    .map(({ blows }) =>
      Object.fromEntries(blows.map((blow) => [blow.part.box.id, blow.what === 'lose' ? blow.servers : 'all'])),
    );
}

describe('a goal that is missed at any load', () => {
  const stale = drawn(
    'users --> api[API x4] --> db[(PostgreSQL x3)]',
    'db: lag 2 s',
    'goal: people see their own writes',
  );

  it('is the first limit', () => {
    assert.match(
      sentenceOf(firstLimitOf(stale)),
      /^100 req\/s with nothing broken → it misses "People see their own writes"/,
    );
  });

  it('is not among the goals that hold in a comparison', () => {
    assert.match(findLoadLimit(checkUp(designOf(stale), 100)).row.effect, /Latency and errors meet their goals up to/);
  });
});

describe('the errors when a zone is gone', () => {
  it("aren't blamed on timeouts behind a queue", () => {
    const design = drawn(
      'users --> orders[Orders] --> api[API x4] --> q[[SQS]] --> w[Workers x8] --> db[(PostgreSQL)]',
    );
    const { key } = listFailures(planOf(designOf(design))).find((each) => each.key.startsWith('zone'))!;
    assert.match(outcomeIn(design, key).row.spread, /^(requests|calls from Orders) to \w+ time out/);
  });
});

describe('the first limit', () => {
  it('is that of the servers on the board', () => {
    const { boxes, replay } = firstLimitOf(drawn('users[5,000 requests/s] --> api[API] --> db[(PostgreSQL)]'));
    assert.deepEqual([boxes, replay.counts], [['api'], undefined]);
  });

  it('is the primary if the service autoscales', () => {
    const { boxes, spread } = firstLimitOf(
      drawn('users[5,000 requests/s] --> lb[Load balancer] --> api[API, autoscaled] --> db[(PostgreSQL)]'),
    );
    assert.deepEqual(boxes, ['db']);
    assert.match(spread, /^PostgreSQL is at (?:9[89]|100)% utilization/);
  });

  it('is found and shown even if the drawing gives no load', () => {
    const { cause, boxes, harm } = firstLimitOf(drawn('users --> lb[Load balancer] --> api[API] --> db[(PostgreSQL)]'));
    assert.match(cause, /\(100× the load\)/);
    assert.deepEqual(boxes, ['api']);
    assert.notEqual(harm, 'none');
  });

  it('is the partition count if consumers are left idle', () => {
    const text = drawn(
      'users[5,000 requests/s] --> api[API x5] --> k[[Kafka, 12 partitions]] --> c[Consumer x50]',
      'request "event": 100%, writes',
    );
    assert.match(firstLimitOf(text).effect, /^the backlog of Kafka grows/);
  });

  it('may be a hot key whose requests are too few to miss a goal', () => {
    const text = drawn('users[5,000 requests/s] --> api[API x50] --> k[(DynamoDB)]', 'request "event": 100%, writes');
    const { boxes, effect } = firstLimitOf(text);
    assert.deepEqual(boxes, ['k']);
    assert.match(effect, /^only requests for the hottest key are at risk/);
  });
});

describe('a service whose database is down', () => {
  it("isn't said to get more load than it can take", () => {
    const text = drawn(
      'users --> lb[Load balancer] --> a[API] & b[API]\na --> c[(DB)]\nb --> d[(DB)]',
      'users: 3 retries',
      'b: 16 at a time',
    );
    const { spread } = outcomeIn(text, 'crash d').row;
    assert.match(spread, /b?API runs out of threads waiting for DB/);
    assert.doesNotMatch(spread, /more than it can take/);
  });
});

describe('a CDN whose origin is down', () => {
  it('fails about as many requests as miss', () => {
    const { effect } = outcomeIn(
      drawn('users[20,000 requests/s] --> cdn[CloudFront] --> s3[(S3)]', 'request "get": 100%, reads'),
      'crash s3',
    );
    assertBetween(effect.size!, 0.05, 0.2, 'The error rate');
  });
});

describe('a slow language model', () => {
  it('is noticed, although its answers come long after the failure has ended', () => {
    const text = drawn('users[20 requests/s] --> api[API x2] --> llm[OpenAI GPT-4]', 'goal: p99 below 20 s');
    assert.notEqual(outcomeIn(text, 'slow llm').row.harm, 'none');
  });
});

describe('a lost order', () => {
  const ORDERS = ['request "order": 100%, writes', 'goal: no accepted order lost'];

  it('is blamed on a write-behind cache that restarts', () => {
    const text = drawn('users --> api --> redis --> db', 'redis: write-behind', ...ORDERS);
    assert.match(
      sentenceOf(outcomeIn(text, 'empty redis').row),
      /redis forgets the writes that it hasn't flushed → accepted orders are lost/,
    );
  });

  const lossesIn = (store: string, settings: string) =>
    whatBreaks(designOf(drawn(`users --> api[API x2] --> db[(${store})]`, `db: ${settings}`, ...ORDERS)))
      .failures.filter(({ harm }) => harm === 'wrong')
      .map(({ cause }) => cause);

  for (const store of ['DynamoDB', 'MongoDB', 'Cassandra'])
    it(`is blamed on the crash of a server or a zone if ${store} replicates asynchronously`, () => {
      assert.match(
        lossesIn(store, 'no synchronous replication, lag 1 s').sort().join('\n'),
        /^A zone .*\n\w+ loses .*$/,
      );
    });

  it("doesn't happen in a key-value store that replicates synchronously", () => {
    assert.deepEqual(lossesIn('DynamoDB', 'lag 1 s'), []);
  });

  it('is blamed on a Pub/Sub whose subscriber crashes', () => {
    const text = drawn('users --> api --> ps[[Redis Pub/Sub]] --> worker[Worker x2] --> db', ...ORDERS);
    assert.match(
      sentenceOf(outcomeIn(text, 'crash worker').row),
      /Pub\/Sub stores nothing.* → accepted orders are lost/,
    );
  });
});

describe('a zone', () => {
  const region = (name: string, prefix: string) =>
    `subgraph ${name}\n${prefix}_api[API] --> ${prefix}_db[(PostgreSQL)]\nend`;

  it('lies in one region', () => {
    assert.deepEqual(zonesOf(region('us-east-1', 'us'), region('eu-west-1', 'eu'), 'users --> us_api & eu_api'), [
      { us_api: 'all', us_db: 'all' },
      { eu_api: 'all', eu_db: 'all' },
    ]);
  });

  it('takes no servers of another region if it is drawn', () => {
    const east = 'subgraph us-east-1\nsubgraph Zone A\na[API]\nend\nend';
    assert.deepEqual(zonesOf(east, 'subgraph eu-west-1\nb[API x3]\nend', 'users --> a & b'), [{ a: 'all' }]);
  });

  it('takes one server of a Multi-AZ database and of a Redis cluster', () => {
    assert.deepEqual(zonesOf('users --> api[API x3] --> db[(RDS PostgreSQL Multi-AZ)] & r[(Redis Cluster)]'), [
      { api: 1, db: 1, r: 1 },
    ]);
  });
});
