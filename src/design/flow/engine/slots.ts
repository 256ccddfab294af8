/** Numbers keys, rows and values as a search meets them, so that a state is a short list of integers. */
import { compare, requireKnown, type FlowValue } from './values.ts';

export type StoredRow = readonly FlowValue[];

/** The number of the row in a slot that has none. */
export const ABSENT = 0;

/** One end of a range: values for the first columns of an index. Without values, the range has no end there. */
export interface Bound {
  readonly values: StoredRow;
  readonly isExclusive: boolean;
}

/** Consecutive entries of an index, whether or not rows are there. */
export interface IndexRange {
  readonly table: number;
  /** An index into the table's `indexes`, or -1 for its primary key. */
  readonly index: number;
  readonly low: Bound;
  readonly high: Bound;
}

interface Trie {
  number?: number;
  readonly next: Map<FlowValue, Trie>;
}

function nodeAt(root: Trie, path: StoredRow): Trie {
  let node = root;
  for (const value of path) {
    let child = node.next.get(value);
    if (!child) node.next.set(value, (child = { next: new Map() }));
    node = child;
  }
  return node;
}

/** The key 1 and the key '1' are the same. */
const spellingOf = (value: FlowValue): FlowValue => (value === null ? null : String(requireKnown(value)));

/**
 * Assigns numbers to slots, rows and values. A slot is the place of one key in one table, whether or not a row is
 * there.
 */
export class Slots {
  private readonly places: { readonly table: number; readonly key: StoredRow }[] = [];
  private readonly keys: Trie[] = [];
  private readonly sorted: (readonly number[])[] = [];
  private readonly rows: (StoredRow | undefined)[] = [undefined];
  private readonly rowNumbers: Trie = { next: new Map() };
  private readonly valueNumbers = new Map<FlowValue, number>();
  private readonly ranges: IndexRange[] = [];
  private readonly rangeNumbers = new Map<string, number>();

  at(table: number, key: StoredRow): number {
    const node = nodeAt((this.keys[table] ??= { next: new Map() }), key.map(spellingOf));
    if (node.number === undefined) {
      node.number = this.places.push({ table, key }) - 1;
      this.sorted[table] = [...this.of(table), node.number].toSorted((one, other) => this.compare(one, other));
    }
    return node.number;
  }

  /** A table's slots, in the order of their keys. */
  of(table: number): readonly number[] {
    return this.sorted[table] ?? [];
  }

  keyOf(slot: number): StoredRow {
    return this.places[slot]!.key;
  }

  tableOf(slot: number): number {
    return this.places[slot]!.table;
  }

  compare(one: number, other: number): number {
    const { key } = this.places[other]!;
    return this.places[one]!.key.reduce<number>((order, value, at) => order || compare(value, key[at]!), 0);
  }

  row(number: number | undefined): StoredRow | undefined {
    return this.rows[number ?? ABSENT];
  }

  numberOfRow(row: StoredRow | undefined): number {
    return row ? (nodeAt(this.rowNumbers, row).number ??= this.rows.push(row) - 1) : ABSENT;
  }

  range(number: number): IndexRange {
    return this.ranges[number]!;
  }

  numberOfRange(range: IndexRange): number {
    const name = JSON.stringify([range.table, range.index, range.low, range.high]);
    if (!this.rangeNumbers.has(name)) this.rangeNumbers.set(name, this.ranges.push(range) - 1);
    return this.rangeNumbers.get(name)!;
  }

  /** The inverse of `numberOfValue`, for showing a state. */
  value(number: number): FlowValue {
    return [...this.valueNumbers.keys()][number]!;
  }

  numberOfValue(value: FlowValue): number {
    let number = this.valueNumbers.get(value);
    if (number === undefined) this.valueNumbers.set(value, (number = this.valueNumbers.size));
    return number;
  }
}
