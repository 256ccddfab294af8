/** The server that the learner's client calls: it answers as it is told, and checks each attempt as it arrives. */
import type { Call, Evidence, Grading, LearnerObject, Ref } from 'dsim/grading';
import { addNote, cite, findLast, type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import { judgeEnd, judgeResult, judgeRetry, type Decision } from './rules.ts';
import {
  ATTEMPT,
  limitOf,
  PLENTY,
  sayFate,
  sayRetries,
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
  private readonly sends: Found[] = [];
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
    return this.fail(
      {
        message: `call() is still waiting after ${Math.round((this.t.now - this.startedAt) / 1000)} s, and has made ${made} ${made === 1 ? 'attempt' : 'attempts'}.`,
        hint: `The backoff is at most ${limitOf(this.options, made)} ms here. What does the call wait for, and what should end that wait? A pause is in milliseconds and capped, and a call without tokens gives up.`,
      },
      [
        this.citeAnswer(made),
        cite.failure(this.call.event, 'never returns'),
        cite.context(addNote(this.t, 'call() is still waiting.'), 'no retry and no result'),
      ],
    );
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

  fail({ message, hint }: Violation, evidence = this.citeEnd()): never {
    return this.t.expect.fail(message, { hint, evidence });
  }

  /** Cites a retry with the wait before it. @param aside follows the length of the wait */
  citeRetry(retry: number, aside = ''): Evidence[] {
    const wait = Math.round(this.waitBefore(retry));
    return [
      this.citeAnswer(retry),
      cite.failure(this.sends[retry], `retry ${retry} after a wait of ${wait} ms${aside}`),
    ];
  }

  /** Cites the outcome of the last attempt, and the end of the call. */
  citeEnd(): Evidence[] {
    const { event } = this.call;
    const idle = Math.round((event?.end?.at ?? 0) - (this.attempts.at(-1) ?? Infinity) - ATTEMPT);
    const ended = `ended ${idle > 0 ? `${idle} ms later, ` : ''}after ${sayRetries(this.retries)}`;
    return [
      cite.plain(event),
      this.citeAnswer(this.attempts.length),
      cite.failure(event?.end, this.attempts.length > 0 ? ended : 'made no attempt'),
    ];
  }

  /** Cites an ended call for what it has done to the budget. */
  citeCost(): Evidence {
    return cite.context(
      this.call.event?.end,
      `${sayRetries(this.retries)}, then ${sayFate(this.fateOf(this.retries))}`,
    );
  }

  private citeAnswer(attempt: number): Evidence {
    return cite.context(this.sends[attempt - 1]?.end, `attempt ${attempt} got ${sayFate(this.fateOf(attempt - 1))}`);
  }

  private send(): Ref {
    const send = (): Ref => {
      const fate = this.fateOf(this.attempts.length);
      this.attempts.push(this.t.now);
      this.sends.push(findLast(this.t, 'request'));
      const { retries } = this;
      const violation = retries > 0 && judgeRetry(this.decisionAfter(retries), this.waitBefore(retries));
      if (violation) this.fail(violation, this.citeRetry(retries));
      return fate === 'no answer'
        ? this.t.failAfter(ATTEMPT, `no answer to attempt ${this.attempts.length}`)
        : this.t.after(ATTEMPT, fate);
    };
    return this.t.callback(send, { service: 'Server' });
  }
}

/** The learner's clock, which doesn't begin at 0. */
export function clockOf(t: Grading): number {
  return Date.UTC(2030, 0, 1) + t.now;
}
