/** Types, checks, unique keys and foreign keys, with the locks that a server takes to enforce them. */
import { comparable, coerceToColumn } from './column-types.ts';
import type { FoundSlot } from './evaluate.ts';
import { FUNCTIONS, isFalse } from './functions.ts';
import { enterIndex, leaveIndexes, lockEntry, numberOfEntry } from './index-locks.ts';
import { entryOf, pointAt, PRIMARY } from './index-ranges.ts';
import type { ForeignKey, Index, Table } from './program.ts';
import type { RowAccess } from './row-access.ts';
import { locksGaps } from './row-locks.ts';
import type { StoredRow } from './slots.ts';
import { compareKnown, NotModeled, type FlowValue } from './values.ts';
import type { RowVersion } from './world.ts';

/** The row as the table's types hold it, once it has passed the constraints that concern only itself. */
export function validateRow(access: RowAccess, table: Table, values: StoredRow): StoredRow {
  const row = values.map((value, column) => coerceToColumn(table.types[column]!, value));
  const isNull = (column: number): boolean => row[column] === null;
  if (table.notNull.some(isNull) || (access.statement.isPlanned && table.key.some(isNull)))
    access.interrupt('not null');
  for (const check of table.checks) if (isFalse(access.valueAt(row, 0, check))) access.interrupt('constraint');
  return row;
}

/** Whether MySQL takes this value of an insert as a request for the next ID. */
export function generatesId({ defaults }: Table, column: number, value: FlowValue): boolean {
  const otherwise = defaults[column];
  return otherwise?.kind === 'serial' && !otherwise.isImplied && (value === null || value === 0 || value === '0');
}

export const changes = (columns: readonly number[], before: StoredRow, row: StoredRow): boolean =>
  columns.some((column) => row[column] !== before[column]);

/**
 * Whether a row has these values in these columns. Null equals nothing here, so a unique column can have many nulls.
 */
function agree(table: Table, columns: readonly number[], row: StoredRow | undefined, values: StoredRow): boolean {
  return columns.every((column, at) => {
    const [type, one, other] = [table.types[column]!, row?.[column] ?? null, values[at]!];
    return one !== null && other !== null && compareKnown(comparable(type, one), comparable(type, other)) === 0;
  });
}

const valuesAt = (row: StoredRow, columns: readonly number[]): StoredRow => columns.map((column) => row[column]!);

/** The entries of an index that begin with the same values as this row's. */
const prefixOf = (table: Table, index: number, row: StoredRow, length: number) =>
  pointAt(table, index, entryOf(table, index, row).slice(0, length));

export interface UniqueKey {
  readonly index: number;
  readonly columns: readonly number[];
}

/** The unique indexes of a table, in the order in which a server checks them. */
export function uniqueKeysOf({ key, indexes }: Table): readonly UniqueKey[] {
  const others = indexes.flatMap(({ columns, isUnique }, index) => (isUnique ? { index, columns } : []));
  return key.length > 0 ? [{ index: PRIMARY, columns: key }, ...others] : others;
}

/** A row's values in an index. Undefined if they can't collide: one is null, or the index is partial and lacks the row. */
function uniqueValuesOf(
  access: RowAccess,
  table: Table,
  index: number,
  row: StoredRow | undefined,
): StoredRow | undefined {
  const { columns, where, lowered }: Index = table.indexes[index] ?? { columns: table.key, isUnique: true };
  if (!row || columns.some((column) => row[column] === null) || (where && !access.valueAt(row, 0, where)))
    return undefined;
  return columns.map((column) =>
    lowered?.includes(column)
      ? FUNCTIONS.lower(row[column]!, null, null)
      : comparable(table.types[column]!, row[column]!),
  );
}

/**
 * Puts a row's entry into a unique index that has no duplicate of it. A server does that before it goes on to the next
 * index or a foreign key, so others wait for the entry while the statement waits there.
 * @param before the row that it replaces
 */
export function claimEntry(access: RowAccess, table: Table, index: number, row: StoredRow, before?: StoredRow): void {
  const values = uniqueValuesOf(access, table, index, row);
  const claim = values && numberOfEntry(access, table, index, values);
  if (claim !== undefined && access.has(claim, 'claim')) return;
  if (access.isInnoDb) enterIndex(access, table, index, row, before);
  if (claim !== undefined) access.lock(claim, 'claim');
}

/**
 * The row that has the same value in a unique index. If another transaction is changing one, the statement waits for
 * its end, since only then is it known whether the value is taken.
 * @param own the slot of the row
 * @param lock how InnoDB locks the duplicate, which it keeps locked even though the statement fails
 */
export function findDuplicateInIndex(
  access: RowAccess,
  table: Table,
  index: number,
  row: StoredRow,
  own: number,
  lock: 'share' | 'update',
): FoundSlot | undefined {
  const values = uniqueValuesOf(access, table, index, row);
  if (!values && index !== PRIMARY) return undefined;
  const collides = (other: StoredRow | undefined): other is StoredRow =>
    index === PRIMARY
      ? other !== undefined
      : uniqueValuesOf(access, table, index, other)?.every((value, at) => compareKnown(value, values![at]!) === 0) ===
        true;
  const mode = index === PRIMARY ? (lock === 'share' ? lock : 'no key update') : lock === 'share' ? 'key share' : lock;
  const lockGap = (): void => access.lockGap(pointAt(table, index, values ?? []));
  const { program, world } = access.env;
  const slots = index === PRIMARY ? [own] : program.slots.of(table.index);
  if (index !== PRIMARY && !access.waitFor(numberOfEntry(access, table, index, values!), 'claim')) return undefined;
  // A deleted entry is in the index until it's purged. InnoDB locks the gaps around it, at any level.
  const isDeleted = (slot: number): boolean =>
    collides(program.slots.row(world.rows[slot])) && !collides(access.latest(slot));
  const isUnpurged = (each: RowVersion): boolean => slots.includes(each.slot) && collides(program.slots.row(each.row));
  if (
    access.isInnoDb &&
    index !== PRIMARY &&
    (slots.some(isDeleted) || (world.unpurged.some(isUnpurged) && access.takes('unpurged row')))
  )
    lockGap();
  const others = index === PRIMARY ? slots : slots.filter((slot) => slot !== own);
  for (const slot of others) {
    const [latest, draft] = [access.latest(slot), access.draftAt(slot)];
    const isInDoubt = draft !== undefined && (collides(latest) || collides(access.draftRowAt(slot)));
    if (!access.isInnoDb) {
      if (isInDoubt) access.waitFor(slot, 'share');
    } else if (isInDoubt || collides(latest)) {
      if (mode === 'update') lockEntry(access, table, index, slot, 'entry');
      access.lock(slot, mode);
      // The lock includes a gap, which keeps others out even while it's only requested.
      if (index !== PRIMARY && access.interruption !== 'under way') lockGap();
    } else if (access.awaited?.target === slot && access.awaited.mode === mode) {
      // The row that it waited for is gone, and each waiter inherits a lock on the gap. Two of them then deadlock.
      lockGap();
    }
    if (collides(latest)) return { slot, row: latest };
  }
  return undefined;
}

/** The first index that begins with the key's columns, or -1. */
const indexOf = ({ child, columns }: ForeignKey): number =>
  child.indexes.findIndex((each) => columns.every((column, at) => each.columns[at] === column));

function requireImmediate({ isDeferred, child }: ForeignKey): void {
  if (isDeferred)
    throw new NotModeled(
      `a foreign key of ${child.name} is checked only at the commit`,
      'Its locks come later than those of an immediate one, so try this flow on your database.',
    );
}

/**
 * Locks the rows that a row refers to, so that they can't go away before the commit. PostgreSQL's lock lets others
 * update such a row, but not select it for update. InnoDB's is a shared lock, so two transactions that each add a
 * child and then update the parent deadlock.
 */
export function lockParents(access: RowAccess, table: Table, row: StoredRow, before?: StoredRow): void {
  for (const foreignKey of table.foreignKeys) {
    const { child, columns, parent, referenced } = foreignKey;
    const values = valuesAt(row, columns);
    if (child !== table || values.includes(null) || (before && !changes(columns, before, row))) continue;
    requireImmediate(foreignKey);
    if (access.isInnoDb && table.indexes[indexOf(foreignKey)]?.columns.some((column) => row[column] === null))
      throw new NotModeled(
        `MySQL 9.6 skips a foreign key of ${table.name} if another column of its index is null`,
        'Try this flow on your version.',
      );
    const { level } = access.transaction;
    const isParent = (each: StoredRow | undefined): boolean => agree(parent, referenced, each, values);
    const { index } = uniqueKeysOf(parent).find((key) => key.columns.every((column) => referenced.includes(column)))!;
    // PostgreSQL's check is a query, so it can't see a parent that is uncommitted, or newer than its snapshot.
    const slot = access.env.program.slots
      .of(parent.index)
      .find((each) =>
        access.isInnoDb
          ? isParent(access.latest(each)) || isParent(access.draftRowAt(each))
          : isParent(level.refusesChangedRows ? access.visible(each) : access.latest(each)),
      );
    if (slot === undefined) {
      const missing = parent.columns.map((_, column) => values[referenced.indexOf(column)] ?? null);
      if (locksGaps(access.transaction) && !access.interruption)
        access.lockGap(prefixOf(parent, index, missing, values.length));
      return access.interrupt('foreign key');
    }
    access.lock(slot, access.isInnoDb && index === PRIMARY ? 'share' : 'key share');
    if (level.refusesChangedRows && access.changeAt(slot)?.losesKey) access.interrupt('serialization');
    access.watch(slot);
  }
}

/** Deletes a row, and deals with the rows that refer to it. Both servers look for those among the latest ones. */
export function deleteRow(access: RowAccess, table: Table, { slot, row }: FoundSlot): void {
  if (!access.lock(slot, 'update')) return;
  if (access.isInnoDb) leaveIndexes(access, table, row);
  access.write(slot, undefined, true);
  for (const foreignKey of table.foreignKeys) {
    const { child, columns, parent, referenced, onDelete } = foreignKey;
    if (parent !== table) continue;
    requireImmediate(foreignKey);
    // The search is a read of that table, though maybe of no row.
    access.watch(pointAt(child, PRIMARY, [null]));
    const isChild = (each: StoredRow | undefined): each is StoredRow =>
      agree(child, columns, each, valuesAt(row, referenced));
    // InnoDB searches the key's index, and locks the gap there at any level.
    const index = access.isInnoDb ? indexOf(foreignKey) : -1;
    if (index >= 0 && !access.interruption)
      access.lockGap(
        pointAt(
          child,
          index,
          referenced.map((column) => comparable(table.types[column]!, row[column]!)),
        ),
      );
    for (const other of access.env.program.slots.of(child.index)) {
      const latest = access.latest(other);
      const isTooNew = access.transaction.level.refusesChangedRows && access.changeAt(other) !== undefined;
      if (isTooNew && access.awaited?.target === other) return access.interrupt('serialization');
      if (!isChild(latest)) continue;
      if (index >= 0) lockEntry(access, child, index, other, 'shared entry');
      if (!access.lock(other, onDelete === 'restrict' ? 'key share' : 'update')) return;
      access.watch(other);
      if (onDelete === 'restrict') return access.interrupt('foreign key');
      if (isTooNew) return access.interrupt('serialization');
      if (onDelete === 'cascade') deleteRow(access, child, { slot: other, row: latest });
      else
        access.write(
          other,
          validateRow(
            access,
            child,
            latest.map((value, column) => (columns.includes(column) ? null : value)),
          ),
          false,
        );
    }
  }
}
