import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { planAroundToday } from '../../../src/course/plan/today.ts';
import { withDailyMinutes } from '../../../src/course/progress/preparation.ts';
import { lessonKey, NO_PROGRESS, setItemDone, withInterview } from '../../../src/course/progress/progress.ts';
import { DAY, noon, topic } from '../practice/topics.ts';

/** Each lesson takes 25 minutes. */
const topics = [...'abcdef'].map((id) => ({ ...topic(id, 0), lesson: id, lessonWords: 5000 }));
const interview = { topics: topics.map(({ topicId }) => ({ id: topicId, method: true })) };
const packs = [{ packId: 'core', version: '1', modules: [{ topics }], interview }];
const read = (progress, index, at = noon) => setItemDone(progress, lessonKey(topics[index]), true, at);

for (const [name, date] of [
  ['with a date', '2026-01-15'],
  ['without a date', undefined],
])
  describe(`today's list ${name}`, () => {
    const start = withDailyMinutes(withInterview(NO_PROGRESS, date, noon - 1), date ? 70 : 60, 1);
    const { list } = planAroundToday({ progress: start, past: [] }, packs, noon, undefined);
    const replan = (progress, { stored = list, now = noon, from = packs } = {}) => {
      const result = planAroundToday({ progress, past: [] }, from, now, stored);
      const today = result.plan.days[0].map((task) => task.topic.title + (task.doneAt ? '✓' : ''));
      return `${result.list ? 'new' : 'stored'}: ${today.join(' ')}`;
    };

    it('takes its ticks from the progress, and lists work ahead after its own tasks', () =>
      assert.equal(replan(read(read(start, 3), 0)), 'stored: a✓ b d✓'));

    it('has what was stored, and not what would be chosen now', () =>
      assert.equal(replan(start, { stored: { ...list, ids: ['core/e/lesson/lesson', 'gone'] } }), 'stored: e'));

    it('is chosen again on the next day, and after a change of the goal or the packs', () => {
      assert.equal(replan(read(start, 0), { now: noon + DAY }), 'new: b c');
      assert.equal(replan(withDailyMinutes(start, 30, 2)), 'new: a');
      assert.equal(replan(start, { from: [{ ...packs[0], modules: [{ topics: topics.slice(1) }] }] }), 'new: b c');
    });

    it('is chosen again if imported progress shows that one of its tasks was done on an earlier day', () =>
      assert.equal(replan(read(start, 0, noon - DAY)), 'new: b c'));

    it('asks for no second day of work on another computer', () =>
      assert.equal(replan(read(read(start, 0), 1), { stored: null }), 'new: a✓ b✓'));
  });

describe('the scope of a plan', () => {
  const start = withDailyMinutes(withInterview(NO_PROGRESS, '2026-01-10', noon - 1), 70, 1);
  const { list } = planAroundToday({ progress: start, past: [] }, packs, noon, undefined);
  const titles = (tasks) =>
    tasks
      .flatMap((task) => task.topic?.title ?? [])
      .toSorted()
      .join(' ');
  const twoDaysLater = (progress, from = packs) => {
    const { counted, dropped } = planAroundToday({ progress, past: [] }, from, noon + 2 * DAY, list).scope;
    return { counted: titles(counted), dropped: titles(dropped) };
  };

  it('still counts the tasks that missed days have pushed out, and lists them as dropped', () =>
    assert.deepEqual(twoDaysLater(start), { counted: 'a b c d e f', dropped: 'c d e f' }));

  it('keeps the dropped tasks after the learner has caught up', () => {
    const behind = planAroundToday({ progress: start, past: [] }, packs, noon + DAY, list).list;
    const past = [0, 1].map(() => ({ at: noon + DAY, kind: 'technical' }));
    const { plan, scope } = planAroundToday({ progress: start, past }, packs, noon + 2 * DAY, behind);
    assert.deepEqual([plan.daysBehind, titles(scope.counted)], [0, 'a b c d e f']);
  });

  it('is read from a list that version 0.8.0 has stored', () => {
    const stored = { ...list, gapId: 'core/a', baseline: { ...list.baseline, isAfterCheck: false, hasKeptUp: true } };
    const on = (now) => planAroundToday({ progress: start, past: [] }, packs, now, stored);
    assert.deepEqual([on(noon).list, titles(on(noon + 2 * DAY).scope.dropped)], [undefined, 'c d e f']);
  });

  it("accepts a day that 0.8.0 stored with a gap, and leaves the gap to the learner's mistakes", () => {
    const day = JSON.parse(readFileSync(new URL('./released-day.json', import.meta.url), 'utf8'));
    const stored = { ...day, basis: list.basis, day: list.day };
    const { plan, list: anew } = planAroundToday({ progress: start, past: [] }, packs, noon, stored);
    assert.deepEqual([day.gapId, anew, plan.weaknesses], ['lighters/cargo', undefined, []]);
  });

  it('outlasts an update of a pack', () =>
    assert.deepEqual(twoDaysLater(start, [{ ...packs[0], version: '2' }]), twoDaysLater(start)));

  it("starts over after a change of the learner's time", () =>
    assert.deepEqual(twoDaysLater(withDailyMinutes(start, 30, 2)), { counted: 'a', dropped: '' }));
});
