/** Strongly connected components (Tarjan 1972): every cycle lies within one of them. */
import { follow, NOWHERE, type DependencyGraph, type Walk, type WalkState } from './graph.ts';

export interface Components {
  readonly walk: Walk;
  /** The component of each state; `NOWHERE` if it isn't on a cycle of two or more transactions. */
  readonly of: Int32Array;
  /** The states of each component. */
  readonly members: readonly Int32Array[];
}

/** The most steps that finding the components can take. */
export function costOfComponents(
  { vertices, first, target }: DependencyGraph,
  walk: Walk,
  within?: Components,
): number {
  const edges = within?.members.reduce(
    (sum, states) => states.reduce((more, state) => more + first[(state >> 1) + 1]! - first[state >> 1]! + 1, sum),
    0,
  );
  return (walk.separated ? 2 : 1) * (edges ?? vertices + target.length);
}

/**
 * The strongly connected components of a graph.
 * @param within known components to search in, from a walk that allows at least as much as this one
 */
export function findComponents(graph: DependencyGraph, walk: Walk, within?: Components): Components {
  return new Tarjan(graph, walk, within).run();
}

class Tarjan {
  private readonly graph: DependencyGraph;
  private readonly walk: Walk;
  private readonly within: Components | undefined;
  private readonly of: Int32Array;
  private readonly members: Int32Array[] = [];
  /** When each state was first visited, counting from 1; 0 if it wasn't, `CLOSED` once its component is known. */
  private readonly seen: Int32Array;
  /** The earliest state on the stack that each state is known to reach. */
  private readonly low: Int32Array;
  private readonly nextEdge: Int32Array;
  /** States whose component isn't complete yet. */
  private readonly open: Int32Array;
  private opened = 0;
  /** The path from the root to the current state. */
  private readonly path: Int32Array;
  private depth = 0;
  private clock = 0;

  constructor(graph: DependencyGraph, walk: Walk, within: Components | undefined) {
    const states = 2 * graph.vertices;
    this.graph = graph;
    this.walk = walk;
    this.within = within;
    this.of = new Int32Array(states).fill(NOWHERE);
    this.seen = new Int32Array(states);
    this.low = new Int32Array(states);
    this.nextEdge = new Int32Array(states);
    this.open = new Int32Array(states);
    this.path = new Int32Array(states);
  }

  run(): Components {
    for (let transaction = 0; transaction < this.graph.transactions; transaction++) {
      const root = transaction << 1;
      if (this.seen[root] === 0 && (this.within === undefined || this.within.of[root] !== NOWHERE)) this.explore(root);
    }
    return { walk: this.walk, of: this.of, members: this.members };
  }

  private explore(root: WalkState): void {
    const { graph, path, nextEdge, seen, low } = this;
    this.enter(root);
    while (this.depth > 0) {
      const state = path[this.depth - 1]!;
      const edge = nextEdge[state]!;
      if (edge === graph.first[(state >> 1) + 1]) {
        this.leave(state);
        continue;
      }
      nextEdge[state] = edge + 1;
      const next = follow(graph, this.walk, state, edge);
      if (next === NOWHERE || !this.isWithin(state, next)) continue;
      if (seen[next] === 0) this.enter(next);
      else if (seen[next] !== CLOSED && seen[next]! < low[state]!) low[state] = seen[next]!;
    }
  }

  private isWithin(state: WalkState, next: WalkState): boolean {
    return this.within === undefined || this.within.of[state & ~1] === this.within.of[next & ~1];
  }

  private enter(state: WalkState): void {
    this.seen[state] = this.low[state] = ++this.clock;
    this.nextEdge[state] = this.graph.first[state >> 1]!;
    this.open[this.opened++] = state;
    this.path[this.depth++] = state;
  }

  private leave(state: WalkState): void {
    const { path, low, seen } = this;
    this.depth--;
    if (this.depth > 0) {
      const before = path[this.depth - 1]!;
      if (low[state]! < low[before]!) low[before] = low[state]!;
    }
    if (low[state] === seen[state]) this.close(state);
  }

  private close(root: WalkState): void {
    let bottom = this.opened;
    do bottom--;
    while (this.open[bottom] !== root);
    const states = this.open.slice(bottom, this.opened);
    this.opened = bottom;
    for (const state of states) this.seen[state] = CLOSED;
    if (!this.hasSeveralTransactions(states)) return;
    for (const state of states) this.of[state] = this.members.length;
    this.members.push(states.sort());
  }

  /** A transaction may reach itself through a relay, which isn't a cycle. */
  private hasSeveralTransactions(states: Int32Array): boolean {
    let first = NOWHERE;
    for (const state of states) {
      const vertex = state >> 1;
      if (vertex >= this.graph.transactions) continue;
      if (first === NOWHERE) first = vertex;
      else if (vertex !== first) return true;
    }
    return false;
  }
}

const CLOSED = -1;
