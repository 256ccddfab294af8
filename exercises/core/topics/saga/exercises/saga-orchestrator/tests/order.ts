/** The steps of an order, and what the tests have seen of one. */
export type Action = 'charge' | 'refund' | 'reserve' | 'release' | 'ship' | 'deduct';
export type Outcome = 'completed' | 'cancelled';

export const STEPS: readonly Action[] = ['charge', 'reserve', 'ship', 'deduct'];
/** Steps that a service may refuse. */
export const REFUSABLE = ['charge', 'reserve', 'ship'] as const;
export const UNDOES: Partial<Record<Action, Action>> = { refund: 'charge', release: 'reserve' };

/** What may take effect for an order, in this order: all of one line, once it has ended. */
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
  readonly endsAt: number;
  answer: 'done' | 'refused' | 'timeout' | 'cut off';
}

export class Order {
  readonly effects: Action[] = [];
  readonly attempts: Attempt[] = [];
  /** The calls that may work on it. */
  readonly callers: (Instant & { readonly method: 'place' | 'recover' })[] = [];
  /** What `place` returned first. */
  told: (Instant & { readonly outcome: Outcome }) | undefined;
  private readonly lines: { readonly text: string; times: number }[] = [];

  get isCompleted(): boolean {
    return this.hasGone(STEPS);
  }

  get isWhole(): boolean {
    return WAYS.some((way) => this.hasGone(way));
  }

  get story(): string {
    return this.lines.map(({ text, times }) => (times > 1 ? `${text} × ${times}` : text)).join('\n');
  }

  allows(action: Action): boolean {
    return WAYS.some((way) => way[this.effects.length] === action && this.isOn(way));
  }

  tell(text: string): void {
    const last = this.lines.at(-1);
    if (last?.text === text) last.times++;
    else this.lines.push({ text, times: 1 });
  }

  private isOn(way: readonly Action[]): boolean {
    return this.effects.every((each, place) => each === way[place]);
  }

  private hasGone(way: readonly Action[]): boolean {
    return way.length === this.effects.length && this.isOn(way);
  }
}
