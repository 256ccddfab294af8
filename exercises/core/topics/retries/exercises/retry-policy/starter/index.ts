/** Retries calls when that can help, and only then. */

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

export class Retrier {
  constructor(options: RetryOptions) {
    void options;
  }

  /** @returns the last answer @throws the error of the last attempt, if that got no answer */
  async call(send: Send, request: Request): Promise<Answer> {
    void request;
    // One attempt is a start. Date.now(), Math.random() and setTimeout() are yours to use.
    return send();
  }
}
