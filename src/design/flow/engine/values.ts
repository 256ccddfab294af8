/** Values, how they compare, and exact decimal arithmetic. */
import { compareTimes, containsInstant, isTime, parseTime, UNKNOWN_TIME } from './times.ts';

export type FlowValue = string | number | boolean | null;

/** Thrown where a run leaves what the model covers. The search drops that run, and so can't end in "safe". */
export class NotModeled extends Error {
  readonly remedy: string | undefined;
  /** The statement's line, once it is known. */
  line: number | undefined = undefined;

  constructor(reason: string, remedy?: string) {
    super(reason);
    this.remedy = remedy;
  }
}

/** A value that doesn't fit its type. In a statement, that's an error which the flow can handle. */
export class InvalidValue extends NotModeled {}

/** SQL that only the other server has. This one would reject it, so not even a failure counts. */
export class OtherDialect extends NotModeled {}

const unknownTime = (): NotModeled =>
  new NotModeled(
    'the flow depends on the date or the time of day',
    'Compare now() with a deadline, or give the value in the heading, as in "hit(minute = 1 | 2):".',
  );

/** The value, for use as a key or a name. @throws NotModeled if the search can't tell which others it equals */
export function requireKnown(value: FlowValue): FlowValue {
  if (value === UNKNOWN_TIME) throw unknownTime();
  return value;
}

export const isTrue = (value: FlowValue | undefined): boolean => Boolean(value);

export const isNumeric = (value: FlowValue): boolean =>
  typeof value === 'string' ? /^-?\d+(?:\.\d+)?$/.test(value) : value !== null;

/** A total order, with null last. */
export function compare(one: FlowValue, other: FlowValue): number {
  if (one === other) return 0;
  if (one === null || other === null) return one === null ? 1 : -1;
  const inTime = isTime(one) || isTime(other) ? compareTimes(one, other) : undefined;
  if (inTime !== undefined) return inTime;
  const areTexts = typeof one === 'string' && typeof other === 'string';
  if (!areTexts && isNumeric(one) && isNumeric(other)) return Number(one) - Number(other);
  return String(one) < String(other) ? -1 : Number(String(one) > String(other));
}

function orderInTime(one: FlowValue, other: FlowValue): number {
  const result = compareTimes(one, other);
  if (result === undefined) throw unknownTime();
  return result;
}

/**
 * The search tries two readings of the clock both equal and apart. It doesn't for a time in the first rows, or for an
 * elapsed time and a number, so there it can't rule out that a column rounds them to the same value.
 */
function compareReadings(one: FlowValue, other: FlowValue): number {
  const result = [one, other].some((each) => typeof each === 'string' && /^[a-z]/i.test(each))
    ? compare(requireKnown(one), requireKnown(other))
    : orderInTime(one, other);
  const [left, right] = [one, other].map((each) => parseTime(each)?.seconds ?? Number(each));
  if (result !== 0 && Math.abs(result) < 1 && (Number.isInteger(left) || Number.isInteger(right)))
    throw new NotModeled(
      'the flow relies on the precision of a timestamp',
      'Two writes can get the same timestamp, so compare a version number instead.',
    );
  return result;
}

/**
 * Compares two values, and returns 0 if they are equal.
 * @throws NotModeled if servers may differ on that
 */
export function compareKnown(one: FlowValue, other: FlowValue): number {
  if (typeof one === 'number' && typeof other === 'number') return one - other;
  if (one !== null && other !== null && (isTime(one) || isTime(other))) return compareReadings(one, other);
  if (one !== other && typeof one === 'string' && typeof other === 'string' && one.trimEnd() === other.trimEnd())
    throw new NotModeled(
      `some types take '${one}' and '${other}' for the same text`,
      'Leave out the spaces at the end.',
    );
  return compare(one, other);
}

/** Which of two values comes first. For texts, that's only known where all usual collations agree. */
export function order(one: FlowValue, other: FlowValue): number {
  if (one !== null && other !== null && (isTime(one) || isTime(other))) return orderInTime(one, other);
  const result = compareKnown(one, other);
  if (result === 0 || typeof one !== 'string' || typeof other !== 'string') return result;
  if (containsInstant(one) || containsInstant(other))
    throw new NotModeled('the flow sorts texts that have a time in them', 'Keep the time in a column of its own.');
  let at = 0;
  while (one[at] === other[at]) at++;
  const isPlain = /^[a-z\d]*$/i.test((one[at] ?? '') + (other[at] ?? ''));
  if (isPlain && compare(one.toLowerCase(), other.toLowerCase()) === result) return result;
  throw new NotModeled(
    `the order of '${one}' and '${other}' depends on the collation`,
    'Use numbers, or lowercase letters.',
  );
}

/** The value under MySQL's default collation, which ignores case and accents. */
export function foldCase(value: FlowValue): FlowValue {
  if (typeof value !== 'string') return value;
  if (/^[ -~]*[!-~]$|^$/.test(value)) return value.toLowerCase();
  const plain = value.normalize('NFD').replace(/\p{Mn}/gu, '');
  if (plain !== value) return foldCase(plain);
  throw new NotModeled(`how MySQL compares '${value}' depends on the collation`, 'Use ASCII without trailing spaces.');
}

/** Up to this many digits, a JavaScript number stands for exactly one decimal. */
export const MAX_DIGITS = 15;

const scaleOf = (number: number): number => String(number).split('.')[1]?.length ?? 0;

/** Moves the decimal point to the right, without a rounding error. */
const shifted = (number: number, places: number): number => Number(`${number}e${places}`);

/** The decimal with these digits, of which `scale` follow the point. */
function decimal(digits: number, scale: number): number {
  if (!(Math.abs(digits) < shifted(1, MAX_DIGITS)))
    throw new NotModeled(`a number has more than ${MAX_DIGITS} digits`, 'Use smaller numbers.');
  return (scale === 0 ? digits : shifted(digits, -scale)) + 0;
}

function calculateAtCommonScale(one: number, other: number, calculate: (one: number, other: number) => number): number {
  if (Number.isInteger(one) && Number.isInteger(other) && Math.abs(one) + Math.abs(other) < 1e15)
    return calculate(one, other) + 0;
  const scale = Math.max(scaleOf(one), scaleOf(other));
  return decimal(calculate(shifted(one, scale), shifted(other, scale)), scale);
}

export const add = (one: number, other: number): number =>
  calculateAtCommonScale(one, other, (left, right) => left + right);

export const multiply = (one: number, other: number): number =>
  decimal(shifted(one, scaleOf(one)) * shifted(other, scaleOf(other)), scaleOf(one) + scaleOf(other));

/**
 * Refuses a divisor of zero. On one, PostgreSQL fails, and MySQL gives null or fails, depending on the statement and
 * its settings.
 */
function requireNonzero(number: number): number {
  if (number === 0) throw new NotModeled('a run divides by zero', 'Test the divisor first.');
  return number;
}

export const remainder = (one: number, other: number): number =>
  calculateAtCommonScale(one, requireNonzero(other), (left, right) => left % right);

export const quotient = (one: number, other: number): number => Math.trunc(one / requireNonzero(other)) + 0;

/** MySQL keeps four more digits than the dividend has, and PostgreSQL many more. */
const DIVISION_SCALE = 4;

export function divide(one: number, other: number): number {
  const result = Number((one / requireNonzero(other)).toFixed(DIVISION_SCALE)) + 0;
  if (multiply(result, other) === one) return result;
  throw new NotModeled(`${one} / ${other} has to be rounded`, 'Multiply the other side instead, or use other numbers.');
}

/** Rounds half away from zero, as both servers do. */
export const rounded = (number: number, scale: number): number =>
  scaleOf(number) <= scale ? number : decimal(Math.sign(number) * Math.round(shifted(Math.abs(number), scale)), scale);
