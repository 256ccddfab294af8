/**
 * Checks whether a history is linearizable (Herlihy and Wing, 1990). Of the independent parts of an object, those that
 * need a search take turns, with a budget that doubles each round, so an easy violation is found without waiting for a
 * hard part.
 */
import { orderEvents, validateHistory, type History, type Operation } from '../history.ts';
import { Allowance } from './allowance.ts';
import { contradiction, type LinearizabilityAnomaly, type Contradiction } from './direct/timeline.ts';
import type { Model } from './model.ts';
import { isContradictory, type Precedence } from './precedence.ts';
import { findShortestPrefix } from './prefix.ts';
import { LinearizationSearch, type OrderSearchResult } from './search.ts';
import { States } from './states.ts';
import { findUnwritten } from './unwritten.ts';
import { narrow, extractWindow, type HistoryWindow } from './window.ts';

export type Linearizability =
  /**
   * Per part of the object, the ids of its operations in the order in which they take effect. Operations of unknown
   * outcome that needn't take effect are left out.
   */
  | { readonly kind: 'linearizable'; readonly orders: ReadonlyMap<string, readonly number[]> }
  | { readonly kind: 'violated'; readonly conflict: UnexplainedWindow }
  | { readonly kind: 'undecided'; /** Configurations explored. */ readonly configurations: number };

/**
 * The smallest window found in which no order of the operations explains their outputs, for any state before it. A
 * window at the beginning of the history starts from the initial state. With an anomaly, it isn't a window but the few
 * operations that show the anomaly.
 */
export interface UnexplainedWindow {
  readonly part: string;
  readonly from: number;
  /** The return that no order reaches. */
  readonly until: number;
  /** The operations that overlap the window. No order of them is valid. */
  readonly operations: readonly number[];
  /** The operation that returns at `until`. */
  readonly culprit: number;
  /** What is wrong with the culprit's output, if that was found without a search. */
  readonly anomaly?: LinearizabilityAnomaly;
}

export interface LinearizabilityBudget {
  /** Moves of the search over all parts. Narrowing down a violation may take a few million more. */
  readonly moves: number;
  /**
   * Memory in addition to the history and data proportional to it. Half is for explored configurations; when it is
   * full, the search continues without remembering more. States of the object must be remembered, so if they use up the
   * rest, the check ends undecided.
   */
  readonly bytes: number;
}

const GENEROUS: LinearizabilityBudget = { moves: 50_000_000, bytes: 1_000_000_000 };
/** Moves for each part in the first round. */
const FIRST_TURN = 4096;
/** The most moves for the search that locates a violation without knowledge about the order. */
const MAX_MOVES = 2_000_000;
/** Moves between two points at which a check can pause: a few tenths of a millisecond. */
const SLICE = 2048;

/**
 * Checks whether a history is linearizable.
 * @throws UserError for an invalid history
 */
export function checkLinearizability<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
  budget: LinearizabilityBudget = GENEROUS,
): Linearizability {
  const check = new LinearizabilityCheck(model, history, budget);
  for (;;) {
    const verdict = check.run(Infinity);
    if (verdict) return verdict;
  }
}

/** A check that can pause, so others get a turn, and can be dropped at any pause. */
export class LinearizabilityCheck<State, Input, Output> {
  private readonly budget: LinearizabilityBudget;
  private readonly forConfigurations: Allowance;
  private readonly forStates: Allowance;
  private readonly slices: Generator<number, Linearizability>;
  private moves = 0;
  private verdict: Linearizability | undefined;

  /** @throws UserError for an invalid history */
  constructor(
    model: Model<State, Input, Output>,
    history: History<Input, Output>,
    budget: LinearizabilityBudget = GENEROUS,
  ) {
    validateHistory(history);
    this.budget = budget;
    this.forConfigurations = new Allowance(budget.bytes / 2);
    this.forStates = new Allowance(budget.bytes / 2);
    this.slices = this.check(model, split(model, history));
  }

  /** Bytes held for explored configurations and object states. */
  get bytes(): number {
    return this.forConfigurations.held + this.forStates.held;
  }

  /** Continues for about this many moves, each a fraction of a microsecond. Undefined if it isn't decided by then. */
  run(moves: number): Linearizability | undefined {
    for (const end = this.moves + moves; !this.verdict && this.moves < end;) {
      const slice = this.slices.next();
      if (slice.done) this.verdict = slice.value;
      else this.moves += slice.value;
    }
    return this.verdict;
  }

  /** Runs the check in slices, and yields the number of moves in each. */
  private *check(
    model: Model<State, Input, Output>,
    shares: readonly Share<Input, Output>[],
  ): Generator<number, Linearizability> {
    const orders = new Map<string, readonly number[]>();
    const hard: Share<Input, Output>[] = [];
    for (const share of shares) {
      const unwritten = findUnwritten(model, share.history);
      const decision = unwritten === undefined ? model.decide?.(share.history) : contradiction('unwritten', unwritten);
      if (decision?.kind === 'contradiction') return { kind: 'violated', conflict: conflictOf(share, decision) };
      if (decision) orders.set(share.name, idsOf(share, decision.order));
      else hard.push(share);
    }
    let configurations = 0;
    let open: Iterable<Part<State, Input, Output>> = this.partsOf(model, hard);
    for (let turn = FIRST_TURN; orders.size < shares.length; turn *= 2) {
      const still: Part<State, Input, Output>[] = [];
      for (const part of open) {
        const before = part.configurations;
        const result = yield* this.giveTurn(part, turn);
        configurations += part.configurations - before;
        if (result.kind === 'none') return { kind: 'violated', conflict: yield* part.conflict(result.blockedAt) };
        const refuted = result.kind === 'unfinished' && turn === FIRST_TURN && model.refute?.(part.share.history);
        if (refuted) return { kind: 'violated', conflict: conflictOf(part.share, refuted) };
        if (result.kind === 'found') orders.set(part.share.name, idsOf(part.share, result.order));
        else if (this.moves >= this.budget.moves || part.isFull) return { kind: 'undecided', configurations };
        else still.push(part);
      }
      open = still;
    }
    return { kind: 'linearizable', orders };
  }

  /** Yields the parts one at a time, because there may be a million, of which most are finished in their first turn. */
  private *partsOf(
    model: Model<State, Input, Output>,
    shares: readonly Share<Input, Output>[],
  ): Generator<Part<State, Input, Output>> {
    for (const share of shares) yield new Part(model, share, this.forConfigurations, this.forStates);
  }

  private *giveTurn(part: Part<State, Input, Output>, moves: number): Generator<number, OrderSearchResult> {
    for (let left = moves; ; left -= SLICE) {
      const result = part.search(SLICE);
      if (result.kind !== 'unfinished') part.release();
      else yield SLICE;
      if (result.kind !== 'unfinished' || left <= SLICE || this.moves >= this.budget.moves || part.isFull)
        return result;
    }
  }
}

interface Share<Input, Output> {
  readonly name: string;
  /** The indexes of the part's operations in the whole history. */
  readonly ids: readonly number[];
  readonly history: History<Input, Output>;
}

/** Maps the operations of a part to their ids in the whole history. */
function idsOf({ ids }: Share<unknown, unknown>, operations: readonly number[]): readonly number[] {
  return operations.map((operation) => ids[operation]!);
}

function conflictOf(
  share: Share<unknown, unknown>,
  { anomaly, culprit, operations }: Contradiction,
): UnexplainedWindow {
  const { name, ids, history } = share;
  return {
    part: name,
    from: operations.reduce((first, id) => Math.min(first, history[id]!.invoked), Infinity),
    until: history[culprit]!.returned,
    operations: idsOf(share, operations),
    culprit: ids[culprit]!,
    anomaly,
  };
}

class Part<State, Input, Output> {
  readonly share: Share<Input, Output>;
  private readonly events: Int32Array;
  private readonly states: States<unknown, Input, Output>;
  private readonly forConfigurations: Allowance;
  private readonly model: Model<State, Input, Output>;
  private readonly precedence: Precedence | undefined;
  private readonly isContradictory: boolean;
  private readonly linearization: LinearizationSearch;

  constructor(
    model: Model<State, Input, Output>,
    share: Share<Input, Output>,
    forConfigurations: Allowance,
    forStates: Allowance,
  ) {
    const { history } = share;
    this.share = share;
    this.events = orderEvents(history);
    this.states = new States(model.compact ? { ...model, ...model.compact(history) } : model, history, forStates);
    this.forConfigurations = forConfigurations;
    this.model = model;
    this.precedence = model.precedence?.(history);
    this.isContradictory =
      this.precedence !== undefined && isContradictory(this.precedence, this.events, history.length);
    this.linearization = new LinearizationSearch(
      this.events,
      this.states,
      [this.states.initial],
      forConfigurations,
      this.precedence,
    );
  }

  get configurations(): number {
    return this.linearization.configurations;
  }

  get isFull(): boolean {
    return this.states.isFull;
  }

  search(moves: number): OrderSearchResult {
    if (this.isContradictory) return { kind: 'none', blockedAt: this.events.length - 1 };
    return this.linearization.run(moves);
  }

  release(): void {
    this.linearization.release();
  }

  *conflict(blockedAt: number): Generator<number, UnexplainedWindow> {
    const { name, ids, history } = this.share;
    const { first, last, operations } = yield* this.window(blockedAt);
    const culprit = -this.events[last]! - 1;
    return {
      part: name,
      from: timeOf(history, this.events[first]!),
      until: history[culprit]!.returned,
      operations: idsOf(this.share, operations),
      culprit: ids[culprit]!,
    };
  }

  private *window(blockedAt: number): Generator<number, HistoryWindow> {
    const { events, states, forConfigurations } = this;
    if (!this.precedence || this.precedence.pairs.length === 0)
      return yield* narrow(events, states, blockedAt, forConfigurations);
    // What is known about the order comes from the whole history, so the search for the place of the violation runs
    // without it. If that takes too long, the same check runs on shorter and shorter prefixes.
    const search = new LinearizationSearch(events, states, [states.initial], forConfigurations);
    for (let moves = 0; moves < MAX_MOVES && !states.isFull; moves += SLICE) {
      const result = search.run(SLICE);
      yield SLICE;
      if (result.kind !== 'none') continue;
      search.release();
      return yield* narrow(events, states, result.blockedAt, forConfigurations);
    }
    search.release();
    const last = yield* findShortestPrefix(this.model, this.share.history, events, states, forConfigurations);
    return { first: 0, last, operations: extractWindow(events, 0, last).ids };
  }
}

function timeOf(history: History<unknown, unknown>, event: number): number {
  return event > 0 ? history[event - 1]!.invoked : history[-event - 1]!.returned;
}

function split<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
): Share<Input, Output>[] {
  const shares = new Map<string, { name: string; ids: number[]; history: Operation<Input, Output>[] }>();
  history.forEach((operation, id) => {
    const name = model.partOf?.(operation.input) ?? '';
    const share = shares.get(name) ?? { name, ids: [], history: [] };
    share.ids.push(id);
    share.history.push(operation);
    shares.set(name, share);
  });
  return [...shares.values()];
}
