/** Asks the learner's limiter, and keeps books on what it lets pass: how many tokens each bucket must hold. */
import type { Grading, LearnerObject } from 'dsim/grading';

interface Bucket {
  tokens: number;
  at: number;
}

/** For the errors of floating-point numbers, in milliseconds. */
const TINY = 0.02;
const at = 'RateLimiter.take';
const EVICTED_EARLY =
  'A bucket was evicted before it was full again, so its client got a new, full one. Keep a bucket until it has refilled: an empty one takes burst / rate seconds.';

export class Books {
  /** What the clock of the learner's limiter says, in milliseconds. */
  clock: number;
  readonly limiter: LearnerObject;
  private readonly t: Grading;
  private readonly rate: number;
  private readonly burst: number;
  private readonly buckets = new Map<string, Bucket>();
  private readonly requests: { clock: number; client: string; cost: number }[] = [];
  private time = -Infinity;

  constructor(t: Grading, rate: number, burst: number, clock = 1_000_000) {
    this.t = t;
    this.rate = rate;
    this.burst = burst;
    this.clock = clock;
    const now = () => this.clock;
    this.limiter = t.learner.create('RateLimiter', { rate, burst }, t.callback(now));
  }

  /** Lets time pass, or sets the clock back. */
  pass(milliseconds: number): void {
    this.clock += milliseconds;
    if (milliseconds > 0) this.t.advance(milliseconds);
    if (milliseconds < 0) this.t.note(`The clock goes back by ${-milliseconds} ms.`);
  }

  /** How long an empty bucket takes to fill up. */
  get untilFull(): number {
    return (this.burst * 1000) / this.rate;
  }

  /** @param rule what is wrong where the answer doesn't fit the books @returns whether the request may pass */
  take(rule: string, client = 'ann', cost = 1): boolean {
    const bucket = this.bucketOf(client);
    this.requests.push({ clock: this.clock, client, cost });
    const wait = this.limiter.call<number>('take', client, cost);
    const details = {
      at,
      expected: `${sayTokens(bucket.tokens)} in ${client}'s bucket, and the request costs ${cost}`,
    };
    // How long until there are enough, and less than nothing if there are.
    const right = ((cost - bucket.tokens) * 1000) / this.rate;
    this.t.expect.ok(
      Number.isInteger(wait) && wait >= 0,
      'take() returns 0, or a whole number of milliseconds, rounded up.',
      { ...details, actual: wait },
    );
    if (wait === 0) {
      if (right > TINY)
        this.t.expect.fail(this.evictsEarly() ? EVICTED_EARLY : rule, {
          at,
          expected: `a rejection: ${details.expected}`,
          actual: 'the request may pass',
        });
      bucket.tokens = Math.max(0, bucket.tokens - cost);
      return true;
    }
    if (right < -TINY)
      this.t.expect.fail(rule, {
        at,
        expected: `the request may pass: ${details.expected}`,
        actual: `rejected for ${wait} ms`,
      });
    // No tokens come in until the clock has caught up, so the wait may include that time.
    const behind = this.time - this.clock;
    if (wait < Math.ceil(right - TINY) || wait > Math.ceil(right + behind + TINY))
      this.t.expect.fail('A rejected client is told when there will be enough tokens for its request, rounded up.', {
        ...details,
        expected: `${Math.ceil(right - TINY)} ms, with ${details.expected}`,
        actual: `${wait} ms`,
      });
    return false;
  }

  /** A new client makes two requests at the same moment, so it doesn't matter whose time the limiter goes by. */
  expectOneBurst(client: string): void {
    const rule = 'Whatever the clock shows, a new client gets one full bucket, and nothing more until time passes.';
    this.take(rule, client, this.burst);
    this.take(rule, client, 1);
  }

  /** Right after a request: a limiter may wait for the next one before it forgets anybody. */
  expectSize(): void {
    const buckets = [...this.buckets.values()];
    const used = buckets.filter((bucket) => this.time - bucket.at <= this.untilFull * 1.05 + 1).length;
    const missing = this.countRefilling();
    const size = this.limiter.get<number>('size');
    this.t.expect.ok(
      size <= used,
      `An empty bucket is full again after ${Math.ceil(this.untilFull)} ms. When a request comes, forget all clients who have made none for that long.`,
      { expected: `size is ${used} at most`, actual: size, at },
    );
    this.t.expect.ok(size >= missing, "A client whose bucket isn't full has to be remembered.", {
      expected: `size is ${missing} at least`,
      actual: size,
      at,
    });
  }

  private countRefilling(): number {
    const full = this.burst - (TINY * this.rate) / 1000;
    return [...this.buckets.values()].filter((bucket) => this.tokensOf(bucket) < full).length;
  }

  /**
   * Whether the limiter had too few buckets at the last request. That request has hidden the gap with a new bucket, so
   * another limiter gets the same requests, the last one from a stranger.
   */
  private evictsEarly(): boolean {
    return this.t.untold(() => {
      const replay = new Books(this.t, this.rate, this.burst, this.requests[0]!.clock);
      for (const request of this.requests) {
        replay.clock = request.clock;
        replay.limiter.attempt('take', request === this.requests.at(-1) ? 'stranger' : request.client, request.cost);
      }
      // The starter's size is always 0.
      const size = replay.limiter.get<number>('size');
      return size > 0 && size < this.countRefilling() + 1;
    });
  }

  /** What it holds now. */
  private bucketOf(client: string): Bucket {
    this.time = Math.max(this.time, this.clock);
    const bucket = this.buckets.get(client) ?? { tokens: this.burst, at: this.time };
    bucket.tokens = this.tokensOf(bucket);
    bucket.at = this.time;
    this.buckets.set(client, bucket);
    return bucket;
  }

  private tokensOf({ tokens, at }: Bucket): number {
    return Math.min(this.burst, tokens + ((this.time - at) * this.rate) / 1000);
  }
}

function sayTokens(tokens: number): string {
  const rounded = Number(tokens.toFixed(3));
  return rounded === 1 ? '1 token' : `${rounded} tokens`;
}
