/**
 * Determines which isolation levels a history of transactions allows. Dependencies between transactions are inferred
 * from their reads, as in Elle (Kingsbury and Alvaro, VLDB 2020), and cycles are named as by Adya (1999). Every
 * reported anomaly is real, or something worse happened. So a level that is ruled out can't explain the history, no
 * matter how the database works. A level is allowed if nothing contradicts it. If reads don't settle the order of
 * writes, that isn't a proof.
 */
import type { Anomaly, AnomalyName, FamilyName } from './anomalies.ts';
import { EdgeBudget } from './budget.ts';
import { Findings } from './findings.ts';
import { GraphBuilder } from './graph.ts';
import { validateTransactions, type Key, type TransactionHistory, type WrittenValue } from './history.ts';
import { huntCycles } from './hunt.ts';
import { indexKeys } from './keys.ts';
import { isAtLeast, LEVEL_NAMES, LEVELS, strongestOf, type IsolationLevel, type LevelOrder } from './levels.ts';
import { relateList } from './lists.ts';
import { assumeCommittedIfRead, observeReads } from './observe.ts';
import { relateProcesses, relateRealTime } from './orders.ts';
import { relateRegister, type RegisterAssumption } from './registers.ts';
import { CommitStatuses } from './commit-statuses.ts';

export interface TransactionCheckOptions {
  /** Whether clients run their transactions in order, so levels that require this are judged. True by default. */
  readonly processOrder?: boolean;
  /** Whether all times come from one clock, so levels that require real-time order are judged. True by default. */
  readonly realTimeOrder?: boolean;
  /** The assumption about each single register; none by default. */
  readonly registers?: RegisterAssumption;
  /** The initial values of registers. Keys that aren't listed start empty. */
  readonly initialValues?: ReadonlyMap<Key, WrittenValue>;
  /** How many steps along dependencies the search for cycles may take. */
  readonly steps?: number;
  /** The most witnesses to return for each anomaly. */
  readonly witnesses?: number;
}

export interface TransactionVerdict {
  /** The anomalies that were found, the worst first. */
  readonly anomalies: readonly Anomaly[];
  /**
   * How often each anomaly was found, including those without a witness. Cycles count once per strongly connected
   * component.
   */
  readonly counts: Readonly<Partial<Record<AnomalyName, number>>>;
  /** Everything that was found, under its specific and its general names. */
  readonly names: readonly (AnomalyName | FamilyName)[];
  /** Each judged level is in one of these three lists, weaker levels first. */
  readonly ruledOut: readonly IsolationLevel[];
  readonly allowed: readonly IsolationLevel[];
  /** Levels for which the budget didn't suffice. */
  readonly undecided: readonly IsolationLevel[];
  /** The allowed levels that no other allowed level implies. */
  readonly strongest: readonly IsolationLevel[];
  /** The coverage: transactions that count as committed, and steps along dependencies. */
  readonly covered: { readonly transactions: number; readonly steps: number };
}

const GENEROUS_STEPS = 200_000_000;
const MAX_WITNESSES = 20;

/**
 * Finds the anomalies in a history of transactions.
 * @throws UserError for an invalid history, or one from which nothing can be inferred
 */
export function checkTransactions(
  history: TransactionHistory,
  options: TransactionCheckOptions = {},
): TransactionVerdict {
  const {
    processOrder = true,
    realTimeOrder = true,
    registers = 'none',
    initialValues = new Map<Key, WrittenValue>(),
    steps = GENEROUS_STEPS,
    witnesses = MAX_WITNESSES,
  } = options;
  validateTransactions(history);
  const keys = indexKeys(history, initialValues);
  const statuses = new CommitStatuses(history.map(({ status }) => status));
  const findings = new Findings(statuses, witnesses);
  const graph = new GraphBuilder(history.length);
  const budget = new EdgeBudget(steps);
  const orders: readonly LevelOrder[] = [
    'none',
    ...(processOrder ? (['process'] as const) : []),
    ...(realTimeOrder ? (['real-time'] as const) : []),
  ];

  assumeCommittedIfRead(history, keys, statuses);
  observeReads(history, keys, statuses, findings);
  for (const record of keys.values()) {
    if (record.kind === 'list') relateList(record, { history, statuses, graph, findings });
    else relateRegister(record, registers, { history, statuses, graph, findings }, budget);
  }
  if (processOrder) relateProcesses(history, statuses, graph);
  if (realTimeOrder) relateRealTime(history, statuses, graph);
  const undecided = huntCycles(history, graph.build(), orders, findings, budget);
  return verdictOf(findings, orders, undecided, { transactions: statuses.count, steps: budget.spent });
}

function verdictOf(
  findings: Findings,
  orders: readonly LevelOrder[],
  open: readonly IsolationLevel[],
  covered: TransactionVerdict['covered'],
): TransactionVerdict {
  const judged = LEVEL_NAMES.filter((level) => orders.includes(LEVELS[level].order));
  const ruledOut = judged.filter((level) => findings.isRuledOut(level));
  // If a weaker level is undecided, so are the levels that imply it.
  const undecided = judged.filter(
    (level) => !findings.isRuledOut(level) && open.some((other) => isAtLeast(level, other)),
  );
  const allowed = judged.filter((level) => !findings.isRuledOut(level) && !undecided.includes(level));
  return {
    anomalies: findings.list(),
    counts: findings.counts(),
    names: findings.names(),
    ruledOut,
    allowed,
    undecided,
    strongest: strongestOf(allowed),
    covered,
  };
}
