/**
 * Finds reads that aren't linearizable, each with the few operations that prove it. A value that is written once must
 * be in its register from the moment the first operation on it ends until the last one begins. If two values must be
 * there at the same time, one was read too late (Gibbons and Korach, "Testing shared memories", SIAM Journal on
 * Computing 1997).
 *
 * Say the write of 1 ends at 10 ms, the write of 2 runs from 20 to 30 ms, and a read that begins at 40 ms returns 1.
 * Then 1 would have been there all the time from 10 to 40 ms, which leaves no room for 2.
 */
import { orderEvents, type History } from '../history.ts';
import type { RegisterHistory, RegisterValue } from './register-history.ts';

export interface StaleRead {
  /** The read's index in the history. The other fields refer to operations by index, too. */
  readonly read: number;
  /**
   * An operation on a newer value that had ended before the read began; undefined if the value read was never written.
   */
  readonly missed: number | undefined;
  /**
   * The read, the missed operation, and the operations that prove which value is newer, in the order of the history.
   */
  readonly operations: readonly number[];
}

/** A value and the completed operations on it. */
interface Version {
  readonly value: RegisterValue;
  readonly write: number | undefined;
  /** The operation that ended first, and when. The initial value was there before everything began. */
  readonly first: number | undefined;
  readonly settled: number;
  /** The operation that began last, and when. */
  readonly last: number | undefined;
  readonly wanted: number;
}

/**
 * Finds the reads that returned an overwritten value.
 * @param ids the operations on one register
 * @returns the stale reads in order of their returns, each judged as if the earlier ones had never happened; undefined
 * if a value was written more than once, because then a value doesn't identify its write
 */
export function findStaleReads(history: RegisterHistory, ids: readonly number[]): readonly StaleRead[] | undefined {
  const [begins, ends] = timesOf(history);
  const versions = new Map<RegisterValue, Version>([
    [null, { value: null, write: undefined, first: undefined, settled: -1, last: undefined, wanted: -1 }],
  ]);
  for (const write of ids) {
    const { input } = history[write]!;
    if (input.op === 'read') continue;
    if (versions.has(input.value)) return undefined;
    versions.set(input.value, {
      value: input.value,
      write,
      first: undefined,
      settled: Infinity,
      last: write,
      wanted: begins[write]!,
    });
  }
  const stale: StaleRead[] = [];
  for (const id of ids.filter((each) => ends[each] !== Infinity).sort((one, other) => ends[one]! - ends[other]!)) {
    const { input, output = null } = history[id]!;
    const known = versions.get(input.op === 'write' ? input.value : output);
    if (!known || known.wanted > ends[id]!) {
      stale.push({ read: id, missed: undefined, operations: [id] });
      continue;
    }
    const version = {
      ...known,
      ...(ends[id]! < known.settled && { first: id, settled: ends[id]! }),
      ...(begins[id]! > known.wanted && { last: id, wanted: begins[id]! }),
    };
    const rival = [...versions.values()].find(
      (other) => other.value !== version.value && other.settled < version.wanted && version.settled < other.wanted,
    );
    if (rival) stale.push({ read: id, ...collectEvidence(id, version, rival, begins, ends) });
    else versions.set(version.value, version);
  }
  return stale;
}

/** The operations that prove that a read was stale. A write is better evidence than a read of its value. */
function collectEvidence(
  read: number,
  { write, first, settled }: Version,
  newer: Version,
  begins: Float64Array,
  ends: Float64Array,
): Omit<StaleRead, 'read'> {
  const missed = newer.write !== undefined && ends[newer.write]! < begins[read]! ? newer.write : newer.first;
  const after = newer.write !== undefined && begins[newer.write]! > settled ? newer.write : newer.last;
  const before = write !== undefined && after !== undefined && ends[write]! < begins[after]! ? write : first;
  const operations = [...new Set([before, after, missed, read])].filter((id) => id !== undefined);
  return { missed, operations: operations.sort((one, other) => one - other) };
}

/** When operations begin and end, as ranks in time, so no two are equal. */
export function timesOf(history: History<unknown, unknown>): readonly [begins: Float64Array, ends: Float64Array] {
  const begins = new Float64Array(history.length);
  const ends = new Float64Array(history.length).fill(Infinity);
  orderEvents(history).forEach((event, index) =>
    event > 0 ? (begins[event - 1] = index) : (ends[-event - 1] = index),
  );
  return [begins, ends];
}
