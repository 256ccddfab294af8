/** Locks on rows and ranges, and the deadlocks that they cause (Gray and Reuter 1993, chapter 7). */
import type { TransactionId } from './messages.ts';
import { isWithin, type Range } from './statements.ts';

export interface Lock {
  readonly on: Range;
  /** Readers share a lock; a writer holds it exclusively. */
  readonly isWrite: boolean;
}

export interface LockHolder {
  readonly id: TransactionId;
  readonly locks: readonly Lock[];
  /** The locks that its current statement still needs; empty if it isn't waiting. */
  readonly wanted: readonly Lock[];
}

/** Writes lock single rows, so two ranges never have to be compared. */
const overlap = (one: Lock, other: Lock): boolean =>
  (one.isWrite || other.isWrite) && (isWithin(one.on, other.on) || isWithin(other.on, one.on));

/** The transactions whose locks conflict with these. */
export function findConflictingHolders(
  locks: readonly Lock[],
  id: TransactionId,
  transactions: Iterable<LockHolder>,
): readonly TransactionId[] {
  return [...transactions]
    .filter((other) => other.id !== id && other.locks.some((held) => locks.some((lock) => overlap(lock, held))))
    .map((other) => other.id);
}

/**
 * The transactions that would wait for each other in a cycle, beginning with this one; undefined if there is no
 * deadlock.
 */
export function findDeadlock(
  id: TransactionId,
  transactions: ReadonlyMap<TransactionId, LockHolder>,
): readonly TransactionId[] | undefined {
  const seen = new Set<TransactionId>();
  const follow = (path: readonly TransactionId[]): readonly TransactionId[] | undefined => {
    const waiting = transactions.get(path.at(-1)!)!;
    for (const holder of findConflictingHolders(waiting.wanted, waiting.id, transactions.values())) {
      if (holder === id) return path;
      if (seen.has(holder)) continue;
      seen.add(holder);
      const circle = follow([...path, holder]);
      if (circle) return circle;
    }
    return undefined;
  };
  return follow([id]);
}
