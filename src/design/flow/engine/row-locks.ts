/** Who waits for whom: row locks, InnoDB's gap locks, and deadlocks. */
import type { Environment } from './environment.ts';
import { compareEntries, entryOf, sideOf } from './index-ranges.ts';
import { ROW_MODES, type RowMode } from './program.ts';
import type { IndexRange } from './slots.ts';
import type { LockRequest, RowLock, Transaction } from './world.ts';

export const locksGaps = ({ level }: Transaction): boolean => level.locksGaps === true || level.locks === 'ranges';

/** The strength of a lock mode, from 0 to 3, or -1 for a lock that isn't on a row. */
export const strengthOf = (mode: RowLock['mode']): number => ROW_MODES.indexOf(mode as RowMode);

/** In PostgreSQL's table of conflicts, two modes conflict if their strengths add up to this. */
const CONFLICT = 3;

/** The locks that each lock on an index's entry has to wait for. */
const ON_ENTRIES: Readonly<Partial<Record<RowLock['mode'], readonly RowLock['mode'][]>>> = {
  'shared entry': ['entry'],
  entry: ['shared entry', 'entry'],
  claim: ['claim'],
};

/** The other open transactions on the same box. */
export function rivalsOf({ world }: Environment, own: Transaction): readonly Transaction[] {
  const rivals = [];
  for (const { transactions } of world.attempts)
    for (const each of transactions) if (each !== own && each.box === own.box) rivals.push(each);
  return rivals;
}

export function findBlockers(env: Environment, own: Transaction, wanted: LockRequest): readonly Transaction[] {
  const conflicts = ({ target, mode }: RowLock): boolean => {
    // Gap locks don't conflict with each other, which is why two can lock one gap, and then deadlock on their inserts.
    if (wanted.mode === 'insert') return mode === 'gap' && keepsOut(env, env.program.slots.range(target), wanted);
    if (target !== wanted.target) return false;
    return ON_ENTRIES[wanted.mode]?.includes(mode) ?? strengthOf(mode) + strengthOf(wanted.mode) >= CONFLICT;
  };
  // One that only stands in line came later than those who wait for a holder, so it's in nobody's way.
  return rivalsOf(env, own).filter(
    ({ locks, wants }) => locks.some(conflicts) || (wanted.isQueued && wants?.isQueued === false && conflicts(wants)),
  );
}

/**
 * A gap lock always covers the range that was searched. InnoDB stretches it to the neighboring entries, but a real
 * table has other neighbors than a flow's, so an insert there may or may not wait.
 */
function keepsOut(env: Environment, gap: IndexRange, { target, isQueued }: LockRequest): boolean {
  const { slots, tables } = env.program;
  const {
    table,
    index,
    low: { values: entry },
  } = slots.range(target);
  if (gap.table !== table || gap.index !== index) return false;
  const side = sideOf(gap, entry);
  if (side === 0 || !isQueued) return side === 0;
  return !slots.of(table).some((slot) => {
    const row = slots.row(env.world.rows[slot]);
    const other = row && entryOf(tables[table]!, index, row);
    return other && sideOf(gap, other) === side && side * compareEntries(entry, other) > 0;
  });
}

/** The transactions that wait for each other in a circle with this one. Empty if there is no deadlock. */
export function findDeadlock(
  env: Environment,
  own: Transaction,
  path: readonly Transaction[] = [own],
): readonly Transaction[] {
  const last = path.at(-1)!;
  for (const blocker of last.wants ? findBlockers(env, last, last.wants) : []) {
    if (blocker === own) return path;
    const circle = path.includes(blocker) ? [] : findDeadlock(env, own, [...path, blocker]);
    if (circle.length > 0) return circle;
  }
  return [];
}

/**
 * Whether a deadlock comes from the flow's order of locks: it takes rows in opposite orders, or strengthens a lock that
 * another shares, as it does after a foreign key's check. The others are how InnoDB enforces isolation.
 */
export function isFromLockOrder(circle: readonly Transaction[]): boolean {
  const isOwned = ({ target }: RowLock): boolean =>
    circle.some(({ locks }) => locks.some((lock) => lock.target === target && strengthOf(lock.mode) > 1));
  return circle.every(({ wants, level }) => wants!.mode !== 'insert' && (level.locks === 'nothing' || isOwned(wants!)));
}

/** Whether each waits to strengthen its own shared lock on a row. */
export const isFromUpgrades = (circle: readonly Transaction[]): boolean =>
  circle.every(
    ({ wants, locks }) =>
      strengthOf(wants!.mode) >= 0 &&
      locks.some(({ target, mode }) => target === wants!.target && mode.endsWith('share')),
  );
