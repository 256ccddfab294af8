/**
 * Checks progress once all faults have stopped: a system that is safe only because it does nothing is useless. While
 * there are faults, no protocol can promise progress (Fischer, Lynch and Paterson 1985). After them, it can.
 */
import type { Simulator } from '../sim/simulator.ts';
import { Stateful } from '../sim/stateful.ts';
import { formatDuration, type Micros } from '../sim/time.ts';
import type { Monitor, Property, Violation } from './monitor.ts';

/** Something that a system must eventually achieve. */
export interface LivenessGoal<Message> {
  readonly property: Property;
  /** Called when faults have stopped. @returns the goal's memory of that moment, which must not change */
  begin(simulator: Simulator<Message>): unknown;
  /** Called after each step from then on. */
  isReached(simulator: Simulator<Message>, begun: unknown): boolean;
}

/** When faults stop, and how much time a goal may take after that. */
export interface Deadline {
  readonly faultsStop: Micros;
  readonly within: Micros;
}

type Phase = { readonly kind: 'waiting' | 'reached' | 'missed' } | { readonly kind: 'begun'; readonly begun: unknown };

interface ProgressState {
  phase: Phase;
  /** Virtual time from the end of faults to the goal; undefined until it is reached. */
  reachedAfter: Micros | undefined;
}

/** Watches a run for a goal. The first step after the deadline violates the goal if it hasn't been reached. */
export class LivenessMonitor<Message> extends Stateful implements Monitor<Message> {
  state: ProgressState = { phase: { kind: 'waiting' }, reachedAfter: undefined };
  private readonly goal: LivenessGoal<Message>;
  private readonly deadline: Deadline;

  constructor(goal: LivenessGoal<Message>, deadline: Deadline) {
    super();
    this.goal = goal;
    this.deadline = deadline;
  }

  afterStep(simulator: Simulator<Message>): readonly Violation[] {
    const { state } = this;
    const { faultsStop, within } = this.deadline;
    const { now, step } = simulator;
    if (now > faultsStop + within && (state.phase.kind === 'waiting' || state.phase.kind === 'begun')) {
      state.phase = { kind: 'missed' };
      return [missed(this.goal.property, within, step)];
    }
    // Faults stop after the last step of this instant, so each step within the instant starts over.
    const begins = now === faultsStop || (now > faultsStop && state.phase.kind === 'waiting');
    if (begins) state.phase = { kind: 'begun', begun: this.goal.begin(simulator) };
    if (state.phase.kind === 'begun' && this.goal.isReached(simulator, state.phase.begun)) {
      state.phase = { kind: 'reached' };
      state.reachedAfter = now - faultsStop;
    }
    return [];
  }

  hasReached(goal: string): boolean {
    return goal === this.goal.property.id && this.isReached;
  }

  get isReached(): boolean {
    return this.state.phase.kind === 'reached';
  }
}

export function missed({ id, meaning }: Property, within: Micros, step: number): Violation {
  return {
    property: id,
    step,
    message: `This goal wasn't reached within ${formatDuration(within)} after the faults stopped: ${meaning}`,
  };
}

/** The message for a missed goal in a run that takes no step after the deadline, where no monitor can report it. */
export function missedBy({ meaning }: Property, due: Micros): string {
  return `The system came to a standstill, and this goal wasn't reached by its deadline at ${formatDuration(due)}: ${meaning}`;
}
