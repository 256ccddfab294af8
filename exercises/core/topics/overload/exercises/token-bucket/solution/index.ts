/** A rate limit for each client, as an API gateway has it. */

export interface Limit {
  /** Tokens that a bucket gets in a second. It may be less than one. */
  readonly rate: number;
  /** The most tokens that a bucket holds. */
  readonly burst: number;
}

interface Bucket {
  readonly tokens: number;
  /** The time at which the bucket held these tokens. */
  readonly at: number;
}

export class RateLimiter {
  readonly #limit: Limit;
  readonly #now: () => number;
  /** The buckets, least recently changed first. A missing client has a full bucket. */
  readonly #buckets = new Map<string, Bucket>();
  #time = -Infinity;

  /** @param now the time in milliseconds; a clock that is corrected may go back a little */
  constructor(limit: Limit, now: () => number) {
    this.#limit = limit;
    this.#now = now;
  }

  /**
   * Takes tokens from a client's bucket, if there are enough.
   * @param cost in tokens, at most as many as a bucket holds
   * @returns 0 where the request may pass, else in how many milliseconds it could
   */
  take(client: string, cost: number): number {
    const { rate, burst } = this.#limit;
    // If the clock goes back, time stands still until the clock has caught up.
    this.#time = Math.max(this.#time, this.#now());
    this.#forgetFullBuckets();
    const { tokens, at } = this.#buckets.get(client) ?? { tokens: burst, at: this.#time };
    // Each request computes the refill since the last change, so no background timer is needed.
    const present = Math.min(burst, tokens + ((this.#time - at) * rate) / 1000);
    if (present < cost) return Math.ceil(((cost - present) * 1000) / rate);
    this.#buckets.delete(client);
    this.#buckets.set(client, { tokens: present - cost, at: this.#time });
    return 0;
  }

  /** How many clients are remembered. */
  get size(): number {
    return this.#buckets.size;
  }

  /** Evicts the buckets that have been idle long enough to refill, even from empty. */
  #forgetFullBuckets(): void {
    const untilFull = (this.#limit.burst * 1000) / this.#limit.rate;
    for (const [client, { at }] of this.#buckets) {
      if (this.#time - at < untilFull) return;
      this.#buckets.delete(client);
    }
  }
}
