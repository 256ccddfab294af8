import assert from 'node:assert/strict';
import { countWeeks, divideIntoDays, divideIntoWeeks } from '#course/plan/weeks.ts';

const tasksOf = (count: number, minutes: number, name = 'task') =>
  Array.from({ length: count }, (_, index) => ({ id: `${name} ${index}`, minutes }));
const weeksOf = (modules: object, availableMinutes = 600) =>
  divideIntoWeeks(new Map(Object.entries(modules)), ({ id }) => id.startsWith('spare'), availableMinutes);

describe('the days of a course', () => {
  it('take a task if half of it fits beside the review', () =>
    assert.deepEqual(
      [8, 9].map((minutes) => divideIntoDays([{ minutes: 50 }, { minutes }], 60).map(({ length }) => length)),
      [[2], [1, 1]],
    ));

  it('make at least one week', () => assert.deepEqual([0, 7, 8, 15].map(countWeeks), [1, 1, 2, 3]));
});

describe('the weeks of a course', () => {
  it('share modules that fit into seven days of an hour, and a module without tasks joins any week', () => {
    const modules = { a: tasksOf(3, 50), b: tasksOf(4, 50), c: tasksOf(1, 50), d: tasksOf(9, 50), e: [] };
    assert.deepEqual(
      weeksOf(modules).map((week) => week.modules.map(String).join('')),
      ['ab', 'c', 'de'],
    );
  });

  it("have the fewest minutes a day that finish a module, in steps of five, within the learner's time and 150", () => {
    const paceOf = (count: number, availableMinutes?: number) => {
      const [{ minutesPerDay, length }] = weeksOf({ a: tasksOf(count, 40) }, availableMinutes);
      return [minutesPerDay, length];
    };
    assert.deepEqual(
      [paceOf(7), paceOf(8), paceOf(21), paceOf(22)],
      [
        [60, 1],
        [70, 1],
        [115, 1],
        [150, 2],
      ],
    );
    assert.deepEqual(
      [paceOf(7, 30), paceOf(8, 65), paceOf(21, 110)],
      [
        [30, 1],
        [65, 2],
        [110, 2],
      ],
    );
  });

  it('leave out the last dispensable tasks, as far as even the longest days are too short', () => {
    const leftOut = (count: number) =>
      weeksOf({ a: [...tasksOf(3, 130, 'spare'), ...tasksOf(count, 130)] }, 60)[0].leftOut;
    assert.deepEqual([4, 6, 9].map(leftOut), [[], ['spare 1', 'spare 2'], ['spare 0', 'spare 1', 'spare 2']]);
  });
});
