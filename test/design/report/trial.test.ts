import assert from 'node:assert/strict';
import { listFailures, scheduleOf } from '#design/report/failures.ts';
import { Trial, type WarmUp } from '#design/report/trial.ts';
import { planOf } from '#design/run/plan.ts';
import { chart, designOf } from '../drawings.ts';

/** The replica's lag breaks a goal, and the slow service opens a breaker, before any failure strikes. */
const DESIGN = designOf(
  chart(
    'users --> api --> db',
    'api --> queue --> worker --> mail[Mail API]',
    '%% users: 100 requests a second',
    '%% db: 1 replica, replica reads, lag 1 s',
    '%% worker -> mail: timeout 10 ms, circuit breaker',
    '%% goal: people see their own writes',
    '%% goal: no accepted write lost',
  ),
);
const STRIKE = 4;

const trialsOf = () => listFailures(planOf(DESIGN)).map((failure) => new Trial(DESIGN, 1, scheduleOf(failure, STRIKE)));

function findingsOf(trial: Trial) {
  const { steps, work, breaches, takeovers, cutOff } = trial;
  return { steps, work, breaches, takeovers, cutOff, seconds: trial.everywhere([0, trial.now]) };
}

describe('a shared warm-up', () => {
  it('leaves every trial as it would be without one', () => {
    const warmUp: WarmUp = { seconds: STRIKE };
    assert.deepEqual(
      trialsOf().map((trial) => findingsOf(trial.warmUp(warmUp).runUntil(STRIKE + 3))),
      trialsOf().map((trial) => findingsOf(trial.runUntil(STRIKE + 3))),
    );
    assert.deepEqual([warmUp.end!.breaches.length, warmUp.end!.cutOff.length], [1, 1]);
  });

  it('is simulated only once', () => {
    const [first, second] = trialsOf();
    const warmUp: WarmUp = { seconds: STRIKE };
    const [measured] = first.warmUp(warmUp).everywhere([0, 1]);
    assert.equal(second.warmUp(warmUp).everywhere([0, 1])[0], measured);
  });

  it('stops at the second by which it has taken the allowed steps, even if another trial has finished it', () => {
    const [plain, before, whole, after] = trialsOf();
    const allowed = plain.runUntil(2).steps;
    const warmUp: WarmUp = { seconds: STRIKE };
    assert.equal(before.warmUp(warmUp, allowed).now, 2);
    assert.equal(whole.warmUp(warmUp).now, STRIKE);
    assert.equal(after.warmUp(warmUp, allowed).now, 2);
  });
});
