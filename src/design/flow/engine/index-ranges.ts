/** Which entries of an index a condition selects. InnoDB locks these, and serializable PostgreSQL watches them. */
import { comparable } from './column-types.ts';
import type { Evaluator } from './evaluate.ts';
import { within } from './liveness.ts';
import type { Expression, Query, Table } from './program.ts';
import type { Bound, IndexRange, StoredRow } from './slots.ts';
import { compare, type FlowValue } from './values.ts';

export const PRIMARY = -1;

const NO_BOUND: Bound = { values: [], isExclusive: false };

/** The columns of an index. Every secondary index ends with the primary key. */
export const columnsOf = ({ key, indexes }: Table, index: number): readonly number[] =>
  index === PRIMARY ? key : [...indexes[index]!.columns, ...key];

export const entryOf = (table: Table, index: number, row: StoredRow): StoredRow =>
  columnsOf(table, index).map((column) => comparable(table.types[column]!, row[column]!));

export const wholeIndex = (table: Table, index = PRIMARY): IndexRange => ({
  table: table.index,
  index,
  low: NO_BOUND,
  high: NO_BOUND,
});

/** The entries that begin with these values. */
export function pointAt(table: Table, index: number, values: StoredRow): IndexRange {
  const bound = { values, isExclusive: false };
  return { table: table.index, index, low: bound, high: bound };
}

const nullFirst = (one: FlowValue, other: FlowValue): number =>
  one === null || other === null ? Number(other === null) - Number(one === null) : compare(one, other);

/** Compares an entry with a prefix, in as many columns as the prefix has. */
export const compareEntries = (entry: StoredRow, prefix: StoredRow): number =>
  prefix.reduce<number>((order, value, at) => order || nullFirst(entry[at]!, value), 0);

/**
 * Compares an entry with a range. The result is negative for an entry before the range, positive for one after it, and
 * zero for one in it.
 */
export function sideOf({ low, high }: Pick<IndexRange, 'low' | 'high'>, entry: StoredRow): number {
  if (compareEntries(entry, low.values) < Number(low.isExclusive)) return -1;
  return Number(compareEntries(entry, high.values) > -Number(high.isExclusive));
}

type Interval = Pick<IndexRange, 'low' | 'high'>;

const isPoint = ({ low, high }: Interval): boolean =>
  high.values.length > 0 &&
  !low.isExclusive &&
  low.values.length === high.values.length &&
  compareEntries(low.values, high.values) === 0;

/** Whether each range fixes the first so many columns. */
export const fixes = (ranges: readonly Interval[], columns: number): boolean =>
  ranges.every((range) => isPoint(range) && range.low.values.length >= columns);

/** The ranges of an index that the query has to scan, in order. Undefined if its condition doesn't narrow them. */
export function computeIndexRanges(
  evaluator: Evaluator,
  query: Query,
  index: number,
): readonly IndexRange[] | undefined {
  const { table } = query;
  let ranges: readonly IndexRange[] | undefined;
  for (const column of index === PRIMARY ? table.key : table.indexes[index]!.columns) {
    const intervals = computeIntervals(evaluator, query, column, query.where);
    if (!intervals) break;
    const extended = ({ values }: Bound, end: Bound): Bound => ({ ...end, values: [...values, ...end.values] });
    ranges = (ranges ?? [wholeIndex(table, index)]).flatMap((range) =>
      intervals.map(({ low, high }) => ({ ...range, low: extended(range.low, low), high: extended(range.high, high) })),
    );
    // After an inequality, the entries are no longer in the order of the next column.
    if (!intervals.every(isPoint)) break;
  }
  return ranges?.toSorted((one, other) => compareEntries(one.low.values, other.low.values));
}

/** For each comparison, the one with its operands swapped, and the ones that hold where it's false. */
const COMPARISONS: Readonly<Record<string, readonly [mirrored: string, ...opposites: string[]]>> = {
  '=': ['=', '<', '>'],
  is: ['is'],
  '<': ['>', '>='],
  '<=': ['>=', '>'],
  '>': ['<', '<='],
  '>=': ['<=', '<'],
};

const AFTER_NULLS: Bound = { values: [null], isExclusive: true };

function computeIntervals(
  evaluator: Evaluator,
  query: Query,
  column: number,
  test: Expression | undefined,
  isNegated = false,
): readonly Interval[] | undefined {
  if (test?.kind !== 'apply') return undefined;
  if (test.name === 'not') return computeIntervals(evaluator, query, column, test.operands[0], !isNegated);
  if (test.name === 'and' || test.name === 'or') {
    const [one, other] = test.operands.map((operand) => computeIntervals(evaluator, query, column, operand, isNegated));
    if ((test.name === 'or') !== isNegated) return one && other && [...one, ...other];
    return one && other
      ? one.flatMap((first) => other.flatMap((second) => intersection(first, second)))
      : (one ?? other);
  }
  const isOwn = (each: Expression): boolean => each.kind === 'column' && each.scope === query.scope;
  const side = test.operands.findIndex((each) => each.kind === 'column' && isOwn(each) && each.index === column);
  const operand = test.operands[1 - side];
  if (side < 0 || !operand || !COMPARISONS[test.name] || within(operand).some(isOwn)) return undefined;
  const name = side === 0 ? test.name : COMPARISONS[test.name]![0];
  const value = comparable(query.table.types[column]!, evaluator.valueOf(operand));
  if (name === 'is' && isNegated) return value === null ? [{ low: AFTER_NULLS, high: NO_BOUND }] : undefined;
  if (value === null && name !== 'is') return isNegated ? undefined : [];
  return (isNegated ? COMPARISONS[name]!.slice(1) : [name]).map((sign) => {
    const bound = { values: [value], isExclusive: sign === '<' || sign === '>' };
    return { low: sign.startsWith('<') ? AFTER_NULLS : bound, high: sign.startsWith('>') ? NO_BOUND : bound };
  });
}

function intersection(one: Interval, other: Interval): readonly Interval[] {
  const tighter = (first: Bound, second: Bound, sign: number): Bound => {
    if (first.values.length === 0 || second.values.length === 0) return first.values.length > 0 ? first : second;
    return (sign * compareEntries(first.values, second.values) || Number(first.isExclusive)) > 0 ? first : second;
  };
  const [low, high] = [tighter(one.low, other.low, 1), tighter(one.high, other.high, -1)];
  const order = high.values.length > 0 ? compareEntries(low.values, high.values) : -1;
  return order > 0 || (order === 0 && (low.isExclusive || high.isExclusive)) ? [] : [{ low, high }];
}
