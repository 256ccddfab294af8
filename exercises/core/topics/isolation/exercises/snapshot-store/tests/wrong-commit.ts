/** Explains a wrong answer of commit() by what other transactions did meanwhile. */
import { citeAccess, citeBegin, citeCommit, citeWriter } from './evidence.ts';
import type { Arrow, Finding, History, Level, Transaction, Version } from './history.ts';

export function explainConflict(
  transaction: Transaction,
  { key, writer }: Version,
  level: Level,
  hint?: string,
): Finding {
  const { name } = transaction;
  return {
    message: `At “${level}”, commit() accepted ${name}, which writes “${key}”, although ${writer.name} committed a write to that key after ${name} began. That is a write-write conflict, and the first committer wins.`,
    hint:
      hint ??
      'commit() has to check each written key against all commits since begin(). So keep the record of a commit as long as any older transaction is open.',
    evidence: [citeBegin(transaction), ...citeWriter(writer, key), ...citeWriter(transaction, key)],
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
    expected: 'a serial order',
    actual: `a cycle: ${cycle.map(({ why }) => why).join(', ')}`,
    evidence: cycle.flatMap(({ to, key }, index) => {
      const from = cycle.at(index - 1)!.to;
      return [
        citeAccess(from, from.reads.has(key) ? 'read' : 'write', key),
        citeAccess(to, to.writes.has(key) ? 'write' : 'read', key),
        citeCommit(to),
      ];
    }),
  };
}

export function explainRefusal(history: History, transaction: Transaction, level: Level): Finding {
  const refused = `At “${level}”, commit() refused ${transaction.name}`;
  const { reads, writes, snapshot } = transaction;
  const stale = history.changeOf(transaction, reads.keys());
  const overlapping = history.transactions.findLast(({ commit = 0 }) => commit > snapshot);
  const evidence = [
    citeBegin(transaction),
    ...[...writes.keys()].slice(0, 2).map((key) => citeAccess(transaction, 'write', key)),
    ...(stale ? [citeAccess(transaction, 'read', stale.key), ...citeWriter(stale.writer, stale.key)] : []),
    ...(overlapping && !stale ? [citeCommit(overlapping)] : []),
    citeCommit(transaction),
  ];
  if (writes.size === 0)
    return {
      evidence,
      message: `${refused}, which hasn’t written anything. A read-only transaction always commits.`,
      hint: 'It could have run at the moment of its snapshot. Skip the checks if a transaction has no writes.',
    };
  return {
    message: `${refused}, although no key that it ${level === 'snapshot' ? 'writes' : 'reads or writes'} has had a commit since it began.`,
    hint: findFalseConflicts(history, transaction).slice(0, 2).join(' '),
    evidence,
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
      'An aborted transaction wrote one of its keys. Does commit() record a key as changed before all checks have passed?',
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
