/**
 * Determines which isolation levels a recorded history allows when nothing is known about the database.
 * `checkTransactions` infers from the data alone, which says little about registers. This adds two things. If a level
 * respects client order or real time, each register must move forward in that order, so assuming it can disprove the
 * level. And if a value was written more than once, a search for an order of whole transactions decides what inference
 * can't, provided that the history is short enough.
 */
import { checkLinearizability, type LinearizabilityBudget } from '../linearizability/check.ts';
import type { Model } from '../linearizability/model.ts';
import { checkTransactions, type TransactionCheckOptions, type TransactionVerdict } from './check.ts';
import type { Key, MicroOperation, Transaction, TransactionHistory, WrittenValue } from './history.ts';
import { isAtLeast, RULED_OUT_BY, strongestOf, type IsolationLevel } from './levels.ts';

/** A verdict on a history of transactions, with what searches have added to it. */
export interface TransactionJudgment extends TransactionVerdict {
  /** Transactions that no order explains, if a search found that. */
  readonly unexplained: readonly number[];
  /** A value that was read and that several transactions wrote, if it leaves levels undecided. */
  readonly repeated: Repeated | undefined;
}

interface Repeated {
  readonly key: Key;
  readonly value: WrittenValue;
}

/** The assumption about single registers that these levels imply. */
const FORWARD: readonly (readonly [NonNullable<TransactionCheckOptions['registers']>, readonly IsolationLevel[]])[] = [
  ['sequential', ['strong-session-snapshot-isolation', 'strong-session-serializable']],
  ['linearizable', ['strong-snapshot-isolation', 'strict-serializable']],
];

const BUDGET: LinearizabilityBudget = { moves: 300_000, bytes: 200_000_000 };

/**
 * Judges which isolation levels a history satisfies.
 * @param initial the initial value of each register; empty by default
 * @throws UserError for an invalid history
 */
export function judgeTransactions(history: TransactionHistory, initial?: WrittenValue): TransactionJudgment {
  const keys = new Set(history.flatMap(({ operations }) => operations.map(({ key }) => key)));
  const initialValues = new Map(initial === undefined ? [] : [...keys].map((key) => [key, initial]));
  const inferred = checkTransactions(history, { initialValues });
  if (!history.some(({ operations }) => operations.some(({ op }) => op === 'write')))
    return { ...inferred, unexplained: [], repeated: undefined };
  const forward = FORWARD.reduce(
    (verdict, [registers, levels]) =>
      ruleOut(verdict, levels, checkTransactions(history, { initialValues, registers })),
    inferred,
  );
  return search(forward, history, initialValues);
}

/** Adds the result of another check for some levels. If it rules one out, the stronger levels go with it. */
function ruleOut(
  verdict: TransactionVerdict,
  levels: readonly IsolationLevel[],
  other: TransactionVerdict,
): TransactionVerdict {
  const found = levels.filter((level) => other.ruledOut.includes(level) && !verdict.ruledOut.includes(level));
  if (found.length === 0) return verdict;
  const anomalies = other.anomalies.filter(({ name }) => found.some((level) => RULED_OUT_BY[name].includes(level)));
  return { ...without(verdict, found), anomalies: [...verdict.anomalies, ...anomalies] };
}

function without(verdict: TransactionVerdict, levels: readonly IsolationLevel[]): TransactionVerdict {
  const isOut = (level: IsolationLevel) => levels.some((other) => isAtLeast(level, other));
  const { ruledOut, allowed, undecided } = verdict;
  const left = allowed.filter((level) => !isOut(level));
  return {
    ...verdict,
    ruledOut: [...new Set([...ruledOut, ...[...allowed, ...undecided].filter(isOut)])],
    allowed: left,
    undecided: undecided.filter((level) => !isOut(level)),
    strongest: strongestOf(left),
  };
}

function search(
  verdict: TransactionVerdict,
  history: TransactionHistory,
  initialValues: ReadonlyMap<Key, WrittenValue>,
): TransactionJudgment {
  const repeated = findRepeatedValue(history, initialValues);
  const isOpen = (level: IsolationLevel) => !verdict.ruledOut.includes(level);
  const strict = isOpen('strict-serializable') ? findOrder(history, initialValues, true) : undefined;
  if (strict?.kind === 'linearizable') return { ...verdict, unexplained: [], repeated: undefined };
  const serial = isOpen('serializable') ? findOrder(history, initialValues, false) : undefined;
  const conflict = serial?.kind === 'violated' ? serial : strict?.kind === 'violated' ? strict : undefined;
  const judged = without(verdict, [
    ...(strict?.kind === 'violated' ? (['strict-serializable'] as const) : []),
    ...(serial?.kind === 'violated' ? (['serializable'] as const) : []),
  ]);
  const unexplained = conflict?.transactions ?? [];
  if (!repeated) return { ...judged, unexplained, repeated };
  // If versions are ambiguous, a level is allowed only if an order proves it.
  const allowed = judged.allowed.filter((level) => serial?.kind === 'linearizable' && isAtLeast('serializable', level));
  const undecided = [...judged.undecided, ...judged.allowed.filter((level) => !allowed.includes(level))];
  return {
    ...judged,
    allowed,
    undecided,
    strongest: strongestOf(allowed),
    unexplained,
    repeated: undecided.length > 0 ? repeated : undefined,
  };
}

/**
 * Finds a value that was read and has two possible origins: two transactions, or one transaction and the initial value.
 */
function findRepeatedValue(
  history: TransactionHistory,
  initialValues: ReadonlyMap<Key, WrittenValue>,
): Repeated | undefined {
  const identity = ({ key, value }: MicroOperation): string => JSON.stringify([key, value]);
  const writers = new Map<string, number>([...initialValues].map(([key, value]) => [JSON.stringify([key, value]), -1]));
  const repeated = new Set<string>();
  history.forEach(({ operations }, id) => {
    for (const operation of operations) {
      if (operation.op !== 'write') continue;
      const written = identity(operation);
      if ((writers.get(written) ?? id) !== id) repeated.add(written);
      writers.set(written, id);
    }
  });
  const read = history
    .flatMap(({ operations, status }) => (status === 'committed' ? operations : []))
    .find((operation) => operation.op === 'read' && repeated.has(identity(operation)));
  return read && { key: read.key, value: read.value as WrittenValue };
}

type Found =
  | { readonly kind: 'linearizable' | 'undecided' }
  | { readonly kind: 'violated'; readonly transactions: readonly number[] };

/**
 * Searches for an order of whole transactions in which each read returns the current value. Undecided for lists,
 * because inference already covers them.
 */
function findOrder(
  history: TransactionHistory,
  initialValues: ReadonlyMap<Key, WrittenValue>,
  isInTime: boolean,
): Found {
  if (history.some(({ operations }) => operations.some(({ op, value }) => op === 'append' || Array.isArray(value))))
    return { kind: 'undecided' };
  const ids = [...history.keys()].filter((id) => history[id]!.status !== 'aborted');
  const operations = ids.map((id) => {
    const transaction = history[id]!;
    const isKnown = transaction.status === 'committed';
    return {
      process: id,
      input: transaction,
      output: isKnown ? null : undefined,
      invoked: isInTime ? transaction.invoked : 0,
      returned: isKnown ? (isInTime ? transaction.completed : 1) : Infinity,
    };
  });
  const result = checkLinearizability(createDatabaseModel(initialValues), operations, BUDGET);
  return result.kind === 'violated'
    ? { kind: 'violated', transactions: result.conflict.operations.map((operation) => ids[operation]!) }
    : { kind: result.kind };
}

/** All registers as one object whose operations are transactions. */
function createDatabaseModel(
  initial: ReadonlyMap<Key, WrittenValue>,
): Model<ReadonlyMap<Key, WrittenValue>, Transaction, null> {
  return {
    name: 'database',
    initial,
    apply(state, { operations }) {
      const after = new Map(state);
      for (const { op, key, value } of operations) {
        if (op === 'write') after.set(key, value);
        else if (value !== undefined && value !== (after.get(key) ?? null)) return undefined;
      }
      return after;
    },
    key: (state) => JSON.stringify([...state].map((entry) => JSON.stringify(entry)).sort()),
    observes: ({ operations }) => operations.every(({ op }) => op === 'read'),
  };
}
