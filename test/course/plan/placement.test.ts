import assert from 'node:assert/strict';
import { Calendar } from '../../../src/course/plan/calendar.ts';
import { fillCalendar } from '../../../src/course/plan/placement.ts';
import { idOf, lessonKey } from '../../../src/course/progress/progress.ts';
import { noon, topic } from '../practice/topics.ts';

const task = (kind, name, minutes, more = {}) => ({ kind, id: name, name, minutes, ...more });
const lesson = (name, minutes = 50) => {
  const taught = topic(name, 0);
  return task('learn', name, minutes, { id: idOf(lessonKey(taught)), topic: taught });
};
const experiment = (of, minutes = 5) => task('break', `try-${of.name}`, minutes, { topic: of.topic });
const mock = (name, more = {}) => task('mock', name, 50, { round: 'design', needs: [], ...more });
const [a, b, c] = [lesson('a'), lesson('b'), lesson('c')];

/**
 * The names on each day before the last, which is taken. Each day has room for one task of 50 minutes, and a short one.
 * Each task is a unit of its own.
 */
function fill(days, { remedial = [], methodLessons = [], basics = [], further = [] }) {
  const period = { count: days + 1, first: 0, spacing: 0, elapsed: 1, minutesPerDay: 80, daysBehind: 0 };
  const fixed = new Calendar({ ...period, hasDrills: false }, [], noon);
  fixed.put(days, [task('page', 'page', 80)]);
  const units = (tasks) => tasks.map((each) => [each]);
  const all = [...remedial, ...basics, ...further];
  const study = (taught) => all.filter((each) => each.kind === 'learn' && each.topic === taught);
  const priorities = { methodLessons: units(methodLessons), basics: units(basics), further: units(further) };
  const calendar = fillCalendar(fixed, units(remedial), priorities, { study }, noon);
  const namesOn = (day) => calendar.on(day).map(({ name }) => name);
  return Array.from({ length: days }, (_, day) => namesOn(day).join(' ')).join('|');
}

describe('the order in which tasks get their days', () => {
  it('moves a lesson up to its experiment, but only if the plan has time for it', () => {
    const ranking = { basics: [experiment(a), mock('m')], further: [a] };
    assert.deepEqual([fill(2, ranking), fill(1, ranking)], ['a try-a|m', 'try-a m']);
  });

  it('moves a lesson up to the mock that needs it', () =>
    assert.equal(fill(3, { basics: [mock('m', { needs: [b.topic] })], further: [a, b] }), 'b|m|a'));

  it('does not move a lesson up if that displaces a round', () => {
    // The minutes of three days would suffice, but two mocks have to be two days apart.
    const ranking = { basics: [experiment(a), mock('m'), mock('n')], further: [a] };
    assert.equal(fill(3, ranking), 'try-a m||n');
  });

  it('does not move a lesson up if that displaces a story', () => {
    // The minutes of two days would suffice, but a day has at most one task that writes stories.
    const [short, ...stories] = [lesson('a', 40), task('stories', 's', 35), task('stories', 't', 35)];
    assert.equal(fill(2, { basics: [experiment(short), ...stories], further: [short] }), 'try-a s|t');
  });

  it('has the Quick Check first, or not at all', () => {
    const check = task('check', 'check', 15);
    assert.deepEqual([fill(2, { basics: [a, check] }), fill(1, { basics: [a, check] })], ['check|a', 'a']);
  });

  describe('with remedial lessons', () => {
    const stories = task('stories', 'stories', 50);

    it('puts them first if the protected tasks still fit', () =>
      assert.equal(fill(2, { remedial: [a], basics: [stories, b] }), 'a|stories'));

    it('drops other lessons before a story', () =>
      assert.equal(fill(2, { remedial: [a], basics: [b, stories] }), 'a|stories'));

    it('drops those on the smallest weaknesses before a story, and finally all', () => {
      const ranking = { remedial: [a, b], basics: [stories] };
      assert.deepEqual([fill(2, ranking), fill(1, ranking)], ['a|stories', 'stories']);
    });

    it('protects a method lesson, but no other', () =>
      assert.deepEqual(
        [[c], []].map((methodLessons) => fill(1, { remedial: [a], methodLessons, basics: [c] })),
        ['c', 'a'],
      ));

    it('does not protect a task that a learner without mistakes would not get either', () =>
      assert.equal(fill(1, { remedial: [a], basics: [b, stories] }), 'a'));
  });
});
