import assert from 'node:assert/strict';
import { fillDays } from '../../../src/course/plan/calendar.ts';

describe('the days before a distant interview', () => {
  const calendar = { days: 20_000, minutesPerDay: 60, overrun: 0, reservedMinutes: () => 0, closing: [] };
  const dayLongTasks = (length) => Array.from({ length }, (_, id) => ({ id, kind: 'coding', minutes: 60 }));

  it('end after a year', () => assert.equal(fillDays(dayLongTasks(3), calendar).length, 366));

  it('go on for as long as tasks are waiting', () => {
    const tasks = dayLongTasks(400);
    assert.deepEqual(
      fillDays(tasks, calendar),
      tasks.map((task) => [task]),
    );
  });
});
