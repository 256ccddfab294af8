/** Retries calls when that can help, and only then. */
import { sleep } from 'dsim';

/** All durations are in milliseconds. */
export interface RetryOptions {
  /** The most attempts at one call, the first included. */
  readonly attempts: number;
  /** The longest wait before the first retry. It doubles with each further one. */
  readonly base: number;
  /** No wait gets longer than this by doubling. */
  readonly cap: number;
  /** The most tokens there can be, and how many there are at first. */
  readonly tokens: number;
  /** What a retry costs. */
  readonly perRetry: number;
  /** What a final answer earns. */
  readonly perSuccess: number;
}

export interface Answer {
  readonly status: number;
  /** If the server says so: how long to wait at least. */
  readonly retryAfter?: number;
}

/**
 * Makes one attempt. Rejects when there is no answer in time: then you don't know whether the request was carried out.
 */
export type Send = () => Promise<Answer>;

export interface Request {
  /** Whether it does no harm to carry it out twice. */
  readonly isIdempotent: boolean;
  /** From this moment on (in the time of `Date.now()`) nobody waits for the answer. */
  readonly deadline: number;
}

/** These statuses mean that the server did nothing, and may accept the request later. */
const REFUSED: readonly number[] = [429, 503];

type Outcome = { readonly answer: Answer } | { readonly error: unknown };

export class Retrier {
  readonly #options: RetryOptions;
  #tokens: number;

  constructor(options: RetryOptions) {
    this.#options = options;
    this.#tokens = options.tokens;
  }

  /** @returns the last answer @throws the error of the last attempt, if that got no answer */
  async call(send: Send, request: Request): Promise<Answer> {
    for (let attempt = 1; ; attempt++) {
      const outcome = await outcomeOf(send);
      const wait = this.#waitAfter(attempt, outcome);
      if (!this.#mayRetry(outcome, request, attempt, wait)) {
        if ('answer' in outcome) return outcome.answer;
        throw outcome.error;
      }
      await sleep(wait);
    }
  }

  #mayRetry(outcome: Outcome, { isIdempotent, deadline }: Request, attempt: number, wait: number): boolean {
    const isServed = 'answer' in outcome && !REFUSED.includes(outcome.answer.status);
    if (isServed) this.#tokens = Math.min(this.#options.tokens, this.#tokens + this.#options.perSuccess);
    if (isServed || ('error' in outcome && !isIdempotent)) return false;
    if (attempt >= this.#options.attempts || Date.now() + wait >= deadline) return false;
    // The budget is checked last, so that only retries that are made cost tokens.
    if (this.#tokens < this.#options.perRetry) return false;
    this.#tokens -= this.#options.perRetry;
    return true;
  }

  /** Full jitter: waits a random time up to the backoff, but at least as long as the server asks. */
  #waitAfter(attempt: number, outcome: Outcome): number {
    const { base, cap } = this.#options;
    const backoff = Math.min(cap, base * 2 ** (attempt - 1));
    const asked = 'answer' in outcome ? (outcome.answer.retryAfter ?? 0) : 0;
    return Math.max(asked, Math.random() * backoff);
  }
}

async function outcomeOf(send: Send): Promise<Outcome> {
  try {
    return { answer: await send() };
  } catch (error) {
    return { error };
  }
}
