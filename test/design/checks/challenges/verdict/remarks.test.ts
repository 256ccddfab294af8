import assert from 'node:assert/strict';
import { challengeOf, PLAIN, play, target, traffic, using } from '../small.ts';

describe('a mechanism that made no difference', () => {
  const slow = challengeOf(
    [target('provider', ['outside service'], { seconds: 0.1 })],
    [traffic('pay', 20, ['provider'], { patience: 60, goals: { p99: 1 } })],
    { incident: { box: 'provider', fault: 'slow', seconds: 5 } },
  );
  const remarksWith = (timeout) =>
    play(slow, 'u[Users] --> api[API] --> p[Stripe]', { ...using(['breaker', 'p']), answers: { 'timeout p': timeout } })
      .remarks;

  it('is a breaker that never opened, behind a timeout that no call reached', () =>
    assert.deepEqual(remarksWith('30 s'), [
      'The circuit breaker on calls to Stripe made no difference, because it never opened. It counts failed calls, and none timed out.',
    ]));

  it('isn’t a breaker that opened', () => assert.equal(remarksWith('1 s'), undefined));

  const calm = challengeOf(
    [target('row', ['database'], { rate: 100, servers: 1 }, { split: 10 })],
    [traffic('order', 10, ['row']), traffic('import', 10, ['row'], { mayWait: true, goals: {} })],
  );
  for (const [use, reason] of [
    [['rate-limit', 'api', '11'], 'fewer requests than that arrived'],
    [['bulkhead', 'db', '50'], 'it was never full'],
    [['timeout', 'db', '5 s'], 'no call ran into it'],
    [['priority', 'db'], 'no backlog built up'],
    [['split', 'db', '5'], 'no key was hot'],
    [['non-blocking', 'api'], 'this test doesn’t limit its threads'],
  ])
    it(`can be ${use[0]}`, () =>
      assert.deepEqual(
        play(calm, PLAIN, using(use)).remarks.map((remark) => remark.split(', because ')[1]),
        [`${String(reason)}.`],
      ));

  it('gets no remark if it’s only a routine part of a design that holds', () =>
    assert.equal(
      play(calm, `${PLAIN}\n%% api: rate limit 500/s\n%% api -> db: timeout 1 s, bulkhead 50`).remarks,
      undefined,
    ));
});
