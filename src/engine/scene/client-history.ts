/** The history of a system's clients, and whether it satisfies a consistency model. */
import { checkCausal } from '../check/consistency/causal.ts';
import { checkConvergence } from '../check/consistency/convergence.ts';
import { Meter } from '../check/consistency/meter.ts';
import type { RegisterHistory } from '../check/consistency/register-history.ts';
import { findOrder } from '../check/consistency/sequential.ts';
import { validateHistory, type History } from '../check/history.ts';
import { checkLinearizability, type LinearizabilityBudget } from '../check/linearizability/check.ts';
import type { Model } from '../check/linearizability/model.ts';
import type { TraceEvent } from '../sim/trace.ts';
import { HISTORY_MODELS, isIsolation, type HistoryModel } from './scene.ts';
import type { Truth } from './truth.ts';

export interface ClientHistory {
  /** The object that the clients use, such as "key-value store of whole numbers". */
  readonly object: string;
  /** The consistency models that can be checked. */
  readonly models: readonly HistoryModel[];
  /** Whether an event belongs to the history: an operation begins or ends with it. */
  isOfHistory(event: TraceEvent): boolean;
  /**
   * Builds the clients' history.
   * @param events the events that belong to the history, in order
   */
  historyOf(events: readonly TraceEvent[]): History<unknown, unknown>;
  /** How many results show the effect of a write. @param events as for `historyOf` */
  observationsIn?(events: readonly TraceEvent[]): number;
  /**
   * Judges whether the history satisfies a consistency model.
   * @param events as for `historyOf`
   */
  judge(events: readonly TraceEvent[], model: HistoryModel, budget: LinearizabilityBudget): Truth;
}

interface Reading<Input, Output> extends Pick<ClientHistory, 'isOfHistory'> {
  historyOf(events: readonly TraceEvent[]): History<Input, Output>;
  /** The reads and writes alone, for models that cover nothing else; undefined if clients used other operations. */
  registersOf?(history: History<Input, Output>): RegisterHistory | undefined;
}

/** The clients' history for an object with a known sequential specification. */
export function clientHistory<State, Input, Output>(
  model: Model<State, Input, Output>,
  { isOfHistory, historyOf, registersOf }: Reading<Input, Output>,
): ClientHistory {
  return {
    object: model.name,
    models: HISTORY_MODELS.filter(
      (each) => registersOf || each === 'linearizable' || each === 'sequentially consistent',
    ),
    isOfHistory,
    historyOf,
    // An object that nobody has written to couldn't have given these results.
    observationsIn: (events) =>
      historyOf(events).filter(
        ({ input, output, returned }) => returned < Infinity && model.apply(model.initial, input, output) === undefined,
      ).length,
    judge(events, consistency, budget) {
      if (isIsolation(consistency)) return 'undecided';
      const history = historyOf(inOrder(events));
      switch (consistency) {
        case 'linearizable':
          return isLinearizable(model, history, budget);
        case 'sequentially consistent':
          return isSequential(model, history, budget);
        case 'causally consistent':
        case 'convergent': {
          const registers = registersOf?.(history);
          if (!registers) return 'undecided';
          const { kind } =
            consistency === 'causally consistent' ? checkCausal(registers, 'CM', budget) : checkConvergence(registers);
          return kind === 'undecided' ? kind : kind === 'holds';
        }
      }
    },
  };
}

/**
 * Replaces the time of each event by its index. Suppose a write is answered at 5 ms, which makes another client read at
 * 5 ms. By time the two would overlap, and a stale read would pass.
 */
function inOrder(events: readonly TraceEvent[]): readonly TraceEvent[] {
  return events.map((event, index) => ({ ...event, time: index }));
}

/** Checks sequential consistency like `checkSequential`, but gives no reason. */
function isSequential<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
  budget: LinearizabilityBudget,
): Truth {
  validateHistory(history);
  return (
    new Meter(budget).attempt(budget.moves, (meter) => findOrder(model, history, meter, []) !== undefined) ??
    'undecided'
  );
}

function isLinearizable<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
  budget: LinearizabilityBudget,
): Truth {
  const { kind } = checkLinearizability(model, history, budget);
  return kind === 'undecided' ? kind : kind === 'linearizable';
}
