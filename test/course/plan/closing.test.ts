import assert from 'node:assert/strict';
import { buildLastProjectRehearsal, buildPageTask } from '#course/plan/closing.ts';
import { DAY, noon } from '../practice/topics.ts';

const MORNING = noon - DAY / 2;

describe('the last tasks of a plan', () => {
  it('count the page as read only on the same day, and only from the day before the interview on', () => {
    const doneAt = (pageReadAt: number | undefined, days: number) =>
      buildPageTask({ pageReadAt }, noon, noon + days * DAY).doneAt;
    assert.deepEqual(
      [0, 1, 2].map((days) => doneAt(MORNING, days)),
      [MORNING, MORNING, undefined],
    );
    assert.deepEqual([doneAt(MORNING - 1, 0), doneAt(undefined, 0)], [undefined, undefined]);
  });

  it("count the project's rehearsal only from two days before the interview on", () =>
    assert.deepEqual(
      [MORNING, MORNING - 1, undefined].map(
        (projectRehearsedAt) => buildLastProjectRehearsal({ projectRehearsedAt }, noon + 2 * DAY).doneAt,
      ),
      [MORNING, undefined, undefined],
    ));
});
