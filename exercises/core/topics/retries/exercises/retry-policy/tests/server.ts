/** The server that the learner's client calls: it answers as it is told, and checks each attempt as it arrives. */
import type { Call, Grading, LearnerObject, Ref } from 'dsim/grading';
import { judgeEnd, judgeResult, judgeRetry, type Decision } from './rules.ts';
import {
  ATTEMPT,
  limitOf,
  PLENTY,
  sayFate,
  STEP,
  type Answer,
  type Fate,
  type Options,
  type Violation,
} from './terms.ts';

/** These options are generous, so that each case can test one rule. */
const OPTIONS: Options = { attempts: 4, base: 100, cap: 1000, tokens: PLENTY, perRetry: 1, perSuccess: 0 };

/** This deadline is far enough away for every wait. */
const LATER = 1_000_000_000;
/** A failure shows at most this many of a call's last attempts. */
const MOST_SHOWN = 8;

export interface Request {
  readonly isIdempotent?: boolean;
  /** The deadline, in milliseconds from the beginning of the call. */
  readonly deadline?: number;
}

export interface Retrier {
  readonly object: LearnerObject;
  readonly options: Options;
}

export function createRetrier(t: Grading, changes: Partial<Options> = {}): Retrier {
  const options = { ...OPTIONS, ...changes };
  return { object: t.learner.create('Retrier', options), options };
}

/** One call and the attempts at it. */
export class Tried {
  readonly startedAt: number;
  /** When each attempt began. */
  readonly attempts: number[] = [];
  readonly request: Required<Request>;
  readonly call: Call<Answer>;
  private readonly t: Grading;
  private readonly options: Options;
  private readonly fates: readonly Fate[];

  /** @param fates the fate of each attempt. The last one also applies to all further attempts. */
  constructor(
    t: Grading,
    retrier: Retrier,
    fates: readonly Fate[],
    { isIdempotent = true, deadline = LATER }: Request = {},
  ) {
    this.t = t;
    this.options = retrier.options;
    this.fates = fates;
    this.startedAt = t.now;
    this.request = { isIdempotent, deadline };
    this.call = retrier.object.start<Answer>('call', this.send(), { isIdempotent, deadline: clockOf(t) + deadline });
  }

  /** Lets time pass until the call is over, and checks how it ends. */
  finish(step = STEP): this {
    // The moment of a call's end is known only if the call is still pending and time passes in fine steps.
    const isWatched = this.call.state === 'pending' && step === STEP;
    for (let steps = 0; this.call.state === 'pending'; steps++) {
      if (steps === 100_000) this.failStalled();
      this.t.advance(step);
    }
    this.expectEnd(isWatched);
    return this;
  }

  expectEnd(hasJustEnded: boolean): void {
    if (this.attempts.length === 0)
      this.fail({
        message: 'call() ended without making any attempt.',
        hint: 'The first attempt is free. It doesn’t depend on the budget or on the backoff, so check those only before a retry.',
      });
    const decision = this.decisionAfter(this.attempts.length);
    const violation = judgeResult(decision, this.call) ?? judgeEnd(decision, hasJustEnded ? this.sinceLastAnswer : 0);
    if (violation) this.fail(violation);
  }

  failStalled(): never {
    const made = this.attempts.length;
    return this.fail({
      message: `The call is still waiting after ${Math.round(this.t.now - this.startedAt)} ms, with ${made} attempts made.`,
      hint: `The backoff is at most ${limitOf(this.options, made)} ms here. Is your wait in milliseconds and capped, or does the call wait for tokens instead of giving up?`,
    });
  }

  get retries(): number {
    return this.attempts.length - 1;
  }

  /** What the client knows when an attempt has ended, counted from 1. */
  decisionAfter(attempt: number): Decision {
    const left = this.startedAt + this.request.deadline - this.attempts[attempt - 1]! - ATTEMPT;
    return {
      ...this.request,
      options: this.options,
      attempt,
      fate: this.fateOf(attempt - 1),
      earlier: this.fates.slice(0, attempt - 1),
      left,
    };
  }

  /** The time that has passed since the last attempt ended. */
  private get sinceLastAnswer(): number {
    return this.t.now - this.attempts.at(-1)! - ATTEMPT;
  }

  /** Returns the fate of the attempt with this index. */
  fateOf(index: number): Fate {
    return this.fates[index] ?? this.fates.at(-1)!;
  }

  /** How long the client waited before retry `retry`, counted from 1. */
  waitBefore(retry: number): number {
    return this.attempts[retry]! - this.attempts[retry - 1]! - ATTEMPT;
  }

  /** @param earlier what happened before this call, in lines */
  fail({ message, hint }: Violation, earlier: readonly string[] = []): never {
    return this.t.expect.fail(message, {
      hint,
      actual: [...earlier, this.story()].join('\n'),
      at: 'Retrier.call',
    });
  }

  /** Describes what happened, in order. */
  private story(): string {
    const since = (time: number): string => `${Math.round(time - this.startedAt)} ms`;
    const lines = this.attempts.map(
      (time, index) => `${since(time)}: attempt ${index + 1} gets ${sayFate(this.fateOf(index))}`,
    );
    return [...(lines.length > MOST_SHOWN ? ['…'] : []), ...lines.slice(-MOST_SHOWN)].join('\n') || 'no attempt';
  }

  private send(): Ref {
    const send = (): Ref => {
      const fate = this.fateOf(this.attempts.length);
      this.attempts.push(this.t.now);
      const { retries } = this;
      const violation = retries > 0 && judgeRetry(this.decisionAfter(retries), this.waitBefore(retries));
      if (violation) this.fail(violation);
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
