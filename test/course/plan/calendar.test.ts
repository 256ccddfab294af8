import assert from 'node:assert/strict';
import { Calendar } from '../../../src/course/plan/calendar.ts';
import { DAY, noon, topic } from '../practice/topics.ts';

const [a, b] = [topic('a', 0), topic('b', 0)];
const task = (kind: string, id: string, minutes: number, more = {}) => ({ kind, id, minutes, ...more });
const lesson = (of, minutes) => task('learn', of.topicId, minutes, { topic: of });
const mock = (id: string, more = {}) => task('mock', id, 10, { round: 'design', needs: [], ...more });

/** Each day has 67 minutes, of which the review takes 8. The first day has no review. */
const calendarOf = ({ done = [], ...more } = {}) =>
  new Calendar(
    { count: 5, first: 0, spacing: 0, elapsed: 0, minutesPerDay: 80, daysBehind: 0, hasDrills: false, ...more },
    done,
    noon,
  );

/** The IDs on each day, after adding these units. */
function fill(units, { count = 5, spread = [], ...more } = {}) {
  const calendar = calendarOf({ count, ...more });
  for (const unit of units) calendar.add([unit].flat());
  calendar.spread(spread);
  return Array.from({ length: count }, (_, day) =>
    calendar
      .on(day)
      .map(({ id }) => id)
      .join(' '),
  ).join('|');
}

describe('the calendar before an interview', () => {
  it('lets a short task fill the room that a more important one left', () =>
    assert.equal(fill([lesson(a, 40), task('project', 'p', 40), task('say', 's', 20, { topic: b })]), 'a s|p|||'));

  it("fills five sixths of the learner's time, but all of it on the last day and while they catch up", () => {
    const fullDays = (daysBehind) =>
      [0, 6, 7, 19].filter((day) => calendarOf({ count: 20, daysBehind }).isLongEnough(day, [lesson(a, 80)]));
    assert.deepEqual([fullDays(0), fullDays(1)], [[19], [0, 6, 19]]);
    assert.deepEqual(
      [67, 68].map((minutes) => calendarOf().isLongEnough(0, [lesson(a, minutes)])),
      [true, false],
    );
  });

  it("keeps room for the review and the drill, but gives the drill's to the candidate's own work", () => {
    const second = (kind, minutes) =>
      fill([lesson(a, 40), task(kind, 'x', minutes, { topic: b })], { count: 3, elapsed: 1, hasDrills: true });
    assert.deepEqual(
      [second('say', 12), second('say', 13), second('stories', 19), second('stories', 20)],
      ['a x||', 'a|x|', 'a x||', 'a|x|'],
    );
  });

  it('has at most two visits a day, besides the experiments of its lessons', () => {
    const visits = [...'xyz'].map((id) => task('break', id, 4, { topic: topic(id, 0) }));
    const read = { ...lesson(a, 5), id: 'core/a/lesson/lesson' };
    assert.equal(fill([read, task('break', 'own', 4, { topic: a }), ...visits]), 'core/a/lesson/lesson own x y|z|||');
  });

  it('counts a scene without its lesson as a visit', () =>
    assert.equal(fill([...'xyz'].map((id) => task('watch', id, 3, { topic: topic(id, 0) }))), 'x y|z|||'));

  it("lets a gap's questions share the day of a long task", () =>
    assert.equal(fill([task('revisit', 'r', 5, { topic: a }), task('project', 'p', 90)]), 'r p||||'));

  it('spreads mocks evenly between the last one and the dress rehearsal, but not before there is one', () => {
    const spread = [mock('y'), mock('z')];
    assert.equal(fill([], { count: 10, spread, done: [mock('x', { doneAt: noon - DAY })] }), '||y|||z||||');
    assert.equal(fill([], { spread }), '||||');
  });

  it('keeps lessons in order, and a question after its lesson', () =>
    assert.equal(
      fill([task('project', 'p', 40), lesson(a, 30), lesson(b, 5), task('say', 's', 5, { topic: a })]),
      'p|a b s|||',
    ));

  it('gives a task that is longer than a day a day of its own', () =>
    assert.equal(fill([lesson(a, 5), lesson(b, 90), task('project', 'p', 65)]), 'a|b|p||'));

  it('takes no task of a unit that does not fit whole, and no lesson on the last day', () =>
    assert.equal(fill([[lesson(a, 40), lesson(b, 40)], task('project', 'p', 40)], { count: 2 }), 'p|'));

  it('spaces two rounds of a kind, by at least two days', () => {
    assert.equal(fill([mock('x'), mock('y')], { spacing: 3 }), 'x|||y|');
    assert.equal(fill([mock('x'), mock('y')], { spacing: 9 }), 'x||y||');
    assert.equal(fill([mock('y')], { done: [mock('x', { doneAt: noon - DAY })] }), '|y|||');
  });

  it('keeps a day free between the last mock and the dress rehearsal', () => {
    const calendar = calendarOf();
    calendar.put(3, [mock('rehearsal', { isRehearsal: true })]);
    calendar.add([mock('x')]);
    calendar.add([mock('y')]);
    assert.deepEqual([calendar.has(mock('x')), calendar.has(mock('y'))], [true, false]);
  });

  it('does not space mocks of different rounds', () =>
    assert.equal(fill([mock('x'), mock('y', { round: 'technical' })]), 'x|y|||'));

  it('rehearses the project on the day before the interview', () =>
    assert.equal(fill([task('project-rehearsal', 'r', 10)]), '||||r'));

  it('leaves out a lesson that could only come after its visit, but not one after its mock', () => {
    assert.equal(fill([task('break', 'v', 4, { topic: a }), lesson(a, 5)]), 'v||||');
    assert.equal(fill([mock('m', { needs: [a] }), lesson(a, 5)]), 'm a||||');
  });

  it("lets a lesson follow the practice on today's fixed list", () => {
    const calendar = calendarOf({ first: 1 });
    calendar.put(0, [task('break', 'v', 4, { topic: a })]);
    calendar.add([lesson(a, 5)]);
    assert.deepEqual(calendar.on(1), [lesson(a, 5)]);
  });

  it('has no coding round on the last day, when a gap that it shows could no longer be closed', () => {
    const units = [lesson(a, 60), task('coding', 'c', 30, { items: [{ packId: 'core', topicId: 'a' }] })];
    assert.deepEqual([fill(units, { count: 2 }), fill(units, { count: 3 })], ['a|', 'a|c|']);
  });

  it('leaves out a lesson that could only come after its coding round', () => {
    const round = task('coding', 'c', 65, { items: [{ packId: 'core', topicId: 'a' }] });
    assert.equal(fill([round, lesson(a, 5), lesson(b, 5)]), 'c|b|||');
  });
});
