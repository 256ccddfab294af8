/**
 * Serializable snapshot isolation, as PostgreSQL has it. A transaction "misses" a write if it reads what a concurrent
 * one writes. Every anomaly has a chain of two missed writes whose last transaction commits first, so the server aborts
 * a member of each such chain (Ports and Grittner, VLDB 2012).
 *
 * Which member, and when, depends on query plans. So a transaction has to abort if its commit would complete a chain of
 * rows that were really read, and it may abort as soon as it's in a chain of whole tables.
 */
import type { Environment } from './environment.ts';
import { entryOf, sideOf } from './index-ranges.ts';
import { rivalsOf } from './row-locks.ts';
import type { TransactionFootprint, Transaction, RowVersion } from './world.ts';

type Reads = TransactionFootprint['reads'];

function overlaps({ program: { slots, tables } }: Environment, reads: Reads, writes: readonly RowVersion[]): boolean {
  return writes.some(({ slot, row: number }) => {
    const [table, row] = [slots.tableOf(slot), slots.row(number)];
    return reads.some((read) => {
      if (read >= 0) return read === slot;
      const range = slots.range(-1 - read);
      return row && range.table === table && sideOf(range, entryOf(tables[table]!, range.index, row)) === 0;
    });
  });
}

function sharesTable({ program: { slots } }: Environment, reads: Reads, writes: readonly RowVersion[]): boolean {
  const tables = reads.map((read) => (read < 0 ? slots.range(-1 - read).table : slots.tableOf(read)));
  return writes.some(({ slot }) => tables.includes(slots.tableOf(slot)));
}

/** What a committed transaction leaves with a concurrent one. */
export function footprintOf(
  env: Environment,
  { reads, writes, concurrent }: Transaction,
  other: Transaction,
): TransactionFootprint {
  return {
    reads,
    writes,
    hasMissed: concurrent.some((each) => overlaps(env, reads, each.writes)),
    mayHaveMissed: concurrent.some((each) => sharesTable(env, reads, each.writes)),
    seen: Math.max(0, other.concurrent.length - concurrent.length),
  };
}

/** Whether it completes a chain whose other members have committed. */
export function closesChain(env: Environment, { reads, writes, concurrent }: Transaction): boolean {
  return concurrent.some((missed, index) => {
    if (!overlaps(env, reads, missed.writes)) return false;
    // A reader that wrote nothing fits in before both, unless it saw the write that this transaction missed.
    const isAfter = (other: TransactionFootprint): boolean => other.writes.length > 0 || index < other.seen;
    return (
      missed.hasMissed || concurrent.slice(index).some((other) => isAfter(other) && overlaps(env, other.reads, writes))
    );
  });
}

export function mayCloseChain(env: Environment, transaction: Transaction): boolean {
  const { reads, writes, concurrent } = transaction;
  return concurrent.some((missed, index) => {
    if (!sharesTable(env, reads, missed.writes)) return false;
    const readers = [...concurrent.slice(index), ...rivalsOf(env, transaction)];
    return missed.mayHaveMissed || readers.some((other) => sharesTable(env, other.reads, writes));
  });
}
