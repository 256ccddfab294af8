import assert from 'node:assert/strict';
import { assertOutcome, challengeOf, PLAIN, play, target, traffic, using } from '../small.ts';

describe('a random delay', () => {
  const burst = challengeOf(
    [target('provider', ['database'], { quota: 50 })],
    [traffic('reconnect', 200, ['provider'], { seconds: 1, goals: { errors: 0.01, done: 20 } })],
  );

  it('spreads a burst, and gets the credit for it', () => {
    assertOutcome('broke', burst, PLAIN);
    const { outcome, fact } = play(burst, PLAIN, using(['jitter', 'u', '10']));
    assert.equal(outcome, 'held', fact);
    assert.match(fact, /^With a random delay of up to 10 s at Users, PostgreSQL got at most/);
  });
});
