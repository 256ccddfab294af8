/** Finds the shortest cycle of a kind within a strongly connected component. */
import type { EdgeBudget } from './budget.ts';
import type { Components } from './components.ts';
import { follow, NOWHERE, type DependencyGraph, type WalkState } from './graph.ts';

/** One dependency of a cycle, no matter how many relays it passes through. */
export interface CycleLink {
  readonly from: number;
  readonly to: number;
  readonly kind: number;
  readonly fromOperation: number;
  readonly toOperation: number;
}

export interface Sought {
  /** The kinds allowed for the first edge. */
  readonly first: number;
  /** The kinds allowed for all other edges. */
  readonly rest: number;
  /** The most dependencies that a cycle may have. */
  readonly longest?: number;
  /** Whether any component that contains a suitable first edge is certain to have such a cycle. */
  readonly isCertain: boolean;
}

export type CycleResult =
  | { readonly kind: 'found'; readonly links: readonly CycleLink[]; readonly isShortest: boolean }
  | { readonly kind: 'none' }
  | { readonly kind: 'unfinished' };

const NONE: CycleResult = { kind: 'none' };

/** A queue of states, in the order in which they were added. */
class Queue {
  private readonly states: Int32Array;
  private count = 0;

  constructor(most: number) {
    this.states = new Int32Array(most);
  }

  get size(): number {
    return this.count;
  }

  at(index: number): WalkState {
    return this.states[index]!;
  }

  push(state: WalkState): void {
    this.states[this.count++] = state;
  }

  clear(): void {
    this.count = 0;
  }
}

export class CycleSearch {
  private readonly graph: DependencyGraph;
  private readonly budget: EdgeBudget;
  /** The last search that reached each state, the state before it, and the edge between them. */
  private readonly seen: Int32Array;
  private readonly before: Int32Array;
  private readonly via: Int32Array;
  /** The last search that found a way from each relay back to the start, and the last edge of that way. */
  private readonly returns: Int32Array;
  private readonly returnEdge: Int32Array;
  /** The states at the current distance, and those at the next. */
  private current: Queue;
  private next: Queue;
  private searches = 0;
  /** Whether the last search left out cycles because of their length. */
  private wasCutShort = false;

  constructor(graph: DependencyGraph, budget: EdgeBudget) {
    const states = 2 * graph.vertices;
    this.graph = graph;
    this.budget = budget;
    this.seen = new Int32Array(states);
    this.before = new Int32Array(states);
    this.via = new Int32Array(states);
    this.returns = new Int32Array(states);
    this.returnEdge = new Int32Array(states);
    this.current = new Queue(states);
    this.next = new Queue(states);
  }

  /**
   * Tries each transaction of a component as the start, with a length limit that doubles. Most cycles are short, and
   * the first one found limits all later searches.
   */
  shortest(components: Components, component: number, sought: Sought): CycleResult {
    const members = components.members[component]!;
    const longest = Math.min(sought.longest ?? Infinity, members.length);
    // This search uses half of what is left, so a hard component leaves something for the others.
    const stopAt = this.budget.spent + this.budget.remaining / 2;
    const all = members.filter((state) => this.canBegin(components, state, sought));
    let open: Iterable<number> = all;
    let best: CycleLink[] | undefined;
    for (let bound = 2; ; bound *= 2) {
      const still: number[] = [];
      for (const start of open) {
        if (this.budget.spent >= stopAt)
          return best ? { kind: 'found', links: best, isShortest: false } : this.first(components, all, sought);
        const links = this.search(
          components,
          start,
          sought,
          Math.min(bound, longest, best ? best.length - 1 : Infinity),
        );
        if (links?.length === 2) return { kind: 'found', links, isShortest: true };
        if (links) best = links;
        else if (this.wasCutShort) still.push(start);
      }
      if (best) return { kind: 'found', links: best, isShortest: true };
      if (still.length === 0 || bound >= longest) return NONE;
      open = still;
    }
  }

  /** Finds any cycle, for when the budget is too small to look for the shortest. */
  private first(components: Components, starts: Int32Array, sought: Sought): CycleResult {
    if (!sought.isCertain) return { kind: 'unfinished' };
    for (const start of starts) {
      const links = this.search(components, start, sought, Infinity);
      if (links) return { kind: 'found', links, isShortest: false };
    }
    return NONE;
  }

  private canBegin(components: Components, state: WalkState, { first }: Sought): boolean {
    const { graph } = this;
    const vertex = state >> 1;
    if (vertex >= graph.transactions || (state & 1) === 1) return false;
    for (let edge = graph.first[vertex]!; edge < graph.first[vertex + 1]!; edge++) {
      if ((graph.kind[edge]! & first) === 0) continue;
      const next = follow(graph, components.walk, state, edge);
      if (next !== NOWHERE && components.of[next] === components.of[state]) return true;
    }
    return false;
  }

  /** Breadth-first search for a shortest cycle through `start` with at most `bound` dependencies. */
  private search(
    components: Components,
    start: WalkState,
    { first, rest }: Sought,
    bound: number,
  ): CycleLink[] | undefined {
    const { transactions } = this.graph;
    this.searches++;
    this.wasCutShort = false;
    this.current.clear();
    this.current.push(start);
    for (let length = 0; this.current.size > 0; length++) {
      const { current, next } = this;
      const kinds = length === 0 ? first : rest;
      next.clear();
      // Leaving a relay adds no dependency, so the next states have the same distance and join the current queue.
      for (let i = 0; i < current.size; i++) {
        const links =
          current.at(i) >> 1 >= transactions
            ? this.expand(components, start, current.at(i), kinds, length, current)
            : undefined;
        if (links) return links;
      }
      this.wasCutShort ||= length >= bound;
      for (let i = 0; i < current.size && length < bound; i++) {
        const links =
          current.at(i) >> 1 < transactions
            ? this.expand(components, start, current.at(i), kinds, length + 1, next)
            : undefined;
        if (links) return links;
      }
      [this.current, this.next] = [next, current];
    }
    return undefined;
  }

  /**
   * Adds all unvisited states that a state leads to.
   * @param length the distance of those states, in dependencies
   * @returns the cycle that this closes, if any
   */
  private expand(
    components: Components,
    start: WalkState,
    state: WalkState,
    kinds: number,
    length: number,
    into: Queue,
  ): CycleLink[] | undefined {
    const { graph, seen, returns, searches } = this;
    const vertex = state >> 1;
    const last = graph.first[vertex + 1]!;
    this.budget.spend(last - graph.first[vertex]! + 1);
    for (let edge = graph.first[vertex]!; edge < last; edge++) {
      if (vertex < graph.transactions && (graph.kind[edge]! & kinds) === 0) continue;
      const next = follow(graph, components.walk, state, edge);
      if (next === NOWHERE || components.of[next] !== components.of[start]) continue;
      if (length === 1 && next >> 1 === start >> 1) {
        // Through a relay, a transaction can lead straight back to itself. Only other transactions may use that way to
        // close a cycle.
        if (next === start) this.markReturn(start, state, edge);
        continue;
      }
      const isReturn = length > 1 && returns[next] === searches;
      if (next === start || isReturn) return this.linksTo(start, state, edge, isReturn ? this.returnEdge[next]! : edge);
      if (seen[next] === searches) continue;
      seen[next] = searches;
      this.before[next] = state;
      this.via[next] = edge;
      into.push(next);
    }
    return undefined;
  }

  private markReturn(start: WalkState, relay: WalkState, edge: number): void {
    for (let state = relay; state !== start; state = this.before[state]!) {
      this.returns[state] = this.searches;
      this.returnEdge[state] = edge;
    }
  }

  /** The dependencies from `start` to `state`, then through `edge` back to `start`, ending with `lastEdge`. */
  private linksTo(start: WalkState, state: WalkState, edge: number, lastEdge: number): CycleLink[] {
    const { graph } = this;
    const links: CycleLink[] = [];
    let to = start >> 1;
    let arrival = lastEdge;
    for (let at = state, by = edge; ; by = this.via[at]!, at = this.before[at]!) {
      const vertex = at >> 1;
      if (vertex >= graph.transactions) continue;
      links.push({
        from: vertex,
        to,
        kind: graph.kind[by]!,
        fromOperation: graph.fromOperation[by]!,
        toOperation: graph.toOperation[arrival]!,
      });
      if (at === start) return links.reverse();
      to = vertex;
      arrival = this.via[at]!;
    }
  }
}
