import assert from 'node:assert/strict';
import { assertOutcome, challengeOf, play, target, traffic, using } from '../small.ts';

const campaign = (lostIfRefused) =>
  challengeOf(
    [target('provider', ['outside service'], { quota: 30 })],
    [
      traffic('mail', 40, ['provider'], {
        mayWait: true,
        lostIfRefused,
        goals: { total: { of: 10_000, within: 1_000 } },
      }),
    ],
  );
const DIRECT = 'u[Users] --> api[API] --> p[SendGrid]';
const QUEUED = 'u[Users] --> api[API] --> q[[SQS]] --> w[Worker] --> p[SendGrid]';
const PACED = { answers: { 'rate-limit q': '20' } };

describe('work that is refused', () => {
  it('holds if its sender comes back, and the result says how much was shed', () => {
    const { outcome, remarks } = play(campaign(false), DIRECT, using(['rate-limit', 'api', '20']));
    assert.deepEqual([outcome, remarks], ['held', ['The design sheds 50% of “mail” requests.']]);
  });

  it('counts against the total if nobody sends it again', () => {
    const { outcome, fact, culprit } = play(campaign(true), DIRECT, using(['rate-limit', 'api', '20']));
    assert.deepEqual([outcome, culprit], ['broke', 'api']);
    assert.match(
      fact,
      /^\d\d% of the “mail” requests are refused at API, and nobody sends them again\. Time for all “mail” requests: \d\d% lost/,
    );
  });

  it('is lost at a quota too', () => assert.match(play(campaign(true), DIRECT).fact, /are refused at SendGrid,/));

  it('isn’t lost while it waits in a queue', () => assertOutcome('held', campaign(true), QUEUED, PACED));

  it('is lost at a bounded queue that only fills up after the run', () => {
    const bounded = (limit) => play(campaign(true), `${QUEUED}\n%% q: queue limit ${limit}`, PACED);
    assert.match(bounded(100).fact, /are refused at SQS, and/);
    assert.match(bounded(2_500).fact, /^2\d% of the “mail” requests are refused at SQS once it’s full/);
    assert.equal(bounded(6_000).outcome, 'held');
  });
});

describe('a bounded queue', () => {
  const challenge = challengeOf(
    [target('gpus', ['server'], { rate: 50, servers: 1 })],
    [traffic('free', 100, ['gpus'], { mayWait: true, goals: { rate: 10, done: 5 } })],
  );
  const bounded = (limit) => `u[Users] --> q[[SQS]] --> w[Worker]\n%% q: queue limit ${limit}`;

  it('holds by shedding, and says so', () => {
    const { outcome, remarks } = play(challenge, bounded(100));
    assert.equal(outcome, 'held');
    assert.match(remarks.join(), /^The design sheds [45]\d% of “free” requests\.$/);
  });

  it('breaks if its line is too long to meet the deadline', () => assertOutcome('broke', challenge, bounded(500)));

  it('hides no overload behind a bound that the run never reaches', () => {
    const slight = { ...challenge, traffic: [{ ...challenge.traffic[0], rate: 51 }] };
    assertOutcome('broke', slight, bounded(1_000));
  });
});
