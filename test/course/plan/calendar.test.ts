import assert from 'node:assert/strict';
import { Calendar } from '../../../src/course/plan/calendar.ts';
import { DAY, noon, topic } from '../practice/topics.ts';

const [a, b] = [topic('a', 0), topic('b', 0)];
const task = (kind: string, id: string, minutes: number, more = {}) => ({ kind, id, minutes, ...more });
const lesson = (of, minutes) => task('learn', of.topicId, minutes, { topic: of });
const mock = (id: string, more = {}) => task('mock', id, 10, { round: 'design', ...more });

/** The IDs on each day, after adding these units to days of 60 minutes. */
function fill(units, { count = 5, spacing = 0, done = [] } = {}) {
  const calendar = new Calendar({ count, first: 0, spacing, roomOn: () => 60 }, done, noon);
  for (const unit of units) calendar.add([unit].flat());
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

  it('keeps lessons in order, and a question after its lesson', () =>
    assert.equal(
      fill([task('project', 'p', 40), lesson(a, 30), lesson(b, 5), task('say', 's', 5, { topic: a })]),
      'p|a b s|||',
    ));

  it('gives a task that is longer than a day a day of its own', () =>
    assert.equal(fill([lesson(a, 5), lesson(b, 90), task('project', 'p', 60)]), 'a|b|p||'));

  it('takes no task of a unit that does not fit whole, and no lesson on the last day', () =>
    assert.equal(fill([[lesson(a, 40), lesson(b, 40)], task('project', 'p', 40)], { count: 2 }), 'p|'));

  it('spaces two rounds of a kind, by at least two days', () => {
    assert.equal(fill([mock('x'), mock('y')], { spacing: 3 }), 'x|||y|');
    assert.equal(fill([mock('x'), mock('y')], { spacing: 9 }), 'x||y||');
    assert.equal(fill([mock('y')], { done: [mock('x', { doneAt: noon - DAY })] }), '|y|||');
  });

  it('keeps a day free between the last mock and the dress rehearsal', () => {
    const calendar = new Calendar({ count: 5, first: 0, spacing: 0, roomOn: () => 60 }, [], noon);
    calendar.put(3, [mock('rehearsal', { isRehearsal: true })]);
    calendar.add([mock('x')]);
    calendar.add([mock('y')]);
    assert.deepEqual([calendar.has(mock('x')), calendar.has(mock('y'))], [true, false]);
  });

  it('does not space mocks of different rounds', () =>
    assert.equal(fill([mock('x'), mock('y', { round: 'technical' })]), 'x|y|||'));

  it('rehearses the project on the day before the interview', () =>
    assert.equal(fill([task('project-rehearsal', 'r', 10)]), '||||r'));

  it('leaves out a lesson that could only come after its coding round', () => {
    const round = task('coding', 'c', 60, { items: [{ packId: 'core', topicId: 'a' }] });
    assert.equal(fill([round, lesson(a, 5), lesson(b, 5)]), 'c|b|||');
  });
});
