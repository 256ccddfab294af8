/** Explains a wrong read by where its value comes from. */
import type { Finding, History, Transaction } from './history.ts';

const CLEANUP =
  'Does a commit overwrite or prune a version that is still needed? Keep the newest version at or before the snapshot of the oldest open transaction, even an idle one, and all later versions.';
const ZERO = 'Is a value of 0 mistaken for a missing one?';

export function explainRead(
  history: History,
  reader: Transaction,
  key: string,
  actual: unknown,
  ifTooNew?: string,
): Finding {
  const read = `${reader.name} read ${String(actual)} for “${key}”`;
  const own = reader.writes.get(key);
  if (own !== undefined)
    return {
      message: `${read}, although its own latest write to that key is ${own}.`,
      hint:
        own === 0
          ? ZERO
          : 'Does read() look at the transaction’s own writes before anything else, and does a second write replace the first?',
    };
  const right = reader.reads.get(key);
  const sources = history.transactions.filter(({ writes }) => writes.has(key) && writes.get(key) === actual);
  // If several transactions have written this value, a committed one is the least surprising source.
  const source = sources.findLast(({ state }) => state === 'committed') ?? sources.at(-1);
  if (source?.state === 'open')
    return {
      message: `${read}, which ${source.name} has written but not committed. That’s a dirty read.`,
      hint: 'Does each transaction have a write buffer of its own, which reaches shared data only in commit()?',
      at: 'Store.write',
    };
  if (source?.state === 'refused')
    return {
      message: `${read}, a write of ${source.name}, whose commit was refused. A refused transaction leaves no trace.`,
      hint: 'Does commit() finish all of its checks, for every key, before it applies the first write?',
      at: 'Store.commit',
    };
  if (source && source.commit! > reader.snapshot)
    return {
      message: `${read}, which ${source.name} committed after ${reader.name} began. A transaction reads the store as it was at its begin().`,
      hint:
        ifTooNew ??
        (right
          ? CLEANUP
          : 'The key didn’t exist in this snapshot. What does read() fall back to if no version is old enough?'),
    };
  if (!right)
    return {
      message: `${read}, a key that has no value in its snapshot.`,
      hint: 'What does read() return for a missing key? Check also that stores don’t share their data.',
    };
  const message = `${read}, but the last commit of that key before it began wrote ${right.value}.`;
  if (history.changeOf(reader, [key]))
    return {
      message: `${message} The key has been overwritten since.`,
      hint: source ? `read() has to choose the newest version in the snapshot. ${CLEANUP}` : CLEANUP,
      at: 'Store.commit',
    };
  if (right.value === 0) return { message, hint: ZERO };
  if (history.transactions.some(({ state, writes }) => state === 'refused' && writes.has(key)))
    return {
      message,
      hint: 'A refused transaction also wrote this key. Does refusing it remove a committed version?',
      at: 'Store.commit',
    };
  if (history.transactions.some(({ snapshot, commit = 0 }) => snapshot < right.commit && commit > right.commit))
    return {
      message,
      hint: 'An overlapping transaction committed afterward. Does its commit put back anything from its old snapshot, such as other keys or the commit counter?',
      at: 'Store.commit',
    };
  if (right.writer.writes.size > 1)
    return {
      message,
      hint: 'That commit wrote several keys. Are all of them stored, under the same commit number?',
      at: 'Store.commit',
    };
  return {
    message,
    hint: source
      ? 'That’s an older version. Does commit() give each version a higher number, and does read() choose the newest one in the snapshot?'
      : 'A snapshot includes the commit right before begin(). Compare the number that commit() gives a version with the one that begin() records: is the comparison in read() off by one?',
  };
}
