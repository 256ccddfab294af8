import assert from 'node:assert/strict';
import { MAX_REVIEWS } from '#course/progress/progress.ts';
import {
  isNewerProgress,
  joinedReviews,
  mergedItem,
  mergeProgress,
  parseProgress,
} from '#course/progress/stored/record.ts';

const lesson = (state: string, changedAt: number) => ({ kind: 'lesson', state, changedAt });
const recordOf = (items: object) => ({ version: 1, items });
const answer = (at: number, right = true) => ({ at, right });

describe('two merged records', () => {
  function assertMerges(older: object, newer: object, merged: object, id = 'core/raft/lesson/lesson'): void {
    assert.deepEqual([mergedItem(id, older, newer), mergedItem(id, newer, older)], [merged, merged]);
  }

  it('have the items of both', () =>
    assert.deepEqual(
      mergeProgress(
        recordOf({ a: lesson('done', 1), b: lesson('done', 2) }),
        recordOf({ b: lesson('in-progress', 3), c: lesson('done', 4) }),
      ),
      recordOf({ a: lesson('done', 1), b: lesson('done', 3), c: lesson('done', 4) }),
    ));

  it('keep an item done if either has finished it, apart from an interview whose date was set again', () => {
    assertMerges(lesson('done', 1), lesson('in-progress', 2), lesson('done', 2));
    assertMerges(lesson('in-progress', 1), lesson('done', 2), lesson('done', 2));
    assertMerges(lesson('done', 1), lesson('in-progress', 2), lesson('in-progress', 2), 'interview/2027-01-15');
  });

  it("have an exercise's later result for each test", () => {
    const exercise = (state: string, changedAt: number, cases: object) => ({
      kind: 'exercise',
      state,
      changedAt,
      cases,
    });
    assertMerges(
      exercise('done', 1, { a: 'passed', b: 'passed' }),
      exercise('in-progress', 2, { b: 'failed', c: 'failed' }),
      exercise('done', 2, { a: 'passed', b: 'failed', c: 'failed' }),
    );
  });

  it("have a question's answers in order and its later state, and the later record decides about the same answer", () => {
    const question = (state: string, changedAt: number, ...reviews) => ({
      kind: 'question',
      state,
      changedAt,
      reviews,
    });
    assertMerges(
      question('done', 10, answer(2), answer(10)),
      question('in-progress', 11, answer(9), answer(10, false)),
      question('in-progress', 11, answer(2), answer(9), answer(10, false)),
    );
    const [one, other] = [true, false].map((right) => question('done', 1, answer(1, right)));
    assert.deepEqual(mergedItem('id', one, other), other);
  });

  it('drop the oldest answers if there are too many', () => {
    const answers = Array.from({ length: MAX_REVIEWS + 1 }, (_, at) => answer(at));
    assert.deepEqual(joinedReviews(answers.slice(5), answers.slice(0, 5)), answers.slice(1));
  });
});

describe('a stored record', () => {
  const items = { a: lesson('done', 1), c: lesson('done', 2) };

  it('keeps the items that can be read, and says whether those are all', () =>
    assert.deepEqual(
      [undefined, recordOf(items), recordOf({ ...items, b: {} }), { version: 2, items }, 'damaged'].map(parseProgress),
      [
        [{}, true],
        [items, true],
        [items, false],
        [items, false],
        [{}, false],
      ].map(([read, complete]) => ({ progress: recordOf(read), complete })),
    ));

  it('is newer only with a higher version', () =>
    assert.deepEqual([{ version: 1 }, { version: 2 }, undefined].map(isNewerProgress), [false, true, false]));
});
