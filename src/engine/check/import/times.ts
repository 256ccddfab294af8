import type { PlainValue } from './events.ts';

const TIMESTAMP = /^(\d{4})-(\d\d)-(\d\d)[T ](\d\d):(\d\d):(\d\d)(?:[.,](\d+))? ?(?:Z|UTC|([+-])(\d\d):?(\d\d)?)?$/i;

/**
 * Reads a time: a number, or an ISO 8601 timestamp as milliseconds. Integers too large for a number arrive as digits.
 * Rounding is fine for times: it can only make operations overlap.
 */
export function parseTime(value: PlainValue | undefined): number | undefined {
  const time = typeof value === 'string' && value.trim() !== '' ? (parseTimestamp(value) ?? Number(value)) : value;
  return typeof time === 'number' && Number.isFinite(time) ? time : undefined;
}

function parseTimestamp(text: string): number | undefined {
  const match = TIMESTAMP.exec(text);
  if (!match) return undefined;
  const part = (group: number) => Number(match[group] ?? 0);
  const offset = (match[8] === '-' ? -1 : 1) * (60 * part(9) + part(10));
  const minutes = 60 * (24 * daysOf(part(1), part(2), part(3)) + part(4)) + part(5) - offset;
  const whole = 1000 * (60 * minutes + part(6));
  return whole + 1000 * Number(`0.${match[7] ?? 0}`);
}

const DAYS_BEFORE_2000 = 730_426;

/** Days since January 1, 2000. Years begin in March here, so a leap day is the last of its year. */
function daysOf(year: number, month: number, day: number): number {
  const years = month > 2 ? year : year - 1;
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return 365 * years + leapDays + Math.floor((153 * ((month + 9) % 12) + 2) / 5) + day - DAYS_BEFORE_2000;
}
