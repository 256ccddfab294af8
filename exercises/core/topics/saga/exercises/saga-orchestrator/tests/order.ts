/** The steps of an order, and what the tests have seen of one. */
import type { RecordedEvent } from 'dsim/grading';

export type Action = 'charge' | 'refund' | 'reserve' | 'release' | 'ship' | 'deduct';
export type Outcome = 'completed' | 'cancelled';

export const STEPS: readonly Action[] = ['charge', 'reserve', 'ship', 'deduct'];
/** Steps that a service may refuse. */
export const REFUSABLE = ['charge', 'reserve', 'ship'] as const;
export const UNDOES: Partial<Record<Action, Action>> = { refund: 'charge', release: 'reserve' };

/** The valid sequences of effects. An order that has ended has gone through the whole of one sequence. */
const WAYS: readonly (readonly Action[])[] = [
  STEPS,
  [],
  ['charge', 'refund'],
  ['charge', 'reserve', 'release', 'refund'],
];

export interface Instant {
  /** How often the process had started. */
  readonly life: number;
  readonly at: number;
}

/** One call of a service. */
export interface Attempt extends Instant {
  readonly action: Action;
  readonly key: string;
  readonly order: string;
  readonly event: RecordedEvent;
  readonly endsAt: number;
  answer: 'done' | 'refused' | 'timeout' | 'cut off';
}

/** One call of the orchestrator. */
export interface Caller extends Instant {
  readonly method: 'place' | 'recover';
  event?: RecordedEvent | undefined;
}

export const isCompensation = ({ action }: Attempt): boolean => action in UNDOES;

export class Order {
  readonly name: string;
  readonly effects: Action[] = [];
  readonly attempts: Attempt[] = [];
  /** The calls that may work on this order. */
  readonly callers: Caller[] = [];
  /** What `place` returned first. */
  told: (Instant & { readonly outcome: Outcome; readonly event: RecordedEvent | undefined }) | undefined;

  constructor(name: string) {
    this.name = name;
  }

  /** Whether the test has placed the order. Otherwise, only the learner's code has named it. */
  get isPlaced(): boolean {
    return this.callers.some(({ method }) => method === 'place');
  }

  get isCompleted(): boolean {
    return this.hasGone(STEPS);
  }

  get isWhole(): boolean {
    return WAYS.some((way) => this.hasGone(way));
  }

  /** The effects in words, such as `charge, refund`. */
  get summary(): string {
    return this.effects.join(', ') || 'nothing';
  }

  get refusal(): Attempt | undefined {
    return this.attempts.findLast(({ answer }) => answer === 'refused');
  }

  /** The next step, or after a refusal, the next compensation. */
  get missing(): Action | undefined {
    return (this.refusal ? (['release', 'refund'] as const) : STEPS).find((action) => this.allows(action));
  }

  allows(action: Action): boolean {
    return WAYS.some((way) => way[this.effects.length] === action && this.isOn(way));
  }

  attemptsIn(life: number): Attempt[] {
    return this.attempts.filter((each) => each.life === life);
  }

  findAttempt(action: Action | undefined): Attempt | undefined {
    return this.attempts.findLast((each) => each.action === action);
  }

  private isOn(way: readonly Action[]): boolean {
    return this.effects.every((each, index) => each === way[index]);
  }

  private hasGone(way: readonly Action[]): boolean {
    return way.length === this.effects.length && this.isOn(way);
  }
}
