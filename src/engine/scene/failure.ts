import type { CodePlace } from '../check/monitor.ts';
import type { Micros } from '../sim/time.ts';

/** A way in which the run differs from what the scene says. */
export interface SceneFailure {
  readonly step: number;
  readonly time: Micros;
  /** A claim that doesn't hold, a violated property of the system, or a statement that couldn't be executed. */
  readonly kind: 'claim' | 'property' | 'statement';
  /** The claim's text or the property's id; empty for a statement. */
  readonly what: string;
  readonly why: string;
  /** What happened, such as "A confirmed write was lost", if the violated property has such a sentence. */
  readonly headline?: string;
  /** The values behind the verdict on a claim, in a sentence; missing if there are none. */
  readonly seen?: string;
  /** The claim's index in the scene; null if the failure isn't about a claim. */
  readonly claim: number | null;
  /** The place in a node's code that threw an error. */
  readonly place?: CodePlace;
}
