import assert from 'node:assert/strict';
import { buildCalendar, isLong, periodFrom } from '#course/plan/calendar.ts';
import { DAY, noon } from '../practice/topics.ts';

const INTERVIEW = noon + 10 * DAY;

describe("a plan's calendar", () => {
  it('numbers the days from the last setup, and counts the hours from the day on which the date was set', () =>
    assert.deepEqual(
      buildCalendar({ dateSetAt: noon - 5 * DAY, plannedAt: noon - 2 * DAY, minutesPerDay: 120 }, noon, INTERVIEW),
      {
        now: noon,
        morning: noon - DAY / 2,
        plannedAt: noon - 2 * DAY,
        today: 2,
        last: 11,
        minutesPerDay: 120,
        hours: 30,
      },
    ));

  it("begins today with 90 minutes a day if nothing is known, or if the setup's clock was ahead", () => {
    for (const preparation of [{}, { dateSetAt: noon + DAY, plannedAt: noon + DAY }]) {
      const { today, last, hours } = buildCalendar(preparation, noon, INTERVIEW);
      assert.deepEqual([today, last, hours], [0, 9, 15]);
    }
  });

  it('is long above 30 hours', () =>
    assert.deepEqual(
      [30, 30.5].map((hours) => isLong({ hours })),
      [false, true],
    ));
});

describe("a plan's period", () => {
  const from = (first: number, needsRehearsal = true) =>
    periodFrom({ last: 3, minutesPerDay: 100, hours: 31 }, first, { rehearsal: 55, lastDay: 30 }, needsRehearsal);

  it('keeps time for the review from the second day on, for the dress rehearsal, and for the last day', () => {
    const { roomOn, ...days } = from(0);
    assert.deepEqual(
      [[0, 1, 2, 3].map(roomOn), days],
      [[100, 90, 35, 70], { first: 0, last: 3, rehearsalDay: 2, teachesFirst: true }],
    );
  });

  it("moves the dress rehearsal to the last day only if it's still needed then", () =>
    assert.deepEqual(
      [from(2), from(3), from(3, false)].map(({ rehearsalDay, roomOn }) => [rehearsalDay, roomOn(3)]),
      [
        [2, 70],
        [3, 15],
        [2, 70],
      ],
    ));
});
