import assert from 'node:assert/strict';
import { buildAssessmentTask } from '#course/plan/assessments.ts';
import { lessonKey, NO_PROGRESS, setItemDone } from '#course/progress/progress.ts';
import { assessed, topic } from '../practice/topics.ts';

const topics = ['a', 'b'].map((id) => ({ ...topic(id, 0), lesson: id }));
const assessment = topic('assessments/basics', 5);
/** The module's second lesson was read at 100, and its first at 200. */
const BEGUN = topics.reduce(
  (progress, each, index) => setItemDone(progress, lessonKey(each), true, 200 - 100 * index),
  NO_PROGRESS,
);
/** An attempt that ends at this time. Each answer takes a millisecond. */
const attempt = (right: number, end: number, before = BEGUN) => assessed(assessment, right, end - 4, before);
const doneAt = (progress, more = {}) =>
  buildAssessmentTask(progress, { topics, assessment: { ...assessment, ...more } })[0].doneAt;

describe("an assessment's task", () => {
  it('is done by the first attempt since the module was begun, however that went', () =>
    assert.deepEqual(
      [[99], [100], [99, 150, 300]].map((times) => doneAt(times.reduce((before, at) => attempt(0, at, before), BEGUN))),
      [undefined, 100, 150],
    ));

  it('is done by an earlier attempt only if that was above the goal, which is 80% by default', () => {
    const early = (right: number) => attempt(right, 50);
    assert.deepEqual([doneAt(early(4)), doneAt(early(5)), doneAt(early(4), { goal: 0.7 })], [undefined, 50, 50]);
  });

  it('is done by any attempt if no lesson was read', () => assert.equal(doneAt(attempt(0, 50, NO_PROGRESS)), 50));
});
