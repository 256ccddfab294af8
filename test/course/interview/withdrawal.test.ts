import assert from 'node:assert/strict';
import { isQuestionOf, withdrawLostRound, withdrawRound } from '#course/interview/withdrawal.ts';
import { idOf, NO_PROGRESS, recordAnswer } from '#course/progress/progress.ts';

const [MINUTE, HOUR, DAY] = [60_000, 3_600_000, 86_400_000];
const BEGAN = 10 * DAY;

const keyOf = (itemId: string) => ({ kind: 'question', packId: 'core', topicId: 'designs', itemId });
const idFor = (itemId: string): string => idOf(keyOf(itemId));

/** Times count from the beginning of the round that is deleted. */
const roundOn = (ids: string[], time = 0, kind = 'design') => ({
  at: BEGAN + time,
  kind,
  panel: { set: { questions: ids.map((questionId) => ({ packId: 'core', topicId: 'designs', questionId })) } },
});

/** The times of each question's answers that a withdrawal leaves. */
function leftBy(withdraw, answers: Record<string, number[]>) {
  let progress = NO_PROGRESS;
  for (const [id, times] of Object.entries(answers))
    for (const time of times) progress = recordAnswer(progress, keyOf(id), true, BEGAN + time);
  const { items } = withdraw(progress);
  return Object.keys(answers).map((id) => items[idFor(id)]?.reviews.map(({ at }) => at - BEGAN) ?? []);
}

describe('a deleted round', () => {
  const deleting =
    (round, ...others) =>
    (progress) =>
      withdrawRound(progress, round, BEGAN + 2 * HOUR, others);

  it('takes the answers to each of its questions, from its beginning until a minute after it was last stored', () => {
    const [last, answers] = [2 * HOUR + MINUTE, [-1, 0, 2 * HOUR + MINUTE]];
    assert.deepEqual(leftBy(deleting(roundOn(['a', 'b'])), { a: [...answers, last + 1], b: [5], c: [5] }), [
      [-1, last + 1],
      [],
      [5],
    ]);
  });

  it('leaves the answers since the next round on the same question', () => {
    const others = [roundOn(['a'], -5), roundOn(['b'], 5), roundOn(['a'], 30), roundOn(['a'], 20)];
    assert.deepEqual(leftBy(deleting(roundOn(['a']), ...others), { a: [19, 20, 30] }), [[20, 30]]);
  });

  it("takes only the first hour's answers to a technical question", () =>
    assert.deepEqual(leftBy(deleting(roundOn(['a'], 0, 'technical')), { a: [5, HOUR + 5, HOUR + 6] }), [[HOUR + 6]]));

  it('owns the questions of its gaps, and those on its missed points unless another round has its scenario', () => {
    const ids = [`gap ${BEGAN}-1`, `gap ${BEGAN + 1}-1`, 'a: api', 'b: api', 'a'];
    const owned = (...others): string[] => ids.filter((id) => isQuestionOf(roundOn(['a']), others, idFor(id)));
    assert.deepEqual([owned(roundOn(['b'])), owned(roundOn(['b']), roundOn(['a']))], [[ids[0], 'a: api'], [ids[0]]]);
  });
});

describe('a round that 0.12.0 has deleted', () => {
  const deleting =
    (deleted: number, ...others) =>
    (progress) =>
      withdrawLostRound(progress, { at: BEGAN, deletedAt: BEGAN + deleted }, others, ['a', 'b'].map(idFor));

  it('takes the results of the first design that was answered since it began', () =>
    assert.deepEqual(leftBy(deleting(DAY), { a: [7], b: [-1, 6, 8], quiz: [5] }), [[7], [-1], [5]]));

  it('takes none after its deletion, a day later, or since the next round', () => {
    for (const [end, withdraw] of [
      [9, deleting(9)],
      [DAY, deleting(2 * DAY)],
      [4, deleting(9, roundOn([], 7), roundOn([], 5))],
    ] as const)
      assert.deepEqual(leftBy(withdraw, { a: [end, end + 1] }), [[end + 1]]);
  });

  it('passes over the only result of a round of the day before', () => {
    assert.deepEqual(leftBy(deleting(9, roundOn(['a'], -5)), { a: [1], b: [2] }), [[1], []]);
    assert.deepEqual(leftBy(deleting(9, roundOn(['a'], -5)), { a: [-1, 1], b: [2] }), [[-1], [2]]);
    assert.deepEqual(leftBy(deleting(9, roundOn(['a'], -DAY)), { a: [1], b: [2] }), [[], [2]]);
  });
});
