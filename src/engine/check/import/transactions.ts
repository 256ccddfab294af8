/** Transactions in a history file, as Jepsen's list-append and read-write register tests write them. */
import type { MicroOperation, Transaction, TransactionHistory } from '../transactions/history.ts';
import { TextError } from './errors.ts';
import { TRANSACTION, type RawOperation, type PlainValue } from './events.ts';
import { nameOf } from './fields.ts';

/** Whether the operations are transactions, `{:f :txn, :value [[:append 3 1] [:r 3 nil]]}`. */
export function areTransactions(operations: readonly RawOperation[]): boolean {
  return operations.length > 0 && operations.every(({ f }) => f === TRANSACTION);
}

/**
 * Interprets imported operations as transactions.
 * @throws TextError for anything that isn't a transaction
 */
export function interpretTransactions(operations: readonly RawOperation[]): TransactionHistory {
  return operations.map((operation): Transaction => {
    const { process, client, argument, result, outcome, invoked, returned } = operation;
    // Only the completion says what a transaction read.
    const came = outcome === 'ok' && result !== undefined && result !== null;
    const written = came ? result : argument;
    if (!Array.isArray(written)) throw wrong(operation, written);
    return {
      process,
      client,
      operations: (written as readonly PlainValue[]).map((micro) => parseMicroOperation(operation, micro, came)),
      invoked,
      completed: returned,
      status: outcome === 'ok' ? 'committed' : outcome === 'fail' ? 'aborted' : 'unknown',
    };
  });
}

function parseMicroOperation(operation: RawOperation, micro: PlainValue, readsAreKnown: boolean): MicroOperation {
  if (!Array.isArray(micro) || micro.length !== 3) throw wrong(operation, micro);
  const [op, key, value] = micro as unknown as readonly [PlainValue, PlainValue, PlainValue];
  if (!isName(key)) throw wrong(operation, micro);
  switch (nameOf(op)) {
    case 'append':
      if (isName(value)) return { op: 'append', key, value };
      throw wrong(operation, micro);
    case 'w':
    case 'write':
      if (isName(value)) return { op: 'write', key, value };
      throw wrong(operation, micro);
    case 'r':
    case 'read':
      if (value === null || isName(value) || (Array.isArray(value) && value.every(isName)))
        return { op: 'read', key, value: readsAreKnown ? value : undefined };
      throw wrong(operation, micro);
    default:
      throw wrong(operation, micro);
  }
}

function isName(value: unknown): value is string | number {
  return typeof value === 'string' || typeof value === 'number';
}

function wrong(operation: RawOperation, found: PlainValue): TextError {
  return new TextError(
    operation,
    `a transaction is a list of [:append key value], [:w key value] and [:r key value], where keys and values are numbers or texts; this is ${JSON.stringify(found)}.`,
  );
}
