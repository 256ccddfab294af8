/** Locks on the entries of an index, which a statement takes besides those on its rows. */
import { compareEntries, entryOf, pointAt, PRIMARY, sideOf, wholeIndex } from './index-ranges.ts';
import type { Query, Table } from './program.ts';
import type { RowAccess } from './row-access.ts';
import { rivalsOf } from './row-locks.ts';
import type { IndexRange, StoredRow } from './slots.ts';

export const numberOfEntry = ({ env }: RowAccess, table: Table, index: number, entry: StoredRow): number =>
  env.program.slots.numberOfRange(pointAt(table, index, entry));

const differ = (table: Table, index: number, one: StoredRow | undefined, other: StoredRow | undefined): boolean =>
  !one || !other || compareEntries(entryOf(table, index, one), entryOf(table, index, other)) !== 0;

/**
 * InnoDB locks an entry of a secondary index before the row that it leads to, while a write by key goes the other way.
 * An entry that another transaction is changing belongs to that one, so the statement waits at the row instead.
 * @returns whether it can go on to the row
 */
export function lockEntry(
  access: RowAccess,
  table: Table,
  index: number,
  slot: number,
  mode: 'entry' | 'shared entry',
  ifLocked?: Query['ifLocked'],
): boolean {
  const row = access.latest(slot);
  if (!row || (access.draftAt(slot) && differ(table, index, row, access.draftRowAt(slot)))) return true;
  const target = numberOfEntry(access, table, index, entryOf(table, index, row));
  return access.has(target, 'entry') || access.lock(target, mode, ifLocked);
}

/**
 * Locks the entries that a row is about to lose.
 * @param row what replaces it, unless it's deleted
 */
export function leaveIndexes(access: RowAccess, table: Table, before: StoredRow, row?: StoredRow): void {
  for (const index of table.indexes.keys())
    if (differ(table, index, before, row))
      access.lock(numberOfEntry(access, table, index, entryOf(table, index, before)), 'entry');
}

/**
 * Waits until a row's new entry may go into an index, which a gap lock of another transaction prevents.
 * @param before the row that it replaces
 */
export function enterIndex(access: RowAccess, table: Table, index: number, row: StoredRow, before?: StoredRow): void {
  if (differ(table, index, before, row))
    access.waitFor(numberOfEntry(access, table, index, entryOf(table, index, row)), 'insert');
}

/** Locks the gap that a row has left in the primary key. After the newest generated ID, that blocks every insert. */
export function lockGapOf(access: RowAccess, table: Table, slot: number): void {
  const { slots } = access.env.program;
  const point = pointAt(table, PRIMARY, slots.keyOf(slot));
  const isAbove = (other: number): boolean =>
    slots.compare(other, slot) > 0 && (access.latest(other) !== undefined || access.isBlocked(other, 'key share'));
  const isLast = table.defaults[table.key[0]!]!.kind === 'serial' && !slots.of(table.index).some(isAbove);
  access.lockGap(isLast ? { ...wholeIndex(table), low: point.low } : point);
}

/** A scan meets the unique entries of statements that haven't finished. */
export function waitForClaims(access: RowAccess, range: IndexRange, ifLocked: Query['ifLocked']): void {
  for (const { locks } of rivalsOf(access.env, access.transaction))
    for (const { target } of locks.filter(({ mode }) => mode === 'claim')) {
      const { table, index, low } = access.env.program.slots.range(target);
      if (table === range.table && index === range.index && sideOf(range, low.values) === 0)
        access.waitFor(target, 'claim', ifLocked);
    }
}
