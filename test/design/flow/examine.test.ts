import assert from 'node:assert/strict';
import * as v from 'valibot';
import { FlowReport } from '../../../src/shared/contract/flow-report.ts';
import { readDesign } from '../../../src/design/drawing/reading/read-design.ts';
import { canCause, examineFlows, examineTask, flowProblemsIn } from '../../../src/design/flow/examine.ts';
import { effectOf } from './drawn.ts';
import { BID, CHARGE, check, COUNTER, DRAWING, drawingWith, EVENT, ONE, ORDER, PRICE, SEAT, STOCK } from './flows.ts';

const NO_RETRY = 'crash without retry';
const RETRY = 'crash with retry';
const QUEUED = 'publish to queue → reply; consumer:';
const OUTBOX = 'begin → write → outbox → commit → reply';
const BOOK = 'hold with key → call with key → confirm';
const FENCED = 'with fencing token';
const CACHE_ASIDE = 'write → invalidate in redis → reply; reader: read from db → copy to redis';

/** Declares a test for each case, which expects a verdict, or the kind of damage, in a report that a panel accepts. */
function cases(all) {
  for (const [expected, effect, faults, steps] of all)
    it(`${steps || 'no steps'} (${faults}): ${expected}`, () => {
      const { verdict, failure, summary } = v.parse(FlowReport, check(effect, faults, steps));
      assert.equal(failure?.damage ?? verdict, expected, summary);
    });
}

describe('flows: the textbook cases', () => {
  cases([
    ['conflict', SEAT, 'race', 'read → check → write → reply'],
    ['conflict', SEAT, 'race', 'begin → read → check → write → commit → reply'],
    ['safe', SEAT, `race, ${NO_RETRY}`, 'begin → read for update → check → write → commit → reply'],
    ['safe', SEAT, `race, ${NO_RETRY}`, 'update → reply'],
    ['conflict', SEAT, 'race, lock expiry', 'lock (Redis) → read → check → write → unlock (Redis) → reply'],
    ['lost', SEAT, 'race, failover', 'update (Redis) → reply'],
    ['safe', BID, 'race', 'read → check → write if unchanged (retry on conflict) → reply'],
    ['safe', COUNTER, 'race', 'update → reply'],
    ['duplicate', [COUNTER, ONE], RETRY, 'update → reply'],
    ['duplicate', [CHARGE, ONE], RETRY, 'call → reply'],
    ['duplicate', [CHARGE, ONE], 'timeout', 'look up ID → call → save ID → reply'],
    ['safe', [CHARGE, ORDER, ONE], `${RETRY}, timeout`, 'call with key → write → reply'],
    ['leftover', [ORDER, EVENT, ONE], NO_RETRY, 'write → publish → reply'],
    ['safe', [ORDER, EVENT, ONE], 'crash', OUTBOX],
    ['lost', [COUNTER, ONE], NO_RETRY, `${QUEUED} ack → update`],
    ['duplicate', [COUNTER, ONE], NO_RETRY, `${QUEUED} update → ack`],
    ['safe', COUNTER, `${NO_RETRY}, redelivery`, `${QUEUED} begin → claim ID → update → commit → ack`],
    ['stale copy', PRICE, 'race', 'write → copy to redis → reply'],
    ['safe', PRICE, 'race', 'write → copy if newer to redis → reply'],
    ['stale copy', PRICE, 'redelivery', `${OUTBOX}; consumer: copy to index → ack`],
    ['lost', [ORDER, ONE], NO_RETRY, 'reply → write'],
    ['safe', [ORDER, ONE], 'crash', 'write → reply'],
  ]);
});

describe('flows: weaker goals', () => {
  const QUOTA = 'record quota: limited stock, may overcount';
  const TEXT = ['effect text: at most once, without keys', ONE];
  cases([
    ['safe', QUOTA, 'race, crash, timeout', 'update in redis → reply'],
    ['conflict', QUOTA, 'race', 'read from redis → check → update in redis unconditionally → reply'],
    ['lost', QUOTA, 'none', 'reply'],
    ['safe', TEXT, 'crash, redelivery', `${QUEUED} claim ID → call`],
    ['safe', TEXT, 'crash, timeout', 'claim ID → call → mark done → reply'],
    ['duplicate', TEXT, 'crash', `${QUEUED} look up ID → call → save ID`],
    ['lost', TEXT, 'crash', 'reply'],
  ]);
});

describe('flows: phantoms and write skew', () => {
  const INSERT = 'check → write with new ID → commit → reply';
  cases([
    ['conflict', SEAT, 'race', `begin → read for update over rows → ${INSERT}`],
    ['safe', STOCK, 'race', `begin → read for update → ${INSERT}`],
    ['conflict', STOCK, 'race', `begin snapshot → read over rows → ${INSERT}`],
    ['safe', STOCK, 'race', `begin serializable → read over rows → ${INSERT}`],
    ['safe', STOCK, 'race', 'begin snapshot → read → check → write → commit → reply'],
    ['conflict', STOCK, 'race', `begin snapshot → lock in db → read over rows → ${INSERT}`],
    ['safe', STOCK, 'race', `lock in db → begin snapshot → read over rows → ${INSERT}`],
    ['safe', COUNTER, 'race', 'write with new ID → reply'],
    ['duplicate', COUNTER, RETRY, 'write with new ID → reply'],
  ]);
});

describe('flows: a deadline', () => {
  const AUCTION = `${BID}, closes`;
  const CLOSER = 'close → read → announce';
  const BIDDER = 'read → check → write → reply';
  cases([
    ['safe', AUCTION, 'race', `update → reply; closer: ${CLOSER}`],
    ['lost', AUCTION, 'race', 'update → reply; closer: read → close → announce'],
    ['safe', AUCTION, 'none', 'update → reply; closer: read → close → announce'],
    ['safe', AUCTION, 'race', 'update → reply; closer: begin → read for update → close → commit → announce'],
    ['lost', AUCTION, 'race', `request, single writer: ${BIDDER}; closer: ${CLOSER}`],
    ['safe', AUCTION, 'race', `request, single writer: ${BIDDER}; closer, single writer: ${CLOSER}`],
    ['invalid', AUCTION, 'race', 'update → reply'],
  ]);
});

describe('flows: sequence numbers and offsets', () => {
  const MESSAGE = 'record message: one per request, ordered';
  const BY_OFFSET = 'consumer, single writer: begin → claim offset → update → commit';
  cases([
    ['lost', MESSAGE, 'race', 'number in redis → write → reply'],
    ['safe', MESSAGE, 'race, crash', 'begin → number → write with key → commit → reply'],
    ['safe', MESSAGE, 'race', 'lock → number in redis → write → unlock → reply'],
    ['safe', MESSAGE, 'race, crash, redelivery', 'publish → reply; consumer, single writer: write'],
    ['invalid', MESSAGE, 'race', 'write → reply'],
    ['safe', COUNTER, `${NO_RETRY}, redelivery`, `publish → reply; ${BY_OFFSET}`],
    ['duplicate', COUNTER, RETRY, `publish → reply; ${BY_OFFSET}`],
    ['duplicate', COUNTER, 'redelivery', `begin → outbox → commit → reply; ${BY_OFFSET}`],
  ]);
});

describe('flows: the intended effect', () => {
  cases([
    ['stuck', SEAT, 'none', ''],
    ['lost', SEAT, 'none', 'reply'],
    ['conflict', SEAT, 'none', 'write → reply'],
    ['lost', BID, 'none', 'write → reply'],
    ['stuck', CHARGE, 'none', 'verify → call → reply'],
    ['leftover', SEAT, RETRY, 'update → reply'],
    ['safe', SEAT, RETRY, 'update with key → reply'],
    ['duplicate', ORDER, RETRY, 'write with new ID → reply'],
    ['conflict', STOCK, 'race', 'read → check → update unconditionally → reply'],
    ['safe', ['effect email: at least once', ONE], RETRY, 'call → reply'],
    ['stale copy', `${PRICE}, copied`, 'none', 'write → reply'],
  ]);
});

describe('flows: locks, replicas and single writers', () => {
  cases([
    ['safe', SEAT, 'race', 'lock → read → check → write → unlock → reply'],
    ['conflict', SEAT, 'race, lock expiry', `lock → read → check → write ${FENCED} → reply`],
    ['safe', SEAT, 'race, lock expiry', `lock → read ${FENCED} → check → write ${FENCED} → reply`],
    ['safe', SEAT, 'race', 'begin serializable → read → check → write → commit → reply'],
    ['conflict', SEAT, 'race', 'lock → read via replica → check → write → reply'],
    ['safe', SEAT, 'race', 'request, single writer: read → check → write → reply'],
    ['conflict', SEAT, 'race, lock expiry', 'request, single writer: read → check → write → reply'],
    ['safe', PRICE, 'race, redelivery', `${OUTBOX}; consumer, single writer: copy to index`],
    ['safe', STOCK, `race, failover, ${NO_RETRY}`, 'update in redis → update in db → reply'],
    ['safe', [ORDER, EVENT], NO_RETRY, 'write → stream changes → reply'],
  ]);

  for (const [replication, verdict] of [
    ['1 replica', 'unsafe'],
    ['1 replica, synchronous replication', 'safe'],
  ])
    it(`a failover of a database with ${replication} is ${verdict}`, () => {
      assert.equal(check(SEAT, 'failover', 'update → reply', `${DRAWING}  %% db: ${replication}\n`).verdict, verdict);
    });
});

describe('flows: a retry that runs into its own first attempt', () => {
  const SLOW = 'race, timeout, lock expiry';
  const LEASED = 'claim ID with TTL';
  cases([
    ['safe', SEAT, SLOW, 'lock or refuse → update with key → reply'],
    ['leftover', SEAT, SLOW, 'lock or refuse → update → reply'],
    ['safe', BID, SLOW, 'read → check with key → write if unchanged with key → reply'],
    ['duplicate', COUNTER, SLOW, 'read → write if unchanged → reply'],
    ['safe', SEAT, SLOW, `lock → read ${FENCED} → check with key → write ${FENCED} → reply`],
    ['lost', COUNTER, 'race', `${QUEUED} lock or refuse → update`],
    ['lost', COUNTER, 'race', `${QUEUED} read → write if unchanged`],
    ['safe', [COUNTER, ONE], 'redelivery', 'publish → reply pending; consumer: read → write if unchanged with key'],
    ['safe', [CHARGE, ONE], `${RETRY}, ${SLOW}`, `${LEASED} → call with key → mark done → reply`],
    ['safe', [CHARGE, ONE], 'timeout', `${LEASED} → call → mark done → reply`],
    ['duplicate', [CHARGE, ONE], SLOW, `${LEASED} → call → mark done → reply`],
    ['duplicate', [CHARGE, ONE], RETRY, `${LEASED} → call → mark done → reply`],
    ['leftover', STOCK, RETRY, 'begin → update → claim ID → commit → reply'],
    ['safe', STOCK, RETRY, 'begin in dynamo → update in dynamo → claim ID in dynamo → commit → reply'],
  ]);
});

describe("flows: a document store's transaction", () => {
  const mongo = 'flowchart LR\n  users[Users] --> api[API] --> db[(MongoDB)]\n';
  for (const [name, steps, verdict] of [
    ['starts over if its document has changed', 'begin → read → check → write', 'safe'],
    ['keeps the isolation that it asks for', 'begin serializable → read over rows → check → write with new ID', 'safe'],
    ['allows write skew', 'begin → read over rows → check → write with new ID', 'unsafe'],
  ])
    it(name, () => assert.equal(check(STOCK, 'race', `${steps} → commit → reply`, mongo).verdict, verdict));

  it('is the only step that gets the option "snapshot"', () => {
    const { rows } = check(SEAT, 'none', 'begin → write → commit → reply', mongo).failure.story;
    const labels = new Set(rows.map(({ label }) => label).filter((label) => label.includes('snapshot')));
    assert.deepEqual([...labels], ['begin snapshot']);
  });
});

describe('flows: what a label says about a box', () => {
  const LOCKED = 'lock in box → read → check → write → reply';
  for (const [label, faults, steps, verdict] of [
    ['Aurora, 2 read replicas', 'failover', 'update in box → reply', 'safe'],
    ['CockroachDB x3', 'failover', 'update in box → reply', 'safe'],
    ['Spanner', 'race', 'begin in box → read from box → check → write to box → commit → reply', 'safe'],
    ['Aurora', 'race', 'begin in box → read from box → check → write to box → commit → reply', 'unsafe'],
    ['OpenSearch, 1 replica', 'failover', 'update → copy to box → reply', 'safe'],
    ['MySQL x3', 'failover', 'update in box → reply', 'unsafe'],
    ['Redis quorum', 'failover', 'update in box → reply', 'unsafe'],
    ['ZooKeeper', 'race, failover', LOCKED, 'safe'],
    ['ZooKeeper', 'race, lock expiry', LOCKED, 'unsafe'],
    ['Lock service', 'race', LOCKED, 'safe'],
    ['Seat service', 'race', LOCKED, 'invalid'],
  ])
    it(`${steps} on "${label}" (${faults}): ${verdict}`, () => {
      assert.equal(check(SEAT, faults, steps, `${DRAWING}  api --> box["${label}"]\n`).verdict, verdict);
    });
});

describe('flows: repairs', () => {
  cases([
    ['safe', CHARGE, 'race', `${QUEUED} lock or refuse → call`],
    ['eventually right', COUNTER, 'race', 'save ID → reply; reconciler: lock or refuse → update'],
    ['safe', SEAT, 'race, lock expiry', 'hold → confirm → reply'],
    ['safe', SEAT, 'race', 'hold → confirm unconditionally → reply'],
    ['lost', SEAT, 'race, lock expiry', 'hold → confirm unconditionally → reply'],
    [
      'eventually right',
      [SEAT, CHARGE],
      `race, ${RETRY}, lock expiry`,
      'hold with key → save ID → reply pending; reconciler: call with key → confirm → otherwise → refund',
    ],
    ['stuck', CHARGE, RETRY, 'claim ID → call with key → mark done → reply'],
    ['leftover', [CHARGE, ORDER], NO_RETRY, 'call with key → write → reply'],
    [
      'eventually right',
      [CHARGE, ORDER],
      'crash',
      'claim ID → call with key → write → mark done → reply; reconciler: call with key → write',
    ],
    ['leftover', [SEAT, CHARGE], 'race, lock expiry', `${BOOK} → reply`],
    ['eventually right', [SEAT, CHARGE], 'race, lock expiry', `${BOOK} → reply → otherwise → refund`],
    ['leftover', [SEAT, CHARGE], 'decline', 'update → call → reply'],
    ['safe', [SEAT, CHARGE], 'decline', 'update → call → reply → otherwise → release'],
    ['eventually right', SEAT, 'crash with retry', 'save ID → reply pending; reconciler: update with key'],
    ['duplicate', CHARGE, 'crash', 'start workflow → reply; workflow: call'],
    ['safe', CHARGE, 'crash', 'start workflow → reply; workflow: call with key'],
    ['stale copy', PRICE, 'race', CACHE_ASIDE],
    ['eventually right', PRICE, 'race', `${CACHE_ASIDE} with TTL`],
    ['stale copy', [PRICE, 'eventually: no'], 'race', `${CACHE_ASIDE} with TTL`],
  ]);
});

describe('flows: steps that are impossible', () => {
  for (const [steps, message] of [
    ['begin in cdn → commit', /^CDN can't run a transaction\. Use "Postgres"/],
    ['update → invalidate in redis', /^Nothing puts the seat into Redis\. Add a reader/],
    ['lock in api', /each of its servers has its own memory/],
    ['begin in db → begin in dynamo → commit', /^A transaction can't span two boxes, and the one on Postgres/],
    ['begin in dynamo → update in db → commit', /^DynamoDB runs a transaction as a single request, .* on Postgres/],
    ['begin → update', /^This transaction is never committed/],
    ['read for update', /^A row lock lasts only as long as its transaction\. Add "begin" in Postgres/],
    ['write to index', /^No arrow leads from API to Elasticsearch/],
    ['write to mysql', /^No box called "mysql" .* Use "Postgres"/],
    ['write ticket to db', /^There is no record called "ticket"\. Name "seat"/],
    ['check', /Read the seat first/],
    ['frobnicate', /^"frobnicate" is no step/],
  ])
    it(steps, () => {
      const { verdict, summary } = check(SEAT, 'race', steps);
      assert.equal(verdict, 'invalid');
      assert.match(summary, message);
    });
});

describe('flows: the report', () => {
  it('is undecided, and not safe, if the search hits its limit', () => {
    const { verdict, summary } = check(SEAT, 'race', 'update → reply', DRAWING, { faults: 2, states: 10 });
    assert.equal(verdict, 'undecided');
    assert.match(summary, /its limit of 10 states/);
  });

  it('says how many faults an undecided search has covered in full', () => {
    const within = (limits) => check([ORDER, ONE], RETRY, 'write → reply', DRAWING, limits).details;
    const states = Number(/\d+/.exec(within({ faults: 0, states: 100 })[0])[0]);
    assert.equal(within({ faults: 2, states: states - 1 }).length, 1);
    assert.equal(within({ faults: 2, states })[0], 'It found no failure for one request without faults.');
  });

  it('is on each flow of a drawing, and on the first for a question', () => {
    const text = drawingWith(SEAT, 'none', 'update → reply', drawingWith(SEAT, 'none', 'reply'));
    const told = examineFlows(text).map(({ line, report }) => `${line} ${report.verdict}`);
    assert.deepEqual(told, ['5 unsafe', '10 safe']);
    assert.equal(examineTask(text).verdict, 'unsafe');
  });

  it("doesn't call a flow missing that has a step in any handler, or one that can't be read", () => {
    const verdictOn = (steps) => examineTask(drawingWith([], 'none', steps), effectOf(SEAT, 'faults: none')).verdict;
    assert.deepEqual(['reader: read', 'foo'].map(verdictOn), ['unsafe', 'invalid']);
  });

  it('asks for an effect at the start of the block, and sums up several problems by the first', () => {
    const [{ message, line }] = check([], 'none', 'reply').problems;
    assert.deepEqual([message.split('.')[0], line], ["The flow doesn't say what it has to achieve", 5]);
    assert.match(check(SEAT, 'none', 'foo → bar').summary, /^"foo"/);
  });

  it('says why a drawing is no design', () => {
    const text = drawingWith(SEAT, 'none', 'reply', 'sequenceDiagram\n');
    assert.deepEqual(examineTask(text).problems, [{ message: readDesign(text).why, line: 1 }]);
    assert.deepEqual(flowProblemsIn(text, readDesign(text)), []);
  });

  it('has no limit on stored values', () => {
    // An order takes a value for each request, and a named lock takes one.
    const orders = [...'abcdefghijklmno'];
    const effect = orders.map((name) => `record ${name}: one per request`);
    const reportWith = (locks) =>
      check([...effect, ONE], 'none', [...orders.map((name) => `write ${name}`), locks, 'reply'].join(' → '));
    assert.equal(reportWith('lock x → lock y').verdict, 'safe');
  });

  it("finds a kind of damage under a question's effect, and none in a flow that can't be searched", () => {
    const effect = effectOf(SEAT, 'faults: none');
    const text = drawingWith(PRICE, 'none', 'write → reply');
    assert.deepEqual([canCause(text, effect, 'conflict'), canCause(text, effect, 'duplicate')], [true, false]);
    for (const other of [DRAWING, drawingWith(SEAT, 'none', 'foo')])
      assert.equal(canCause(other, effect, 'stuck'), false);
  });

  it('shows a failure that needs no fault before one that does', () => {
    const { failure } = check(SEAT, 'all', 'read → check → write → reply');
    assert.equal(failure.probe, 'Two requests arrive at the same moment. What happens?');
  });

  it('explains a refused retry, and no other refusal that way', () => {
    assert.match(check(SEAT, RETRY, 'update → reply').details[0], /^One attempt took effect and another was refused/);
    assert.deepEqual(check([SEAT, CHARGE], 'decline', 'update → call → reply').details, []);
  });

  it('says why a failover loses a write', () => {
    const replicated = `${DRAWING}  %% db: 1 replica\n`;
    assert.match(
      check(SEAT, 'failover', 'update → reply', replicated).details[0],
      /^Postgres .* turn on synchronous replication/,
    );
    assert.match(
      check(SEAT, 'failover', 'update in redis → reply').details[0],
      /^Redis .* only one server has in memory/,
    );
  });

  it('reads numbered steps, capitals and Windows line breaks as it reads clean ones', () => {
    const untidy = '1. Read the Seat from Postgres.\n2) check\n- write  seat to DB,\nReply';
    const [{ report }] = examineFlows(drawingWith(SEAT, 'Race', untidy).replaceAll('\n', '\r\n'));
    assert.deepEqual(report, check(SEAT, 'race', 'read\ncheck\nwrite\nreply'));
  });

  it('takes a comment that only begins with "flow" for a comment', () => {
    assert.deepEqual(examineFlows(`${DRAWING}  %% Flow of an order\n  %% read first\n`), []);
  });
});
