/** Cites the calls of the transactions that a failure is about. */
import type { Evidence } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import type { Transaction } from './history.ts';

export function citeBegin({ name, calls }: Transaction): Evidence {
  return cite.context(calls[0], `${name} begins`);
}

export function citeCommit({ name, calls }: Transaction): Evidence {
  const commit = calls.find((call) => call.name === 'commit');
  return cite.context(commit, commit?.end?.value ? `${name} commits` : `${name} is aborted`);
}

/** Cites a transaction's last read or write of a key. */
export function citeAccess(transaction: Transaction, method: 'read' | 'write', key: string): Evidence {
  const call = transaction.calls.findLast(({ name, values }) => name === method && values[1] === key);
  return cite.context(call, `${transaction.name} ${method}s “${key}”`);
}

/** Cites a write of a key, and the end of its transaction. */
export function citeWriter(writer: Transaction | undefined, key: string): Evidence[] {
  return writer ? [citeAccess(writer, 'write', key), citeCommit(writer)] : [];
}
