/** The types of columns, and what each makes of a value that is stored in it. */
import { isTime, UNKNOWN_TIME } from './times.ts';
import { foldCase, InvalidValue, isNumeric, NotModeled, rounded, type FlowValue } from './values.ts';

export interface ColumnType {
  /** An `opaque` value, such as a UUID or an enum's label, is only tested for equality. */
  readonly kind: 'untyped' | 'integer' | 'decimal' | 'float' | 'boolean' | 'text' | 'time' | 'opaque';
  /** Exclusive bounds of a number. */
  readonly above?: number;
  readonly below?: number;
  /** The digits after the point. */
  readonly scale?: number;
  readonly length?: number;
  readonly labels?: readonly string[];
  /** Whether the column's texts compare without case and accents. */
  readonly isCaseless?: boolean;
  /** Whether a text is filled up with spaces when it's read, as PostgreSQL's char is. */
  readonly isPadded?: boolean;
  readonly isUuid?: boolean;
  /** Whether a float has only 32 bits. */
  readonly isSingle?: boolean;
  /** The type's name, if its values can be stored, but the model doesn't know how they compare. */
  readonly uncompared?: string;
}

export const UNTYPED: ColumnType = { kind: 'untyped' };

/** The value by which an index finds and orders a row. */
export const comparable = ({ isCaseless }: ColumnType, value: FlowValue): FlowValue =>
  isCaseless ? foldCase(value) : value;

const BOOLEANS = new Map<FlowValue, boolean>(
  Object.entries({ t: true, true: true, 1: true, f: false, false: false, 0: false }),
);
const ISO_TIME = /^(\d{4}-\d\d-\d\d)(?:[ T](\d\d:\d\d)(:\d\d)?(?:\.(\d*?)0*)?(?:Z| ?UTC|\+00(?::00)?)?)?$/;

/**
 * The value as a column of this type holds it.
 * @throws InvalidValue if the server would reject it
 */
export function coerceToColumn(type: ColumnType, value: FlowValue): FlowValue {
  if (value === null) return value;
  if (isTime(value)) return type.kind === 'time' && type.length !== undefined ? UNKNOWN_TIME : value;
  switch (type.kind) {
    case 'untyped':
      return value;
    case 'integer':
    case 'decimal':
    case 'float':
      // A client's name or a generated ID stands for some number of its own.
      return isNumeric(value) ? storedNumber(type, Number(value)) : value;
    case 'boolean':
      return BOOLEANS.get(String(value).toLowerCase()) ?? invalid(value);
    case 'text':
      return storedText(type, value);
    case 'time':
      return storedTime(type, value);
    case 'opaque':
      if (!type.labels) return type.isUuid ? storedUuid(value) : value;
      return type.labels.find((label) => comparable(type, label) === comparable(type, value)) ?? invalid(value);
  }
}

function invalid(value: FlowValue): never {
  throw new InvalidValue(`${value} doesn't fit its type`);
}

/** A UUID has several spellings. Any other value stands for a UUID of its own. */
function storedUuid(value: NonNullable<FlowValue>): FlowValue {
  const digits = String(value).replace(/[{}-]/g, '').toLowerCase();
  return /^[\da-f]{32}$/.test(digits) ? digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-') : value;
}

function storedNumber(
  { kind, isSingle, scale, above = -Infinity, below = Infinity }: ColumnType,
  number: number,
): number {
  if (kind === 'float' && !Number.isInteger(number))
    throw new NotModeled(`${number} is stored as a binary float`, 'Use whole numbers, such as cents.');
  if (isSingle && Math.fround(number) !== number)
    throw new NotModeled(`${number} is rounded to fit a 32-bit float`, 'Use "bigint" or "numeric".');
  const result = scale === undefined ? number : rounded(number, scale);
  const isNegativeUnsigned = above === -1 && number < 0;
  return result > above && result < below && !isNegativeUnsigned ? result : invalid(number);
}

function storedText({ length = Infinity }: ColumnType, value: NonNullable<FlowValue>): string {
  if (typeof value !== 'string' && !Number.isInteger(value))
    throw new NotModeled(`each server spells ${value} differently as a text`, 'Write the text itself.');
  const text = String(value);
  if (length < Infinity && text.endsWith(' '))
    throw new NotModeled(`some types drop the spaces at the end of '${text}'`, 'Write it without them.');
  return Array.from(text).length > length ? invalid(value) : text;
}

/** A number serves as a point in time, such as the third night. A date has the `length` 10. */
function storedTime({ length, scale = Infinity }: ColumnType, value: NonNullable<FlowValue>): FlowValue {
  if (typeof value === 'number') return value;
  const [, day, minute = '00:00', second = ':00', fraction = ''] = ISO_TIME.exec(String(value)) ?? [];
  if (fraction.length > scale)
    throw new NotModeled(`'${value}' is rounded to fit its column`, 'Write the rounded time.');
  if (day) return `${day} ${minute}${second}${fraction && `.${fraction}`}`.slice(0, length).replace(/ 00:00:00$/, '');
  if (/^\d\d:\d\d(?::\d\d)?$/.test(String(value))) return `${value}:00`.slice(0, 8);
  throw new NotModeled(`'${value}' is read as a time`, "Write it like '2026-01-31 09:30:00'.");
}
