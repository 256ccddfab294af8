import assert from 'node:assert/strict';
import { examineTask } from '../../../src/design/flow/examine.ts';
import { GOALS, tellEffect } from '../../../src/design/flow/goals.ts';
import { effectOf } from './drawn.ts';
import { DRAWING } from './flows.ts';

describe('the sentences about an intended effect', () => {
  const ONE = 'Each request stores exactly one row.';
  for (const [line, expected] of [
    ['record seat: one holder', 'Only one request gets the seat.'],
    ['record seat: one holder, "14C"', 'Only one request gets 14C.'],
    ['record stock: limited stock, "x"', 'Each request takes one unit from the stock, and one is left.'],
    ['record bid: highest wins, closes', 'The highest bid wins. At the deadline, a closer announces the final result.'],
    [
      'record sum: counter, may overcount',
      'Each request adds one to the sum. A failed request or a retry may count too.',
    ],
    ['record price: last write wins, copied', 'Each request replaces the price. Its copy has to follow.'],
    ['record row: one per request, optional', 'Each request stores at most one row.'],
    [
      'record row: one per request, ordered',
      `${ONE} Readers fetch what follows the last sequence number that they have seen.`,
    ],
    ['effect email: at least once', 'Each accepted request causes at least one email.'],
    [
      'effect text: at most once, without keys',
      'Each accepted request causes at most one text. The provider has no idempotency keys.',
    ],
    ['event: placed', 'Each accepted request publishes "placed".'],
    ['eventually: no', "A later repair isn't enough."],
  ])
    it(`explain "${line}"`, () => assert.deepEqual(tellEffect(effectOf(line)), [expected]));
});

describe('the goal', () => {
  for (const [goal, tempting, right] of [
    ['One buyer per seat', 'lock → read → check → write', 'update'],
    ['One buyer per seat, who pays once', 'update with key → call', 'update with key → call with key'],
    ['Never oversell', 'update', 'update with key'],
    ['The highest bid wins', 'read → check → write', 'update'],
    ['One charge per order', 'call with key → write', 'start workflow → reply; workflow: call with key → write'],
    ['Every stored order is announced', 'write → publish', 'begin → write → outbox → commit'],
    ['Every click counts once', 'update', 'update with key'],
    ['The cache follows the database', 'write → copy', 'write → copy if newer'],
  ])
    it(`"${goal}" fails a tempting flow, and passes a right one`, () => {
      assert.ok(GOALS[goal], "it isn't offered");
      const verdictOn = (steps) =>
        examineTask(`${DRAWING}%% flow\n%% ${steps} → reply\n%% end flow\n`, effectOf(...GOALS[goal])).verdict;
      assert.deepEqual([tempting, right].map(verdictOn), ['unsafe', 'safe']);
    });
});
