/**
 * Makes snapshot isolation serializable. If transactions have no serial order, then one of them missed a write of a
 * second, which missed a write of a third, and the third committed first (Fekete et al., TODS 2005, theorem 2.1). So it
 * is enough to abort the transaction that would complete such a chain. PostgreSQL does the same (Ports and Grittner,
 * VLDB 2012).
 */
import type { TransactionId } from './messages.ts';
import { isWithin, type Key, type Range } from './statements.ts';

/** A transaction that has committed or is about to. */
export interface Footprint {
  readonly id: TransactionId;
  /** The last commit that it saw. */
  readonly snapshot: number;
  /** The number of its own commit. */
  readonly commit: number;
  readonly reads: readonly Range[];
  readonly writes: readonly Key[];
  /** A transaction that had already committed and whose write this one missed. */
  readonly missed: TransactionId | null;
}

/** Whether the reader read something that the writer changed concurrently, and saw the old state. */
function hasMissed(reader: Footprint, writer: Footprint): boolean {
  return (
    reader.snapshot < writer.commit &&
    writer.snapshot < reader.commit &&
    writer.writes.some((key) => reader.reads.some((range) => isWithin(key, range)))
  );
}

/**
 * The first concurrent transaction whose write the committing one has missed, or null.
 * @param committed all committed transactions that were concurrent with this one, in order
 */
export function findMissedWriter(committing: Footprint, committed: readonly Footprint[]): TransactionId | null {
  return committed.find((other) => hasMissed(committing, other))?.id ?? null;
}

/**
 * The other two transactions in a chain that this commit would complete, which may be the same one. Undefined if there
 * is no such chain.
 *
 * @param committed all committed transactions that were concurrent with this one, in order
 */
export function findChain(
  committing: Footprint,
  committed: readonly Footprint[],
): readonly [TransactionId, TransactionId] | undefined {
  const last = committed.find((other) => hasMissed(committing, other));
  if (!last) return undefined;
  const first = committed.find((other) => other.commit >= last.commit && hasMissed(other, committing));
  if (first) return [first.id, last.id];
  const middle = committed.find((other) => other.missed !== null && hasMissed(committing, other));
  return middle && [middle.id, middle.missed!];
}
