/** What clients have asked the service, and what the service has asked the card network. */
import type { Grading, RecordedEvent } from 'dsim/grading';
import { findEvents, mentions } from '../../../../../shared-tests/patterns/evidence.ts';

export interface Payment {
  readonly amount: number;
  readonly card: string;
}

export interface Answer {
  readonly status: number;
  readonly charge?: string;
}

/** One call of `pay`. */
export interface Request extends Payment {
  readonly key: string;
  readonly life: number;
  readonly at: number;
  /** When the 24-hour lifetime of the request's key began. */
  readonly since: number;
  readonly isReordered: boolean;
  endsAt: number;
  answer?: Answer;
  event?: RecordedEvent | undefined;
}

/** One call of `charge`. */
export interface Attempt extends Payment {
  readonly event: RecordedEvent | undefined;
  readonly key: string;
  readonly life: number;
  readonly at: number;
  readonly endsAt: number;
  /** The card network's answer, or undefined for a timeout. */
  readonly answer: 'charged' | 'declined' | undefined;
  /** Whether the call has made a new charge. */
  readonly isCharge: boolean;
}

export interface Finding {
  readonly message: string;
  readonly hint: string;
  /** The attempts that the message refers to, which the picture has to show. */
  readonly attempts?: readonly Attempt[];
}

export const MINUTE = 60 * 1000;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;
/** Nothing that is written reaches the disk in less than this many milliseconds. */
export const SYNC = 0.999;

export const isSame = (one: Payment, other: Payment): boolean => one.amount === other.amount && one.card === other.card;
export const isFinal = (answer: Answer | undefined): boolean => answer?.status === 200 || answer?.status === 402;

export class Ledger {
  readonly requests: Request[] = [];
  readonly attempts: Attempt[] = [];
  /** When each crash happened. */
  readonly crashes: number[] = [];
  private readonly t: Grading;

  constructor(t: Grading) {
    this.t = t;
  }

  get life(): number {
    return this.crashes.length;
  }

  addRequest(key: string, payment: Payment, at: number): Request {
    const last = this.requests.findLast((each) => each.key === key);
    const since = last && at - last.since < DAY ? last.since : at;
    const isReordered = Object.keys(payment)[0] !== 'amount';
    const request: Request = { ...payment, key, life: this.life, at, since, isReordered, endsAt: Infinity };
    this.requests.push(request);
    return request;
  }

  /** The earlier requests with the same key, within that key's 24-hour lifetime. */
  before(request: Request): Request[] {
    return this.requests
      .slice(0, this.requests.indexOf(request))
      .filter(({ key, since }) => key === request.key && since === request.since);
  }

  /** The last request that used the same key before the key expired. */
  expiredUse({ key, since }: Request): Request | undefined {
    return this.requests.findLast((each) => each.key === key && each.since < since);
  }

  /** Whether the service has written to its store while it handled a request. */
  hasWritten({ event }: Request): boolean {
    return findEvents(this.t, 'write', event, event?.end).length > 0;
  }

  attemptsFor(request: Request): Attempt[] {
    return this.attempts.filter((each) => isSame(each, request) && each.at >= request.since);
  }

  /** Whether the service made the call while no client was waiting for that payment. */
  isBackground(attempt: Attempt): boolean {
    return !this.requests.some(
      (each) =>
        isSame(each, attempt) && each.life === attempt.life && each.at <= attempt.at && attempt.at < each.endsAt,
    );
  }

  /** Finds a write for the request's key that came between the attempt and the response, and that a crash has erased. */
  findErasedWrite({ key, event }: Request, attempt: Attempt): RecordedEvent | undefined {
    const writes = event?.end ? findEvents(this.t, 'write', attempt.event, event.end) : [];
    return writes.find(({ isLost, name, value }) => isLost && mentions([name, value], key));
  }

  /** Whether a crash came before the attempt's answer could be saved. */
  isCutOff({ life, endsAt }: Attempt): boolean {
    return (this.crashes[life] ?? Infinity) < endsAt + SYNC;
  }
}
