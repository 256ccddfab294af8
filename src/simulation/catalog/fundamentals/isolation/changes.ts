/** How much a transaction has added to a row or subtracted from it, judging by what it read and what it wrote. */
import type { IsolationNote, TransactionId } from './model/messages.ts';
import type { Key } from './model/statements.ts';

/** The value that a transaction last read under a key. A row that it only saw in a range doesn't count. */
export function findValueRead(
  notes: readonly IsolationNote[],
  transaction: TransactionId,
  key: Key,
): number | undefined {
  const read = notes.findLast(
    (note) => note.note === 'reads' && note.transaction === transaction && note.range === key,
  );
  return (read?.note === 'reads' ? read.rows[0]?.value : undefined) ?? undefined;
}

/**
 * A lost update in numbers, if the transactions all read one value and moved it in one direction.
 * @param transactions in the order of their commits
 */
export function lossIn(
  notes: readonly IsolationNote[],
  transactions: readonly TransactionId[],
  nameKey: (key: Key) => string,
): string | undefined {
  const writes = transactions.flatMap((transaction) =>
    notes.flatMap((note) => (note.note === 'writes' && note.transaction === transaction ? note : [])),
  );
  const key = writes[0]?.key;
  if (key === undefined || writes.length !== transactions.length || writes.some((write) => write.key !== key))
    return undefined;
  const [before, ...others] = transactions.map((transaction) => findValueRead(notes, transaction, key));
  if (before === undefined || others.some((value) => value !== before)) return undefined;
  const changes = writes.map(({ value }) => value - before);
  if (!changes.every((change) => change * changes[0]! > 0)) return undefined;
  const [verb, result] = changes[0]! < 0 ? ['subtracted', 'fell'] : ['added', 'rose'];
  const total = Math.abs(changes.reduce((sum, change) => sum + change));
  return `${verb} ${total} in all, but ${nameKey(key)} ${result} by only ${Math.abs(changes.at(-1)!)}`;
}
