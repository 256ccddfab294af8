import assert from 'node:assert/strict';
import { findFlowProblems } from '../../../../src/design/flow/legacy/validation.ts';
import { boxesOf, effectOf, flowOf, SHOP } from '../drawn.ts';

const EFFECT = effectOf(
  'record seat: one holder',
  'record count: counter',
  'record price: last write wins',
  'record post: one per request, ordered',
  'effect charge: exactly once',
  'effect text: at most once, without keys',
);
const AUCTION = effectOf('record seat: one holder', 'record bid: highest wins, closes');

const problemsIn = (text, effect = EFFECT) => findFlowProblems(flowOf(text, effect).flow, effect, SHOP);

/** Declares a test that the flows in `bad` have this problem first, and those in `good` have none. */
function rule(title, message, { bad, good = [] }, effect = EFFECT) {
  it(title, () => {
    for (const text of bad) assert.match(problemsIn(text, effect)[0]?.message ?? text, message);
    for (const text of good) assert.deepEqual([text, ...problemsIn(text, effect)], [text]);
  });
}

describe('a handler', () => {
  const FIVE = 'save ID; save ID in vault; start workflow; workflow; reader; reconciler; reconciler of vault on api';
  rule('is one of at most five', /at most 5 handlers/, { bad: [`${FIVE}; closer`], good: [FIVE] });
  rule('consumes only a queue', /^Main DB \(SQL database\) can't take messages/, { bad: ['consumer of db'] });
  rule('consumes only what is published to its own queue', /^Nothing publishes to Kafka/, {
    bad: ['consumer of queue: ack; reader: publish to topic'],
    good: ['begin; outbox; commit; consumer of queue', 'write; stream changes; consumer of queue'],
  });
  rule('reconciles only a store', /can't store records/, { bad: ['reconciler of queue'] });
  rule('reconciles only a store that it reaches', /^No arrow leads from Worker to Vault/, {
    bad: ['save ID in vault; reconciler of vault on worker'],
  });
  rule('reconciles only IDs in its own store', /Main DB has none/, {
    bad: ['save ID in vault; reconciler of db', 'look up ID; reconciler of db'],
    good: ['claim ID; reconciler of db'],
  });
  rule('is a single writer only if it takes turns', /^Only a request handler, a consumer or a closer/, {
    bad: ['reader, single writer', 'start workflow; workflow, single writer', 'save ID; reconciler, single writer'],
  });
  rule('closes as a single writer only beside another', /^A closer can take turns only/, {
    bad: ['closer, single writer'],
    good: ['request, single writer', 'publish; consumer, single writer; closer, single writer'],
  });

  it('takes requests at any of the services that users reach', () => {
    const boxes = boxesOf(
      { users: 'users', shop: 'service', admin: 'service', job: 'service' },
      'users>shop users>admin',
    );
    const isValid = (service) =>
      findFlowProblems([{ trigger: 'request', service, steps: [] }], EFFECT, boxes).length === 0;
    assert.deepEqual(['shop', 'admin', 'job'].filter(isValid), ['shop', 'admin']);
  });

  it('is told that nothing announces the result if it is the last', () =>
    assert.deepEqual(
      problemsIn('reply; closer: close', AUCTION).map(({ spot }) => spot),
      [{ handler: 1 }],
    ));

  it('hides the problems of its own steps only', () =>
    assert.deepEqual(
      problemsIn('reply; ack; workflow: ack').map(({ spot }) => spot),
      [{ handler: 0, step: 1 }, { handler: 1 }],
    ));
});

describe('a step', () => {
  rule('of a reader reads or copies', /^A reader can only/, {
    bad: ['reader: read; invalidate; copy'],
    good: ['reader: read; copy; copy if newer'],
  });
  rule(
    'of a closer changes nothing but the deadline',
    /^A closer can only/,
    {
      bad: ['closer: update; announce'],
      good: ['closer: lock; begin; read for update bid; close; commit; read bid; announce; unlock'],
    },
    AUCTION,
  );
  rule(
    'closes and announces only in a closer',
    /^Only a closer can (close|announce) a record/,
    { bad: ['close; announce', 'read bid; announce'] },
    AUCTION,
  );
  rule('claims an offset only in a consumer', /^An offset is a position/, {
    bad: ['request, single writer: claim offset'],
  });
  rule('acknowledges only in a consumer', /^Only a consumer/, { bad: ['start workflow; workflow: ack'] });
  rule('is the only "otherwise"', /has one "otherwise"/, { bad: ['update; otherwise; release; otherwise'] });
  rule('invalidates only what is put into the same box', /^Nothing puts the seat into Redis/, {
    bad: ['read from redis', 'write to db', 'write price to redis'].map((step) => `${step}; invalidate seat in redis`),
    good: ['invalidate seat in redis; write to redis'],
  });
  rule('needs a record with its flag', /^"number" needs a record that is marked "ordered"\. Name "post"\.$/, {
    bad: ['number seat'],
  });
  rule('is told of an unknown record before a missing flag', /^There is no record called "ticket"/, {
    bad: ['number ticket'],
  });
  rule('takes only the options of its action', /^"[\w ]+" doesn't go with/, {
    bad: ['hold unconditionally', 'confirm with key', 'unlock or refuse', 'write; invalidate with TTL'],
    good: [
      'lock or refuse',
      'read; check with key',
      'hold with key; confirm unconditionally; release unconditionally',
      'publish with key',
      'write; copy with TTL; copy if newer with TTL',
    ],
  });
  rule('names a call, and no record', /^There is no side effect called "seat"\. Name "charge" or "text"\.$/, {
    bad: ['call seat'],
    good: ['lock anything'],
  });
  rule(
    'needs something to act on',
    /^There is no side effect to refund\. Remove the step\.$/,
    { bad: ['refund; announce'] },
    AUCTION,
  );
  rule('has a key only if its own provider does', /^The provider of the text/, {
    bad: ['call text with key'],
    good: ['call charge with key', 'call text or refuse'],
  });
  rule(
    'has a key on a record that is named like a call without keys',
    /^The provider of the text/,
    { bad: ['call text with key'], good: ['write text with key'] },
    effectOf('record text: one per request', 'effect text: at most once, without keys'),
  );
  rule('has a token only after the lock', /^A fencing token comes/, { bad: ['write with token; lock'] });
  rule('has no new ID for a single value', /^The price is a single value/, {
    bad: ['write price with new ID'],
    good: ['write seat with new ID'],
  });
  rule('begins a transaction that it commits before any refusal', /never committed/, {
    bad: ['begin; otherwise; commit', 'begin; commit; begin'],
  });
  rule('commits only an open transaction', /^"commit" needs an open/, { bad: ['begin; commit; commit'] });
  rule("locks a row only in its transaction's box", /^A row lock lasts/, {
    bad: ['begin in vault; read for update from db; commit'],
  });
  rule('streams the write right before it, or its transaction', /^A change stream carries/, {
    bad: ['write; read; stream changes'],
    good: ['update', 'read; cas']
      .map((write) => `${write}; stream changes`)
      .concat('begin; read; stream changes; commit'),
  });
  rule("relays an event only from its store's side", /^No arrow leads from Main DB to Topic/, {
    bad: ['begin; outbox to topic; commit', 'write; stream changes to topic'],
    good: ['begin in redis; outbox; commit'],
  });
  rule('writes an ordered row after a number, or as a single writer', /^The post needs a sequence number/, {
    bad: ['write post; number', 'read post; cas post'],
    good: ['number; write post', 'request, single writer: write post', 'read post'],
  });
  rule(
    'uses a value that it has read or written',
    /^"[\w ]+" works with the value that was read\. Read the seat first\.$/,
    {
      bad: ['read count; check seat', 'update count; copy seat', 'lock seat; check', 'update; cas or retry'],
      good: ['update; check', 'update; cas', 'begin; read for update; cas or retry; commit'],
    },
  );
  rule('adds only to a value that it has read', /Read the count first, or use "update"/, {
    bad: ['update count; write count'],
  });
  rule('announces only a value that it has read', /Read the bid first/, { bad: ['closer: close; announce'] }, AUCTION);
  rule("gets its publisher's value only to copy it in a consumer", /Read the seat first/, {
    bad: ['write; publish; consumer: check', 'write; reader: copy'],
    good: ['write; publish; consumer: copy if newer'],
  });

  it('with an unknown store before it has only that problem', () =>
    assert.equal(problemsIn('write to gone; stream changes').length, 1));
});

describe('a box that lacks a feature', () => {
  const messageOf = (step, kinds) => {
    const flow = [{ trigger: 'request', service: 'api', steps: [{ ...step, options: [] }] }];
    return findFlowProblems(flow, EFFECT, boxesOf({ users: 'users', api: 'service', ...kinds }, 'users>api'))[0]
      .message;
  };

  it('is to be drawn if there is none', () =>
    assert.equal(messageOf({ action: 'publish' }), 'No box can take messages. Draw one that can.'));

  it("is blamed on a service's memory only where state matters", () => {
    assert.match(messageOf({ action: 'lock', box: 'api' }), /its own memory/);
    assert.doesNotMatch(messageOf({ action: 'publish', box: 'api' }), /its own memory/);
  });

  it('has at most six alternatives named', () => {
    const queues = Object.fromEntries([...'abcdefg'].map((id) => [id, 'queue']));
    assert.match(messageOf({ action: 'publish' }, queues), /Use "a", "b", "c", "d", "e" or "f"\.$/);
  });
});
