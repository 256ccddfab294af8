/** What the tests have seen of each order. */
import type { Call, RecordedEvent } from 'dsim/grading';

export interface Order {
  readonly id: string;
  readonly customer: string;
  readonly item: string;
}

/** One call of `publish`. */
export interface Attempt {
  readonly request: RecordedEvent;
  readonly id: string;
  readonly life: number;
  readonly at: number;
  readonly endsAt: number;
  readonly answer: 'confirmed' | 'refused' | undefined;
}

export interface Entry {
  readonly order: Order;
  readonly life: number;
  readonly at: number;
  readonly attempts: Attempt[];
  /** The call of `place`, once it has begun to wait. */
  call?: Call;
}

/** Nothing that is written reaches the disk in less than this many milliseconds. */
export const SYNC = 0.999;
/** The service must have saved an answer this many milliseconds after it arrived. */
const WRITTEN_AFTER = 20;

export class Ledger {
  /** The orders, oldest first. */
  readonly entries: Entry[] = [];
  /** When each life of the process ended. */
  readonly crashes: number[] = [];

  get life(): number {
    return this.crashes.length;
  }

  of(customer: string): Entry[] {
    return this.entries.filter(({ order }) => order.customer === customer);
  }

  sinceRestart({ attempts }: Entry): Attempt[] {
    return attempts.filter(({ life }) => life === this.life);
  }

  /** When an order had nothing left to wait for: it was placed, the process was up, and the one before it was through. */
  turnOf({ order, at }: Entry): number {
    const ends = this.of(order.customer).map(({ attempts }) => attempts.at(-1)?.endsAt ?? 0);
    return Math.max(at, this.crashes.at(-1) ?? 0, ...ends);
  }

  /** Whether a crash came before the attempt's answer had to be on the disk. */
  mayBeForgotten({ life, endsAt }: Attempt): boolean {
    return endsAt > (this.crashes[life] ?? Infinity) - WRITTEN_AFTER;
  }
}

export const isRefused = ({ attempts }: Entry): boolean => attempts.some(({ answer }) => answer === 'refused');
