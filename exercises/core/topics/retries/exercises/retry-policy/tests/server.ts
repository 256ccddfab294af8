/** The server that the learner's client calls: it answers as it is told, and remembers when it was asked. */
import type { Call, Grading, LearnerObject, Ref } from 'dsim/grading';

export interface Options {
  readonly attempts: number;
  readonly base: number;
  readonly cap: number;
  readonly tokens: number;
  readonly perRetry: number;
  readonly perSuccess: number;
}

/** Enough of everything, so that each case can look at one rule. */
const OPTIONS: Options = { attempts: 4, base: 100, cap: 1000, tokens: 1_000_000, perRetry: 1, perSuccess: 0 };

export interface Answer {
  readonly status: number;
  readonly retryAfter?: number;
}

/** What an attempt meets: an answer, or none. */
export type Fate = Answer | 'no answer';

export const OK: Fate = { status: 200 };
export const BUSY: Fate = { status: 503 };
/** Some of them would be worth a retry elsewhere, but not by the rules here. */
export const FINAL = [400, 403, 404, 500, 201, 304, 401, 408, 409, 425, 501, 502, 504] as const;

/** How long an attempt takes, whatever comes of it. */
export const ATTEMPT = 10;
/** How finely the end of a call is measured. */
export const STEP = 5;
/** Far enough away for every wait. */
const LATER = 1_000_000_000;
/** Of a call with more attempts, a failure shows the last ones. */
const MOST_SHOWN = 8;

export interface Request {
  readonly isIdempotent?: boolean;
  /** From the beginning of the call. */
  readonly deadline?: number;
}

export function createRetrier(t: Grading, options: Partial<Options> = {}): LearnerObject {
  return t.learner.create('Retrier', { ...OPTIONS, ...options });
}

/** One call and the attempts at it. */
export class Tried {
  readonly startedAt: number;
  /** When each attempt began. */
  readonly attempts: number[] = [];
  readonly request: Required<Request>;
  readonly call: Call<Answer>;
  private readonly t: Grading;
  private readonly fates: readonly Fate[];

  /** @param fates of the attempts, one after the other; the last one is that of all further ones */
  constructor(
    t: Grading,
    retrier: LearnerObject,
    fates: readonly Fate[],
    { isIdempotent = true, deadline = LATER }: Request = {},
  ) {
    this.t = t;
    this.fates = fates;
    this.startedAt = t.now;
    this.request = { isIdempotent, deadline };
    this.call = retrier.start<Answer>('call', this.send(), { isIdempotent, deadline: clockOf(t) + deadline });
  }

  /** Lets time pass until the call is over. @returns when that was */
  finish(step = STEP): number {
    for (let steps = 0; this.call.state === 'pending'; steps++) {
      if (steps === 100_000) this.fail('A call ends.', 'an answer or an error');
      this.t.advance(step);
    }
    return this.t.now;
  }

  expectAttempts(count: number, why: string): void {
    this.finish();
    if (this.attempts.length !== count) this.fail(why, count === 1 ? '1 attempt' : `${count} attempts`);
  }

  /** The time that has passed since the last attempt ended. */
  get sinceLastAnswer(): number {
    return this.t.now - this.attempts.at(-1)! - ATTEMPT;
  }

  /** What attempt `index` met. */
  fateOf(index: number): Fate {
    return this.fates[index] ?? this.fates.at(-1)!;
  }

  /** How long the client waited before retry `retry`, counted from 1. */
  waitBefore(retry: number): number {
    return this.attempts[retry]! - this.attempts[retry - 1]! - ATTEMPT;
  }

  /** @param earlier what happened before this call, in lines */
  fail(rule: string, expected: string, earlier: readonly string[] = []): never {
    return this.t.expect.fail(rule, {
      expected,
      actual: [...earlier, this.story()].join('\n'),
      at: 'Retrier.call',
    });
  }

  /** What happened, in order. */
  private story(): string {
    const since = (time: number): string => `${Math.round(time - this.startedAt)} ms`;
    const lines = this.attempts.map(
      (time, index) => `${since(time)}: attempt ${index + 1} gets ${sayFate(this.fateOf(index))}`,
    );
    const { state, error } = this.call;
    const end =
      state === 'pending' ? 'still waiting' : error ? `the call throws "${error.message}"` : 'the call returns';
    return [...(lines.length > MOST_SHOWN ? ['…'] : []), ...lines.slice(-MOST_SHOWN), end].join('\n');
  }

  private send(): Ref {
    const send = (): Ref => {
      const fate = this.fateOf(this.attempts.length);
      this.attempts.push(this.t.now);
      return fate === 'no answer'
        ? this.t.failAfter(ATTEMPT, `no answer to attempt ${this.attempts.length}`)
        : this.t.after(ATTEMPT, fate);
    };
    return this.t.callback(send);
  }
}

/** The learner's clock, which doesn't begin at 0. */
export function clockOf(t: Grading): number {
  return Date.UTC(2030, 0, 1) + t.now;
}

export function sayFate(fate: Fate): string {
  if (fate === 'no answer') return 'no answer';
  return fate.retryAfter === undefined ? `a ${fate.status}` : `a ${fate.status} with retryAfter ${fate.retryAfter}`;
}
