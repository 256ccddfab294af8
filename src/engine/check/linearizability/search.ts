/**
 * Searches for a linearization with Wing and Gong's algorithm (1993) and Lowe's memory of configurations ("Testing for
 * linearizability", 2017). A doubly linked list holds the invocations and returns of pending operations. An operation
 * that takes effect is removed from it, and put back when the search backtracks. The search stops when its budget is
 * used up, and can be resumed.
 *
 * There are two optimizations. An operation that never changes the state takes effect as soon as it can, without
 * branching: this loses no valid order and saves trying many. Operations of unknown outcome wait in their own list and
 * are tried last, because an order without them leaves more options open. Those that would make no difference aren't
 * tried at all.
 */
import type { Allowance } from './allowance.ts';
import { Effects } from './effects.ts';
import { IMPOSSIBLE, NONE, type SearchedOperations } from './operations.ts';
import { Gate, type Precedence } from './precedence.ts';
import { SeenConfigurations } from './seen.ts';

export type OrderSearchResult =
  | {
      readonly kind: 'found';
      /** Operations in the order in which they take effect. */ readonly order: readonly number[];
    }
  /** No order gets past this event: the return of an operation that can't have taken effect by then. */
  | { readonly kind: 'none'; readonly blockedAt: number }
  | { readonly kind: 'unfinished' };

/** Which kind of operation the search tries next, in this sequence. */
type Phase = 'observing' | 'known' | 'unknown';

const UNFINISHED: OrderSearchResult = { kind: 'unfinished' };
/** The head of the list of completed operations. */
const HEAD = 0;

export class LinearizationSearch {
  private readonly events: Int32Array;
  private readonly operations: SearchedOperations;
  // Two circular lists in which node i + 1 is event i. Node 0 is the head of the list of completed operations, the last
  // node the head of the other list.
  private readonly next: Int32Array;
  private readonly previous: Int32Array;
  private readonly unknownHead: number;
  private readonly invocation: Int32Array;
  /** The node of an operation's return; `HEAD` if it didn't return. */
  private readonly return: Int32Array;
  private readonly observing: Uint8Array;
  private readonly effects: Effects;
  private readonly seen: SeenConfigurations;
  private readonly gate: Gate | undefined;
  // The operations that have taken effect, in order, and the state before each.
  private readonly order: Int32Array;
  private readonly before: Int32Array;
  private depth = 0;
  private readonly starts: readonly number[];
  private start = 0;
  private state: number;
  /** The number of completed operations that haven't taken effect yet. */
  private owed = 0;
  private phase: Phase = 'observing';
  private cursor = HEAD;
  /** The first return in the list. Operations that were invoked after it can't take effect now. */
  private barrier = HEAD;
  private furthest = 0;
  private lookedAt = 0;

  /**
   * @param events from `orderEvents`: id + 1 for an invocation, -(id + 1) for a return
   * @param starts the possible initial states, at least one
   * @param allowance memory for explored configurations
   * @param precedence what is known about the order in advance
   */
  constructor(
    events: Int32Array,
    operations: SearchedOperations,
    starts: readonly number[],
    allowance: Allowance,
    precedence?: Precedence,
  ) {
    const { count } = operations;
    this.events = events;
    this.operations = operations;
    this.next = new Int32Array(events.length + 2);
    this.previous = new Int32Array(events.length + 2);
    this.unknownHead = events.length + 1;
    this.next[this.unknownHead] = this.unknownHead;
    this.previous[this.unknownHead] = this.unknownHead;
    this.invocation = new Int32Array(count);
    this.return = new Int32Array(count);
    this.observing = new Uint8Array(count);
    const invoked: number[] = [];
    events.forEach((event, index) => {
      const node = index + 1;
      if (event > 0) {
        invoked.push(event - 1);
        this.invocation[event - 1] = node;
        if (operations.observes(event - 1)) this.observing[event - 1] = 1;
      } else {
        this.return[-event - 1] = node;
        this.owed++;
      }
    });
    events.forEach((event, index) => {
      const operation = event > 0 ? event - 1 : -event - 1;
      if (this.return[operation] !== HEAD) this.insertBefore(HEAD, index + 1);
      // Leaves out operations that may never take effect and wouldn't change anything.
      else if (!this.observing[operation]) this.insertBefore(this.unknownHead, index + 1);
    });
    this.effects = new Effects(invoked, (operation) => this.return[operation] !== HEAD);
    this.seen = new SeenConfigurations(this.effects, allowance);
    this.gate = precedence && precedence.pairs.length > 0 ? new Gate(precedence, count) : undefined;
    this.order = new Int32Array(count);
    this.before = new Int32Array(count);
    this.starts = starts;
    this.state = starts[0]!;
    this.cursor = this.next[HEAD]!;
  }

  get configurations(): number {
    return this.lookedAt;
  }

  /**
   * Continues the search until it is decided or the budget is spent.
   * @param budget moves of the search, each a fraction of a microsecond
   */
  run(budget: number): OrderSearchResult {
    for (let moves = 0; this.owed > 0; moves++) {
      if (moves >= budget || this.operations.isFull) return UNFINISHED;
      if (!this.move()) return { kind: 'none', blockedAt: this.furthest - 1 };
    }
    return { kind: 'found', order: Array.from(this.order.subarray(0, this.depth)) };
  }

  /** Frees the memory for explored configurations. The search can't be resumed afterwards. */
  release(): void {
    this.seen.release();
  }

  /** Makes one move of the search. Returns false if everything has been tried. */
  private move(): boolean {
    const { cursor, phase } = this;
    if (phase === 'unknown') {
      // Node numbers in both lists follow the order of time.
      if (cursor > this.barrier) return this.backtrack();
      this.tryUnknown(this.events[cursor - 1]! - 1);
      return true;
    }
    const event = this.events[cursor - 1]!;
    if (event > 0) {
      if (phase === 'observing') this.observe(event - 1);
      else this.tryKnown(event - 1);
    } else {
      this.barrier = cursor;
      if (cursor > this.furthest) this.furthest = cursor;
      if (phase === 'observing') this.goOn('known', this.next[HEAD]!);
      else this.goOn('unknown', this.next[this.unknownHead]!);
    }
    return true;
  }

  private goOn(phase: Phase, cursor: number): void {
    this.phase = phase;
    this.cursor = cursor;
  }

  private observe(operation: number): void {
    if (this.observing[operation] && this.after(operation) !== IMPOSSIBLE) {
      this.effects.add(operation);
      this.lift(operation, this.state);
    }
    this.cursor = this.next[this.cursor]!;
  }

  private tryKnown(operation: number): void {
    // Operations that only observe were tried first: this one has taken effect already, or it can't.
    const after = this.observing[operation] ? IMPOSSIBLE : this.after(operation);
    if (after === IMPOSSIBLE || this.isInVain(operation, after) || !this.takeEffect(operation, after))
      this.cursor = this.next[this.cursor]!;
  }

  private tryUnknown(operation: number): void {
    const twin = this.operations.twinOf(operation);
    const after = twin === NONE || this.effects.has(twin) ? this.after(operation) : IMPOSSIBLE;
    // An optional operation that would change nothing is skipped.
    if (
      after === IMPOSSIBLE ||
      after === this.state ||
      this.isInVain(operation, after) ||
      !this.takeEffect(operation, after)
    )
      this.cursor = this.next[this.cursor]!;
  }

  /**
   * Whether the last operation to take effect has an unknown outcome and made no difference: this operation would leave
   * the same state without it. The order without it is tried as well, and leaves more options open.
   */
  private isInVain(operation: number, after: number): boolean {
    const last = this.depth - 1;
    return (
      last >= 0 &&
      this.return[this.order[last]!] === HEAD &&
      this.operations.after(this.before[last]!, operation) === after
    );
  }

  private after(operation: number): number {
    return this.gate && !this.gate.isOpen(operation) ? IMPOSSIBLE : this.operations.after(this.state, operation);
  }

  private takeEffect(operation: number, after: number): boolean {
    this.effects.add(operation);
    if (!this.seen.add(after)) {
      this.effects.delete(operation);
      return false;
    }
    this.lookedAt++;
    this.lift(operation, after);
    this.goOn('observing', this.next[HEAD]!);
    return true;
  }

  /** Removes an operation from its list. */
  private lift(operation: number, after: number): void {
    this.gate?.pass(operation);
    this.order[this.depth] = operation;
    this.before[this.depth++] = this.state;
    this.state = after;
    // Removes the return first, so the invocation's `next` skips both.
    if (this.return[operation] !== HEAD) {
      this.unlink(this.return[operation]!);
      this.owed--;
    }
    this.unlink(this.invocation[operation]!);
  }

  private putBack(): number {
    const operation = this.order[--this.depth]!;
    this.gate?.takeBack(operation);
    this.state = this.before[this.depth]!;
    this.effects.delete(operation);
    this.relink(this.invocation[operation]!);
    if (this.return[operation] !== HEAD) {
      this.relink(this.return[operation]!);
      this.owed++;
    }
    return operation;
  }

  /**
   * Backtracks to the last operation that might as well have come later.
   * @returns false if there is none for any initial state
   */
  private backtrack(): boolean {
    while (this.depth > 0) {
      const operation = this.putBack();
      if (this.observing[operation]) continue;
      if (this.return[operation] === HEAD) this.barrier = this.firstReturn();
      this.goOn(this.return[operation] === HEAD ? 'unknown' : 'known', this.next[this.invocation[operation]!]!);
      return true;
    }
    if (++this.start >= this.starts.length) return false;
    this.state = this.starts[this.start]!;
    this.goOn('observing', this.next[HEAD]!);
    return true;
  }

  private firstReturn(): number {
    let node = this.next[HEAD]!;
    while (this.events[node - 1]! > 0) node = this.next[node]!;
    return node;
  }

  private insertBefore(head: number, node: number): void {
    const { next, previous } = this;
    next[node] = head;
    previous[node] = previous[head]!;
    this.relink(node);
  }

  private unlink(node: number): void {
    const { next, previous } = this;
    next[previous[node]!] = next[node]!;
    previous[next[node]!] = previous[node]!;
  }

  private relink(node: number): void {
    const { next, previous } = this;
    next[previous[node]!] = node;
    previous[next[node]!] = node;
  }
}
