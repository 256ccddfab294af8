/**
 * Searches for one order of operations that respects the order of each process and explains every output: depth-first,
 * remembering the configurations it has explored. A configuration is the position of each process and the state of each
 * part of the object.
 *
 * A read that can come next is taken at once, without branching: if any order exists from here, one exists with the
 * read in this place.
 */
import type { Allowance } from '../linearizability/allowance.ts';
import { IMPOSSIBLE } from '../linearizability/operations.ts';
import type { Meter } from './meter.ts';
import { SeenVectors } from './vectors.ts';

/** An object made of independent parts, whose states are numbers. */
export interface PartitionedObject {
  /** The initial state of each part. */
  readonly initial: readonly number[];
  /** Whether the memory for states is used up, so the search can't continue. */
  readonly isFull: boolean;
  partOf(operation: number): number;
  /** Whether the operation never changes the state, like a read. */
  observes(operation: number): boolean;
  /** The state of the operation's part afterwards, or `IMPOSSIBLE`. */
  after(state: number, operation: number): number;
}

/** Known constraints on the order. */
export interface Guide {
  allows(operation: number): boolean;
  take(operation: number): void;
  /** Undoes the last `take`. */
  putBack(operation: number): void;
}

export interface OrderPlan {
  /** The operations of each process, in program order. */
  readonly sessions: readonly (readonly number[])[];
  /** Whether an operation must appear in the order; the others are optional. */
  readonly isOwed: (operation: number) => boolean;
  /** Per operation, its priority: which to try first. */
  readonly rank: Int32Array;
  readonly guides: readonly Guide[];
}

interface Choice {
  readonly process: number;
  readonly position: number;
  readonly after: number;
}

/** The choices at some depth, some of them already tried. */
interface Branch {
  readonly depth: number;
  readonly choices: readonly Choice[];
  tried: number;
}

export class OrderSearch {
  private readonly objects: PartitionedObject;
  private readonly plan: OrderPlan;
  private readonly meter: Meter;
  private readonly seen: SeenVectors;
  /** The position of each process, followed by the state of each part. */
  private readonly configuration: Int32Array;
  private hash = 0;
  private owed = 0;
  // The operations taken so far, and what each changed.
  private readonly order: number[] = [];
  private readonly processes: number[] = [];
  private readonly positionsBefore: number[] = [];
  private readonly statesBefore: number[] = [];

  /** @param allowance memory for the explored configurations */
  constructor(objects: PartitionedObject, plan: OrderPlan, allowance: Allowance, meter: Meter) {
    this.objects = objects;
    this.plan = plan;
    this.meter = meter;
    const { sessions, isOwed } = plan;
    this.configuration = new Int32Array(sessions.length + objects.initial.length);
    this.configuration.set(objects.initial, sessions.length);
    this.seen = new SeenVectors(this.configuration.length, allowance);
    for (const session of sessions) for (const id of session) if (isOwed(id)) this.owed++;
  }

  /**
   * Runs the search.
   * @returns the operations in order; undefined if no order exists
   */
  run(): readonly number[] | undefined {
    const branches: Branch[] = [];
    for (;;) {
      this.settle();
      if (this.owed === 0) return this.order;
      if (this.isNew()) branches.push({ depth: this.order.length, choices: this.choices(), tried: 0 });
      let branch = branches.at(-1);
      while (branch && branch.tried === branch.choices.length) {
        branches.pop();
        branch = branches.at(-1);
      }
      if (!branch) return undefined;
      this.undoTo(branch.depth);
      const { process, position, after } = branch.choices[branch.tried++]!;
      this.take(process, position, after);
    }
  }

  private isNew(): boolean {
    this.meter.states++;
    if (this.objects.isFull) this.meter.giveUp();
    return this.seen.add(this.configuration, this.hash);
  }

  /** Takes reads until none can come next. */
  private settle(): void {
    const { sessions, isOwed } = this.plan;
    for (let process = 0, idle = 0; idle < sessions.length; process = (process + 1) % sessions.length) {
      const position = this.configuration[process]!;
      const id = sessions[process]![position];
      idle++;
      if (
        id === undefined ||
        !isOwed(id) ||
        !this.objects.observes(id) ||
        this.after(id) === IMPOSSIBLE ||
        !this.isAllowed(id)
      )
        continue;
      this.take(process, position, this.stateOf(id));
      idle = 0;
    }
    this.meter.spend(sessions.length);
  }

  /** The operations that can come next, each with the optional ones that are skipped to reach it. */
  private choices(): Choice[] {
    const { sessions, isOwed, rank } = this.plan;
    const choices: Choice[] = [];
    sessions.forEach((session, process) => {
      for (let position = this.configuration[process]!; position < session.length; position++) {
        const id = session[position]!;
        const after = this.after(id);
        if (after !== IMPOSSIBLE && (isOwed(id) || after !== this.stateOf(id)) && this.isAllowed(id))
          choices.push({ process, position, after });
        if (isOwed(id)) break;
      }
    });
    this.meter.spend(sessions.length + choices.length);
    const rankOf = ({ process, position }: Choice) => rank[sessions[process]![position]!]!;
    return choices.sort((one, other) => rankOf(one) - rankOf(other));
  }

  private take(process: number, position: number, after: number): void {
    const id = this.plan.sessions[process]![position]!;
    this.order.push(id);
    this.processes.push(process);
    this.positionsBefore.push(this.configuration[process]!);
    this.statesBefore.push(this.stateOf(id));
    this.set(process, position + 1);
    this.set(this.stateIndexOf(id), after);
    if (this.plan.isOwed(id)) this.owed--;
    for (const guide of this.plan.guides) guide.take(id);
    this.meter.spend(1);
  }

  private undoTo(depth: number): void {
    while (this.order.length > depth) {
      const id = this.order.pop()!;
      this.set(this.processes.pop()!, this.positionsBefore.pop()!);
      this.set(this.stateIndexOf(id), this.statesBefore.pop()!);
      if (this.plan.isOwed(id)) this.owed++;
      for (const guide of this.plan.guides) guide.putBack(id);
    }
  }

  private set(index: number, value: number): void {
    this.hash ^= mix(index, this.configuration[index]!) ^ mix(index, value);
    this.configuration[index] = value;
  }

  private stateIndexOf(id: number): number {
    return this.plan.sessions.length + this.objects.partOf(id);
  }

  private stateOf(id: number): number {
    return this.configuration[this.stateIndexOf(id)]!;
  }

  private after(id: number): number {
    return this.objects.after(this.stateOf(id), id);
  }

  private isAllowed(id: number): boolean {
    return this.plan.guides.every((guide) => guide.allows(id));
  }
}

function mix(index: number, value: number): number {
  let hash = Math.imul(index + 1, 0x9e3779b1) ^ Math.imul(value + 1, 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return hash ^ (hash >>> 13);
}
