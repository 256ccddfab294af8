/** How a run is watched, and what is reported about it. */
import type { NodeId } from './process.ts';
import type { Simulator } from './simulator.ts';

export interface Violation {
  /** The id of the violated property. */
  readonly property: string;
  /** The step that violated it. */
  readonly step: number;
  /** Describes the violation, with names and values. */
  readonly message: string;
  /** Takes the place of the property's headline, if the property can be violated in unrelated ways. */
  readonly headline?: string;
  /** The events that show it, in order. */
  readonly evidence?: readonly Evidence[] | undefined;
  /** The place in a node's code that threw an error. */
  readonly place?: CodePlace;
}

/** An event that shows why a property is violated. */
export interface Evidence {
  readonly step: number;
  readonly node: NodeId;
  /** Describes the event in a sentence. */
  readonly text: string;
  /** What the node returned or held at that moment, in a few words. */
  readonly value?: string | undefined;
  /** The place in a learner's own file that caused the event. */
  readonly place?: CodePlace | undefined;
}

/** Lines and columns start at 1. */
export interface CodePlace {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** Watches one run from its first step on, and remembers what it needs. */
export interface Monitor<Message> {
  /** Called after each step. @returns the properties that the step violated */
  afterStep(simulator: Simulator<Message>): readonly Violation[];
  /** Whether the run has reached the goal with this id. Monitors without goals leave it out. */
  hasReached?(goal: string): boolean;
  /** The monitor's memory, so another monitor can continue the same run from here. */
  capture(): unknown;
  restore(state: unknown): void;
}
