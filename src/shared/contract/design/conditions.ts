/** What any design for a question is tried with. Nothing here names a box, so it fits everybody's drawing. */
import type { FlowTask } from '../flow/flow.ts';

/** The failures that a design can face. Each but the last two strikes every such box of a design, one at a time. */
export const FAILURES = [
  'a server crashes',
  'a server is slow',
  'a store crashes',
  'a store is slow',
  'a cache crashes',
  'a cache is emptied',
  'a queue is down',
  'an outside service is down',
  'an outside service is slow',
  'a zone is gone',
  'a region is gone',
] as const;

export type FailureName = (typeof FAILURES)[number];

/** The goal that every failure comes with. */
export const RECOVERY = 'it recovers by itself';

/** The kinds of boxes that a question can tell apart. */
export const ROLES = [
  'client',
  'gateway',
  'cdn',
  'server',
  'cache',
  'database',
  'object store',
  'queue',
  'pub/sub',
  'outside service',
] as const;

export type Role = (typeof ROLES)[number];

/** The parts of an interview's review that a drawing is evidence for. */
export const AREAS = ['architecture', 'scaling', 'failures'] as const;

export type Area = (typeof AREAS)[number];

export interface Responsibility {
  readonly id: string;
  /** A phrase that completes "Which box …?" */
  readonly does: string;
  /** What goes wrong without it. */
  readonly otherwise: string;
  readonly remedy: string;
  readonly area: Area;
  /** The requests whose path has to reach the box. */
  readonly operations: readonly string[];
  /** What usually stands on that box or its arrows. */
  readonly words: readonly string[];
  /** What names a way of doing it that doesn't work. */
  readonly unless: readonly string[];
  /** What names a way that only works beside a better one, as an asynchronous replica beside a synchronous one. */
  readonly doubts: readonly string[];
  /** The kinds of boxes that usually do it. Missing for a technique, which any box may use. */
  readonly by?: readonly Role[];
  /** The further kinds that can do it, such as a load balancer for a technique that routes requests. */
  readonly alsoBy?: readonly Role[];
  /** What names a product that can't do it, although others of its kind can. */
  readonly neverBy?: readonly string[];
  /** The kinds that do it without saying so, as a database keeps data. */
  readonly evident: readonly Role[];
  /** The id of a challenge's question about the same box, so that a walk-through asks only once. */
  readonly sameAs?: string;
  /** The id of the topic that teaches it. */
  readonly topic?: string;
  /** Whether this responsibility is what the question is about, so that every good drawing shows it. */
  readonly crux?: boolean;
  /**
   * The longest acceptable interval, in seconds. A box that only runs, or is only fed, less often than this doesn't do
   * it.
   */
  readonly within?: number;
  /** The responsibility is also met if the servers stand in this many regions. */
  readonly regions?: number;
  /**
   * The key to shard the box by. It is given if all of these requests reach the box, so one primary may not be enough.
   */
  readonly shardKey?: string;
}

export interface Conditions {
  /** The load, in requests per second. */
  readonly load: number;
  readonly requests: readonly {
    readonly name: string;
    /** Shares needn't add up to anything: 100 and 1 are a hundred of the first for each of the second. */
    readonly share: number;
    readonly does: 'reads' | 'writes' | 'charges';
    /** The bytes that one such request carries. */
    readonly size?: number;
    /** What people write on the boxes and arrows that it takes, besides its name. */
    readonly words?: readonly string[];
    /** The name of the same operation in the challenges, if it has another one there. */
    readonly sameAs?: string;
  }[];
  /** What some box has to do. Without them, a design only has to do what its goals imply. */
  readonly responsibilities?: readonly Responsibility[];
  /** The operation whose steps a candidate has to give, and what they have to achieve. */
  readonly flow?: FlowTask;
  /** How many servers of one kind the prompt's own numbers may call for. Up to twice as many are never too many. */
  readonly fleet?: number;
  /** Settings that no design can choose, by the kind of box: `{ 'outside service': '400 ms' }`. */
  readonly given: Readonly<Record<string, string>>;
  /** The goals, written as in a design's comments: `p99 below 200 ms`. */
  readonly goals: readonly string[];
  readonly failures: readonly {
    readonly when: FailureName;
    /** Goals that hold while the failure lasts. Those about single requests always have to. */
    readonly meanwhile: readonly string[];
  }[];
}
