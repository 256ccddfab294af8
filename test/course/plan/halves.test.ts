import assert from 'node:assert/strict';
import { splitExercise } from '#course/plan/halves.ts';
import { keyOf } from '#course/plan/task.ts';

const items = [{ kind: 'exercise', packId: 'core', topicId: 'raft', itemId: 'log' }];
const EXERCISE = { id: 'log', kind: 'build', items, minutes: 31, doneAt: undefined };

describe('an exercise in a plan', () => {
  it('has two halves above 30 minutes, of which the second keeps its ID', () =>
    assert.deepEqual(splitExercise({ halfPassedAt: {} }, EXERCISE), [
      { ...EXERCISE, id: 'log/first-half', half: 'first', minutes: 15 },
      { ...EXERCISE, half: 'second', minutes: 16 },
    ]));

  it('stays whole up to 30 minutes, as any other task does', () => {
    for (const task of [
      { ...EXERCISE, minutes: 30 },
      { ...EXERCISE, kind: 'learn' },
    ])
      assert.deepEqual(splitExercise({ halfPassedAt: {} }, task), [task]);
  });

  it('has its first half done when half of its tests or all of them first pass', () => {
    const doneAt = (half?: number, whole?: number) =>
      splitExercise({ halfPassedAt: { [keyOf(EXERCISE)]: half } }, { ...EXERCISE, doneAt: whole }).map(
        (each) => each.doneAt,
      );
    assert.deepEqual(
      [doneAt(1), doneAt(1, 2), doneAt(3, 2), doneAt(undefined, 2)],
      [
        [1, undefined],
        [1, 2],
        [2, 2],
        [2, 2],
      ],
    );
  });
});
