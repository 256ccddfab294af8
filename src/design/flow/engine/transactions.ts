/** How a transaction begins and ends, and what its commit means for the snapshots of others. */
import type { Scene } from './events.ts';
import { publish } from './messages.ts';
import type { Level } from './program.ts';
import { recordCommit } from './replication.ts';
import { ABSENT } from './slots.ts';
import { wholeTable, withVersions, type Attempt, type Footprint, type Transaction, type Version } from './world.ts';

const NONE: readonly never[] = [];

export function begin(attempt: Attempt, box: string, level: Level, isImplicit: boolean): Transaction {
  const transaction: Transaction = {
    box,
    level,
    isImplicit,
    isAborted: false,
    writes: NONE,
    locks: NONE,
    wants: undefined,
    snapshot: undefined,
    reads: NONE,
    concurrent: NONE,
  };
  attempt.transactions = [...attempt.transactions, transaction];
  return transaction;
}

/** Ends a transaction. Without a commit before it, this is a rollback. */
export function close(attempt: Attempt, transaction: Transaction): void {
  attempt.transactions =
    attempt.transactions.length === 1 ? NONE : attempt.transactions.filter((each) => each !== transaction);
  if (!transaction.isImplicit) attempt.locks = attempt.locks.filter(({ lasts }) => lasts !== 'transaction');
}

/**
 * Commits a transaction.
 * @returns false if serializable isolation rolls it back instead
 */
export function commit(scene: Scene, attempt: Attempt, transaction: Transaction): boolean {
  const { program, world } = scene;
  const { box, writes, level } = transaction;
  close(attempt, transaction);
  if (writes.length === 0 && !level.watchesReads) return true;
  if (closesChain(scene, transaction, 'rows') || abortsCautiously(scene, transaction)) return false;
  const before = world.rows;
  const replaced = writes.map(({ slot, isReplaced }) => ({ slot, row: before[slot] ?? ABSENT, isReplaced }));
  world.rows = withVersions(before, writes);
  world.marks |= program.watch?.(before, world.rows) ?? 0;
  recordCommit(scene, box, replaced);
  const footprint = level.watchesReads ? footprintOf(scene, transaction) : undefined;
  const isAffected = (other: Transaction): boolean => other.box === box && other.snapshot !== undefined;
  const informed = (other: Transaction): Transaction =>
    isAffected(other) ? afterCommit(other, replaced, footprint) : other;
  world.attempts = world.attempts.map((other) =>
    other.transactions.some(isAffected) ? { ...other, transactions: other.transactions.map(informed) } : other,
  );
  for (const write of writes) streamChange(scene, attempt, write);
  return true;
}

function afterCommit(other: Transaction, replaced: readonly Version[], footprint: Footprint | undefined): Transaction {
  const kept = other.snapshot!;
  return {
    ...other,
    snapshot: [...kept, ...replaced.filter(({ slot }) => kept.every((each) => each.slot !== slot))],
    concurrent: footprint && other.level.watchesReads ? [...other.concurrent, footprint] : other.concurrent,
  };
}

function streamChange(scene: Scene, attempt: Attempt, write: Version): void {
  const { tables, slots } = scene.program;
  const { feed, name } = tables[slots.tableOf(write.slot)]!;
  const row = slots.row(write.row);
  if (!feed || !row) return;
  const variables = attempt.variables.map((value, index) => (feed.includes(index) ? row[feed.indexOf(index)]! : value));
  publish(scene, { queue: name, isDeduplicated: false, isRelayed: true }, attempt.request, variables);
}

type Granularity = 'rows' | 'tables';

function overlaps(
  { program: { slots } }: Scene,
  reads: readonly number[],
  writes: readonly number[],
  by: Granularity,
): boolean {
  const widened = (range: number): number => (range < 0 ? range : wholeTable(slots.tableOf(range)));
  const ranges = by === 'tables' ? reads.map(widened) : reads;
  return writes.some((slot) => ranges.includes(slot) || ranges.includes(widened(slot)));
}

function footprintOf(scene: Scene, { reads, writes, concurrent }: Transaction): Footprint {
  const hasMissed = concurrent.some((other) => overlaps(scene, reads, other.writes, 'rows'));
  return { reads, writes: writes.map(({ slot }) => slot), hasMissed };
}

/** Whether it completes a chain of two missed writes, the rule of `protocols/isolation/missed-writes.ts`. */
function closesChain(scene: Scene, { reads, writes, concurrent }: Transaction, by: Granularity): boolean {
  return concurrent.some((missed, position) => {
    if (!overlaps(scene, reads, missed.writes, by)) return false;
    const written = writes.map(({ slot }) => slot);
    return missed.hasMissed || concurrent.slice(position).some((other) => overlaps(scene, other.reads, written, by));
  });
}

/**
 * Whether a serializable transaction aborts as a precaution. PostgreSQL may track a read by its page or its table, and
 * may abort before the commit.
 */
export function abortsCautiously(scene: Scene, transaction: Transaction): boolean {
  return closesChain(scene, transaction, 'tables') && scene.strikes('cautious abort');
}
