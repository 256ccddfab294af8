/** Explains a wrong answer of commit() by what other transactions did meanwhile. */
import type { Arrow, Finding, History, Level, Transaction, Version } from './history.ts';

export function explainConflict({ name }: Transaction, { key, writer }: Version, level: Level, hint?: string): Finding {
  return {
    message: `At “${level}”, commit() accepted ${name}, which writes “${key}”, although ${writer.name} committed a write to that key after ${name} began. The first to commit wins.`,
    hint:
      hint ??
      'Does the conflict check still know of that commit? Its record has to stay as long as any transaction from before it is open.',
  };
}

export function explainCycle(history: History, cycle: readonly Arrow[], hint?: string): Finding {
  // Without a writer that committed on a stale read, the order of the commits would be a serial order.
  const { to, change } = cycle
    .map(({ to }) => ({ to, change: history.changeOf(to, to.reads.keys()) }))
    .findLast(({ to, change }) => to.writes.size > 0 && change && change.commit < to.commit!)!;
  return {
    message: `At “serializable”, commit() accepted ${to.name}, which read “${change!.key}” and missed the write that ${change!.writer.name} had committed to it meanwhile. No serial order explains the committed transactions.`,
    hint:
      hint ??
      'Does commit() check every key that a writing transaction has read against all commits since it began, whatever those have read themselves?',
    expected: 'an order',
    actual: `a cycle: ${cycle.map(({ why }) => why).join(', ')}`,
  };
}

export function explainRefusal(history: History, transaction: Transaction, level: Level): Finding {
  const refused = `At “${level}”, commit() refused ${transaction.name}`;
  if (transaction.writes.size === 0)
    return {
      message: `${refused}, which hasn’t written anything. A read-only transaction always commits.`,
      hint: 'It could have run at the moment of its snapshot. Skip the checks if a transaction has no writes.',
    };
  return {
    message: `${refused}, although no key that it ${level === 'snapshot' ? 'writes' : 'reads or writes'} has had a commit since it began.`,
    hint: findFalseConflicts(history, transaction).slice(0, 2).join(' '),
  };
}

/** Lists what the store may have mistaken for a conflict. */
function findFalseConflicts(history: History, transaction: Transaction): readonly string[] {
  const { reads, writes, snapshot } = transaction;
  const others = history.transactions.filter((other) => other !== transaction);
  const writers = others.filter((other) => [...writes.keys(), ...reads.keys()].some((key) => other.writes.has(key)));
  const overlapping = others.filter(({ state, commit = 0 }) => state === 'open' || commit > snapshot);
  if (history.changeOf(transaction, reads.keys()))
    return [
      'A key that it only read has changed. Does commit() check reads at “snapshot”, too? That’s only for “serializable”.',
    ];
  const suspects = [
    writers.some(({ state }) => state === 'refused') &&
      'A refused transaction wrote one of its keys. Does commit() record a key as changed before all checks have passed?',
    writers.some(({ state }) => state === 'open') &&
      'An open transaction has written one of its keys. Does that count as a conflict before it’s committed?',
    overlapping.some((other) => [...writes.keys()].some((key) => other.reads.has(key))) &&
      'Another transaction has read a key that it writes. Does a read count as a change?',
  ].filter((suspect) => suspect !== false);
  if (suspects.length > 0) return suspects;
  if (overlapping.some(({ state }) => state === 'committed'))
    return [
      'Only other keys have changed meanwhile. Does the check go key by key, and only over this transaction’s own keys?',
    ];
  if (writers.length > 0)
    return [
      'One of its keys was committed before it began, so that commit is part of its snapshot. Is the comparison with the snapshot off by one?',
    ];
  return ['Its keys have never been committed. What does the check make of a key without a version?'];
}
