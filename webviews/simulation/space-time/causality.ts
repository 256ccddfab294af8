/**
 * Lamport's happens-before ("Time, Clocks, and the Ordering of Events in a Distributed System", 1978), computed with
 * the vector clocks of Fidge and Mattern. A node only learns about others through deliveries, so there is one clock per
 * delivery, not per event. For 100,000 events on six nodes, that takes about a megabyte.
 *
 * This runs in the panel, which has the necessary columns anyway, so selecting an event needs no request.
 */
import { NONE, type Columns } from './columns.ts';
import { bisect, ensureCapacity } from './numbers.ts';

/**
 * The past and future of an event on each node's line: everything up to one index, and everything from another one
 * on.
 */
export interface Reach {
  readonly event: number;
  /** How many of each line's first events could have caused the event, including the event itself. */
  readonly past: Int32Array;
  /** The index on each line from which on the event could have caused everything. */
  readonly future: Int32Array;
  /** The number of events in the past, without the event itself. */
  readonly pastCount: number;
  readonly futureCount: number;
}

export class Causality {
  private readonly columns: Columns;
  private done = 0;
  /**
   * The clock after each delivery, with one number per node. The first clock is for nodes that haven't received
   * anything.
   */
  private clocks: Int32Array<ArrayBuffer>;
  private clockCount = 1;
  /** The number of each event's clock. */
  private clockOf = new Int32Array(1024);
  /** The latest clock of each node. */
  private readonly latest: Int32Array;

  constructor(columns: Columns) {
    this.columns = columns;
    this.clocks = new Int32Array(columns.nodes * 64);
    this.latest = new Int32Array(columns.nodes);
  }

  /** Adds the events that have arrived since the last call. */
  extend(): void {
    const { columns } = this;
    this.clockOf = ensureCapacity(this.clockOf, columns.length);
    for (; this.done < columns.length; this.done++) {
      const line = columns.lineOf(this.done);
      if (line === columns.nodes) continue;
      if (columns.wayOf(this.done) === 'arrives') this.learn(line, columns.causeOf(this.done));
      this.clockOf[this.done] = this.latest[line]!;
    }
  }

  /** Computes an event's past and future. Returns null for events of the network, which no node knows about. */
  reachOf(event: number): Reach | null {
    const { columns } = this;
    const { nodes } = columns;
    const line = columns.lineOf(event);
    if (line === nodes) return null;
    const index = columns.indexOf(event);
    const past = Int32Array.from({ length: nodes }, (_, other) =>
      other === line ? index + 1 : this.known(event, other),
    );
    const future = Int32Array.from({ length: nodes }, (_, other) => {
      const events = columns.lines[other]!;
      if (other === line) return index + 1;
      return bisect(0, events.length, (otherIndex) => this.known(events.at(otherIndex), line) > index);
    });
    const sum = (count: (other: number) => number): number => past.reduce((total, _, other) => total + count(other), 0);
    return {
      event,
      past,
      future,
      pastCount: sum((other) => past[other]!) - 1,
      futureCount: sum((other) => columns.lines[other]!.length - future[other]!),
    };
  }

  /** How many events on another node's line happened before an event. */
  private known(event: number, other: number): number {
    return this.clocks[this.clockOf[event]! * this.columns.nodes + other]!;
  }

  /** On a delivery, the receiver learns everything that the sender knew, and about the sending itself. */
  private learn(line: number, cause: number): void {
    const { columns } = this;
    const { nodes } = columns;
    if (cause === NONE) return;
    const sending = columns.originOf(cause);
    const sender = columns.lineOf(sending);
    const [own, theirs, next] = [this.latest[line]! * nodes, this.clockOf[sending]! * nodes, this.clockCount * nodes];
    this.clocks = ensureCapacity(this.clocks, next + nodes);
    for (let other = 0; other < nodes; other++)
      this.clocks[next + other] = Math.max(this.clocks[own + other]!, this.clocks[theirs + other]!);
    if (sender < nodes)
      this.clocks[next + sender] = Math.max(this.clocks[next + sender]!, columns.indexOf(sending) + 1);
    this.latest[line] = this.clockCount++;
  }
}

export type CausalRelation = 'self' | 'past' | 'future' | 'apart';

/** Whether an event is in the past or the future of the selected one. */
export function relationTo(reach: Reach, columns: Columns, id: number): CausalRelation {
  const line = columns.lineOf(id);
  if (id === reach.event) return 'self';
  if (line === columns.nodes) return 'apart';
  const index = columns.indexOf(id);
  if (index < reach.past[line]!) return 'past';
  return index >= reach.future[line]! ? 'future' : 'apart';
}
