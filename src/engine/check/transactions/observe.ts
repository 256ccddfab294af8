/** Determines which transactions count, and collects their reads. */
import type { Findings } from './findings.ts';
import type { Key, MicroOperation, Read, TransactionHistory, WrittenValue } from './history.ts';
import type { KeyRecord, ReadSite } from './keys.ts';
import { isBeginning } from './list-reads.ts';
import { analyzeReads } from './reads.ts';
import type { CommitStatuses } from './commit-statuses.ts';
import { describeOperation, nameOf } from './words.ts';

/**
 * Assumes that a transaction of unknown outcome has committed if one that counts read its writes. The transactions that
 * it read from follow in turn.
 */
export function assumeCommittedIfRead(
  history: TransactionHistory,
  keys: ReadonlyMap<Key, KeyRecord>,
  statuses: CommitStatuses,
): void {
  if (!history.some(({ status }) => status === 'unknown')) return;
  const known = new Map<Key, readonly WrittenValue[]>();
  const waiting = [...history.keys()].filter((transaction) => statuses.counts(transaction));
  for (let transaction = waiting.pop(); transaction !== undefined; transaction = waiting.pop()) {
    for (const { op, key, value } of history[transaction]!.operations) {
      if (op !== 'read') continue;
      const values = Array.isArray(value)
        ? (value as readonly WrittenValue[])
        : value === null || value === undefined
          ? []
          : [value as WrittenValue];
      // Most reads of a list are prefixes of one that was checked before.
      const longest = known.get(key) ?? [];
      if (isBeginning(values, longest)) continue;
      if (values.length > longest.length) known.set(key, values);
      for (const item of values) {
        const writer = keys.get(key)!.writerOf.get(item)?.transaction;
        if (writer === undefined || history[writer]!.status !== 'unknown' || statuses.counts(writer)) continue;
        statuses.assume(writer);
        waiting.push(writer);
      }
    }
  }
}

/** Adds the reads to their keys, and reports those that are wrong no matter what others did. */
export function observeReads(
  history: TransactionHistory,
  keys: ReadonlyMap<Key, KeyRecord>,
  statuses: CommitStatuses,
  findings: Findings,
): void {
  history.forEach(({ operations }, transaction) => {
    if (!statuses.counts(transaction)) return;
    for (const { operation, isExternal, disagreement } of analyzeReads(operations)) {
      const read = operations[operation]!;
      const record = keys.get(read.key)!;
      addRead(record, { transaction, operation, isExternal, value: (read as Read).value ?? null });
      // A transaction may write a register again with its present value.
      const mayBeEarly = isExternal || record.kind === 'list' || disagreement !== undefined;
      const later = mayBeEarly
        ? operations.slice(operation + 1).find((other) => isReadTooEarly(other, read, record, transaction))
        : undefined;
      if (later) {
        findings.report('future-read', () => ({
          transactions: [transaction],
          meaning: `${nameOf(transaction)} ${describeOperation(read)}, though only afterwards it ${describeOperation(later)}.`,
        }));
      } else if (disagreement !== undefined) {
        findings.report('internal', () => ({
          transactions: [transaction],
          meaning: `${nameOf(transaction)} ${describeOperation(read)}, though before that it ${disagreement}.`,
        }));
      }
    }
  });
}

function addRead(
  { kind, reads, listReads, writerOf, initialValue }: KeyRecord,
  read: ReadSite<Exclude<Read['value'], undefined>>,
): void {
  const { value } = read;
  if (kind === 'list') listReads.push({ ...read, value: value === null ? [] : (value as readonly WrittenValue[]) });
  else if (value === initialValue && !writerOf.has(value)) reads.push({ ...read, value: null });
  else reads.push({ ...read, value: value as WrittenValue | null });
}

function isReadTooEarly(
  write: MicroOperation,
  read: MicroOperation,
  { writerOf }: KeyRecord,
  transaction: number,
): boolean {
  if (write.op === 'read' || write.key !== read.key) return false;
  if (writerOf.get(write.value)?.transaction !== transaction) return false;
  return Array.isArray(read.value) ? read.value.includes(write.value) : read.value === write.value;
}
