/** Values, and the operators and functions on them. As in SQL, most give null for null. */

export type Value = string | number | boolean | null;

/** Thrown where a run leaves what the model covers. The verdict is then "undecided". */
export class NotModeled extends Error {}

export const isTrue = (value: Value | undefined): boolean => Boolean(value);

const isNumeric = (value: Value): boolean => value !== '' && !Number.isNaN(Number(value));

export function compare(one: Value, other: Value): number {
  if (one === other) return 0;
  if (one === null || other === null) return one === null ? 1 : -1;
  const areTexts = typeof one === 'string' && typeof other === 'string';
  if (!areTexts && isNumeric(one) && isNumeric(other)) return Number(one) - Number(other);
  return String(one) < String(other) ? -1 : Number(String(one) > String(other));
}

type Operator = (first: Value, second: Value, third: Value) => Value;

function comparison(holds: (order: number) => boolean): Operator {
  return (one, other) => (one === null || other === null ? null : holds(compare(one, other)));
}

function arithmetic(calculate: (one: number, other: number) => number): Operator {
  return (one, other) => {
    if (one === null || other === null) return null;
    const result = calculate(Number(one), Number(other));
    if (!Number.isFinite(result)) throw new NotModeled(`a run calculates with "${one}" and "${other}"`);
    return result;
  };
}

/** The items of an array value. An array is a sorted list in a text, so that equal arrays are equal values. */
export const itemsOf = (array: Value | undefined): string[] => (array ? String(array).split(',') : []);

export const arrayOf = (items: readonly Value[]): string => items.map(String).toSorted().join(',');

const isFalse = (value: Value): boolean => value !== null && !value;

export const FUNCTIONS = {
  '=': comparison((order) => order === 0),
  '!=': comparison((order) => order !== 0),
  '<': comparison((order) => order < 0),
  '<=': comparison((order) => order <= 0),
  '>': comparison((order) => order > 0),
  '>=': comparison((order) => order >= 0),
  is: (one, other) => compare(one, other) === 0,
  '+': arithmetic((one, other) => one + other),
  '-': arithmetic((one, other) => one - other),
  '*': arithmetic((one, other) => one * other),
  '/': arithmetic((one, other) => one / other),
  '%': arithmetic((one, other) => one % other),
  and: (one, other) => !isFalse(one) && !isFalse(other) && (one === null || other === null ? null : true),
  or: (one, other) => isTrue(one) || isTrue(other) || (one === null || other === null ? null : false),
  not: (value) => (value === null ? null : !value),
  if: (condition, one, other) => (condition ? one : other),
  coalesce: (one, other) => one ?? other,
  concat: (one, other) => `${one ?? ''}${other ?? ''}`,
  abs: (value) => (value === null ? null : Math.abs(Number(value))),
  greatest: (one, other) => (one === null || (other !== null && compare(one, other) < 0) ? other : one),
  least: (one, other) => (compare(one, other) > 0 ? other : one),
  cardinality: (array) => itemsOf(array).length,
  contains: (array, item) => array === item || itemsOf(array).includes(String(item)),
  array_cat: (one, other) => (one ? arrayOf([...itemsOf(one), ...itemsOf(other)]) : (other ?? '')),
  array_remove: (array, item) => arrayOf(itemsOf(array).filter((each) => each !== item)),
} as const satisfies Record<string, Operator>;

export type FunctionName = keyof typeof FUNCTIONS;
