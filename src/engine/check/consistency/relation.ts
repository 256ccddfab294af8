/** Events and the arrows between them, numbered in the order in which they were added. */
import type { EdgeKind } from './verdict.ts';

export interface RelationEdge {
  readonly from: number;
  readonly to: number;
  readonly kind: EdgeKind;
  /** The event from which the arrow follows, if the arrow is derived. */
  readonly via?: number;
  /** A derived arrow follows from arrows whose numbers are smaller than this one. */
  readonly since?: number;
}

const NONE = -1;
/** The most events from which to search for a shortest cycle. */
const MAX_STARTS = 64;

export class Relation {
  readonly size: number;
  private readonly arrows: RelationEdge[] = [];
  // Linked lists: the last arrow of each event, and for each arrow the previous one.
  private readonly last: Int32Array;
  private readonly before: number[] = [];

  /** @param size the number of events, which are numbered from 0 */
  constructor(size: number, arrows: readonly RelationEdge[] = []) {
    this.size = size;
    this.last = new Int32Array(size).fill(NONE);
    for (const arrow of arrows) this.add(arrow);
  }

  get count(): number {
    return this.arrows.length;
  }

  add(arrow: RelationEdge): void {
    this.before.push(this.last[arrow.from]!);
    this.last[arrow.from] = this.arrows.push(arrow) - 1;
  }

  at(number: number): RelationEdge {
    return this.arrows[number]!;
  }

  copy(): Relation {
    return new Relation(this.size, this.arrows);
  }

  /** A topological order of the events; undefined if there is a cycle. */
  order(): Int32Array | undefined {
    const order = this.peel();
    return order.length === this.size ? order : undefined;
  }

  /** Calls back with the target of each arrow that leaves an event. */
  forEachFrom(event: number, call: (to: number) => void): void {
    for (let arrow = this.last[event]!; arrow !== NONE; arrow = this.before[arrow]!) call(this.arrows[arrow]!.to);
  }

  /**
   * A short cycle, as numbers of arrows; undefined if there is none. It is the shortest through any of the first events
   * that may be on a cycle.
   */
  cycle(): readonly number[] | undefined {
    let shortest: Way | undefined;
    for (const start of this.onCycles()) {
      const way = this.shortest(start, start, Infinity);
      if (way && (!shortest || way.length < shortest.length)) shortest = way;
      if (shortest?.length === 2) break;
    }
    return shortest?.arrows;
  }

  /**
   * A shortest path with at least one arrow, as numbers of arrows.
   * @param below ignores arrows with this number or a greater one
   */
  way(from: number, to: number, below = Infinity): readonly number[] | undefined {
    return this.shortest(from, to, below)?.arrows;
  }

  /** Session order is transitive, so consecutive session arrows count as one step. */
  private shortest(from: number, to: number, below: number): Way | undefined {
    // A state of the search is an event plus whether a session arrow led to it.
    const reached = new Int32Array(2 * this.size).fill(NONE);
    const arrowTo = new Int32Array(2 * this.size);
    const stateBefore = new Int32Array(2 * this.size);
    let states = [2 * from];
    for (let length = 1; states.length > 0; length++) {
      const next: number[] = [];
      // `states` grows during the loop: session arrows add states at the same distance.
      for (const state of states) {
        if (length > 1 && state >> 1 === to)
          return { length: length - 1, arrows: tracePath(state, 2 * from, arrowTo, stateBefore) };
        for (let arrow = this.last[state >> 1]!; arrow !== NONE; arrow = this.before[arrow]!) {
          if (arrow >= below) continue;
          const isSession = this.arrows[arrow]!.kind === 'session';
          const end = 2 * this.arrows[arrow]!.to + (isSession ? 1 : 0);
          const isSameLength = isSession && (state & 1) === 1;
          const endLength = isSameLength ? length - 1 : length;
          if (reached[end] !== NONE && reached[end]! <= endLength) continue;
          reached[end] = endLength;
          arrowTo[end] = arrow;
          stateBefore[end] = state;
          (isSameLength ? states : next).push(end);
        }
      }
      states = next.filter((state) => reached[state] === length);
    }
    return undefined;
  }

  /**
   * Peels off events without incoming arrows, then those that only these led to, and so on. Events on a cycle or behind
   * one are never reached.
   */
  private peel(): Int32Array {
    const incoming = new Int32Array(this.size);
    for (const { to } of this.arrows) incoming[to]!++;
    const order = new Int32Array(this.size);
    let count = 0;
    for (let event = 0; event < this.size; event++) if (incoming[event] === 0) order[count++] = event;
    for (let next = 0; next < count; next++) {
      this.forEachFrom(order[next]!, (to) => {
        if (--incoming[to]! === 0) order[count++] = to;
      });
    }
    return order.subarray(0, count);
  }

  /** Starting points for the search: one event that is certainly on a cycle, and some that may be. */
  private onCycles(): readonly number[] {
    const isOut = new Uint8Array(this.size);
    for (const event of this.peel()) isOut[event] = 1;
    // To peel off dead ends, reverse the arrows.
    const reversed = new Relation(
      this.size,
      this.arrows.map(({ from, to, kind }) => ({ from: to, to: from, kind })),
    );
    for (const event of reversed.peel()) isOut[event] = 1;
    const left: number[] = [];
    for (let event = 0; event < this.size && left.length < MAX_STARTS; event++)
      if (isOut[event] === 0) left.push(event);
    return left.length === 0 ? [] : [this.walkRound(left[0]!, isOut), ...left];
  }

  /** Each remaining event has an arrow to another remaining one, so following them must end in a cycle. */
  private walkRound(start: number, isOut: Uint8Array): number {
    const seen = new Set<number>();
    let event = start;
    while (!seen.has(event)) {
      seen.add(event);
      let arrow = this.last[event]!;
      while (isOut[this.arrows[arrow]!.to] === 1) arrow = this.before[arrow]!;
      event = this.arrows[arrow]!.to;
    }
    return event;
  }
}

interface Way {
  readonly length: number;
  readonly arrows: readonly number[];
}

/** The arrows that lead to a state. */
function tracePath(end: number, start: number, arrowTo: Int32Array, stateBefore: Int32Array): number[] {
  const arrows: number[] = [];
  let state = end;
  do {
    arrows.push(arrowTo[state]!);
    state = stateBefore[state]!;
  } while (state !== start);
  return arrows.reverse();
}
