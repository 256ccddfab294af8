/**
 * Values that come from the clock. A run starts at an unknown time t, so an instant is a distance from it, written
 * `<t+600s>`, and a duration is `<600s>`. They are texts, so that a key made from one differs whenever the time does.
 */

export interface Time {
  readonly isInstant: boolean;
  readonly seconds: number;
}

/** A value that depends on t itself, such as today's date. It can be stored, but not compared. */
export const UNKNOWN_TIME = '<time>';

const TIME = /^<(t?)([+-]?[\d.]+)s>$/;

const spelled = (seconds: number): string => `${Number(seconds.toFixed(6))}s`;

export const instant = (seconds: number): string => `<t${seconds < 0 ? '' : '+'}${spelled(seconds)}>`;

export const duration = (seconds: number): string => `<${spelled(seconds)}>`;

export function parseTime(value: unknown): Time | undefined {
  const match = typeof value === 'string' && value[0] === '<' && TIME.exec(value);
  return match ? { isInstant: match[1] === 't', seconds: Number(match[2]) } : undefined;
}

export const isTime = (value: unknown): boolean => value === UNKNOWN_TIME || parseTime(value) !== undefined;

export const containsInstant = (text: string): boolean => /<t[+-][\d.]+s>/i.test(text);

/** A plain number beside a time is a duration. */
const operandOf = (value: unknown): Time | undefined =>
  typeof value === 'number' ? { isInstant: false, seconds: value } : parseTime(value);

/** @param sign 1 to add, -1 to subtract */
export function addTimes(one: unknown, other: unknown, sign: number): string {
  const [left, right] = [operandOf(one), operandOf(other)];
  if (!left || !right) return UNKNOWN_TIME;
  const make = [duration, instant][Number(left.isInstant) + sign * Number(right.isInstant)];
  return make?.(left.seconds + sign * right.seconds) ?? UNKNOWN_TIME;
}

export function multiplyTimes(one: unknown, other: unknown): string {
  const [left, right] = [operandOf(one), operandOf(other)];
  return !left || !right || left.isInstant || right.isInstant ? UNKNOWN_TIME : duration(left.seconds * right.seconds);
}

export const divideTime = (one: unknown, other: unknown): string =>
  typeof other === 'number' && other !== 0 ? multiplyTimes(one, 1 / other) : UNKNOWN_TIME;

/** Whatever t is, it lies between these years, and after this many seconds since 1970. */
const PRESENT = { firstYear: 2026, lastYear: 2089, epoch: 1e9 };

/** The order of two values, of which at least one is a time. Undefined if it depends on t. */
export function compareTimes(one: unknown, other: unknown): number | undefined {
  const [left, right] = [operandOf(one), operandOf(other)];
  if (left && left.isInstant === right?.isInstant) return left.seconds - right.seconds;
  if (!left?.isInstant && !right?.isInstant) return undefined;
  const [literal, sign] = left?.isInstant ? [other, 1] : [one, -1];
  const year = Number(/^(\d{4})-\d\d-\d\d/.exec(String(literal))?.[1]);
  if (year < PRESENT.firstYear || (typeof literal === 'number' && literal < PRESENT.epoch)) return sign;
  return year > PRESENT.lastYear ? -sign : undefined;
}
