import assert from 'node:assert/strict';
import { NO_PROGRESS } from '#course/progress/progress.ts';
import { applyWithdrawals, REHEARSALS, withdraw } from '#course/progress/withdrawals.ts';

/** Only the answers at odd times are right. */
function question(...times: number[]) {
  const reviews = times.map((at) => ({ at, right: at % 2 === 1 }));
  return { kind: 'question', state: reviews.at(-1).right ? 'done' : 'in-progress', changedAt: times.at(-1), reviews };
}
const withItems = (items: object) => ({ ...NO_PROGRESS, items });
const of = (id: string, from: number, through: number) => ({ id, from, through });

describe('a withdrawal', () => {
  it('takes the answers from its first time through its last, and leaves the question as the others left it', () => {
    const before = withItems({ a: question(1, 2, 3, 4, 5), b: question(3) });
    assert.deepEqual(withdraw(before, [of('a', 2, 4)]).items, { a: question(1, 5), b: question(3) });
    assert.deepEqual(withdraw(before, [of('a', 3, 5)]).items.a, question(1, 2));
    assert.deepEqual(withdraw(before, [of('a', 1, 5)]).items, { b: question(3) });
  });

  it('adds to the earlier ones, which all apply again to answers that come back', () => {
    const before = withItems({ a: question(1, 2, 3), b: question(1) });
    const twice = withdraw(withdraw(before, [of('a', 1, 1), of('b', 1, 1)]), [of('a', 3, 3)]);
    assert.deepEqual(applyWithdrawals({ ...twice, items: before.items }).items, { a: question(2) });
    assert.equal(applyWithdrawals(twice), twice);
  });

  it('takes only the marks and the rehearsals of its own time', () => {
    const before = {
      ...NO_PROGRESS,
      markedBySelfAt: { a: 2, b: 2 },
      markedByModelAt: { a: 3 },
      projectFirstRehearsedAt: 2,
      projectRehearsedAt: 3,
    };
    const timesAfter = (withdrawal) => {
      const after = withdraw(before, [withdrawal]);
      return [after.markedBySelfAt, after.markedByModelAt, after.projectFirstRehearsedAt, after.projectRehearsedAt];
    };
    assert.deepEqual(timesAfter(of('a', 2, 2)), [{ b: 2 }, { a: 3 }, 2, 3]);
    assert.deepEqual(timesAfter(of('a', 3, 3)), [{ a: 2, b: 2 }, {}, 2, 3]);
    assert.deepEqual(
      [2, 3].map((at) => timesAfter(of(REHEARSALS, at, at)).slice(2)),
      [
        [undefined, 3],
        [2, undefined],
      ],
    );
  });
});
