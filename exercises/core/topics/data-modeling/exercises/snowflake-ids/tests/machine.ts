import type { Call, Grading, LearnerObject } from 'dsim/grading';

export const START = 400_000_000_000;
export const HOUR = 3_600_000;
/** Long enough for any sync, and far too short for a clock that is behind to catch up. */
const PATIENCE = 500;
const LONGEST_SKIP = 2_000;

export const timestampOf = (id: number): number => Math.floor(id / 4_096);
const workerOf = (id: number): number => Math.floor(id / 64) % 64;
const fieldsOf = (id: number): string => `timestamp ${timestampOf(id)}, worker ${workerOf(id)}, sequence ${id % 64}`;

/** A call, with the earliest and the latest time that the clock has shown while it was going on. */
interface Request {
  readonly call: Call;
  earliest: number;
  latest: number;
}

/** A machine with the learner's generator and a wall clock. It checks the order and the time of all IDs that it gets. */
export class Machine {
  readonly #t: Grading;
  readonly #worker: number;
  #generator: LearnerObject;
  #offset = START;
  /** While this is set, the clock shows it. */
  #stoppedAt: number | undefined;
  #requests: Request[] = [];
  #last = -1;
  /** No timestamp so far can be higher, even of an ID that was never returned. */
  #ceiling = 0;
  /** Whether the next ID is the first one after a crash. */
  #maySkip = false;

  constructor(t: Grading, worker: number) {
    this.#t = t;
    this.#worker = worker;
    this.#generator = this.#boot();
  }

  get time(): number {
    return this.#stoppedAt ?? this.#offset + Math.floor(this.#t.now);
  }

  stopClock(): void {
    this.#stoppedAt = this.time;
    this.#t.note(`The clock stands still at ${this.time}.`);
  }

  moveClock(by: number): void {
    this.#glanceAtOpenCalls();
    this.#offset += by;
    if (this.#stoppedAt !== undefined) this.#stoppedAt += by;
    this.#glanceAtOpenCalls();
    this.#t.note(`The clock jumps ${by < 0 ? 'back' : 'ahead'} by ${Math.abs(by)} ms, to ${this.time}.`);
  }

  /** Makes overlapping calls, and doesn't wait for them. */
  start(count: number): readonly Call[] {
    return Array.from({ length: count }, () => {
      const request = { call: this.#generator.start('next'), earliest: this.time, latest: this.time };
      this.#requests.push(request);
      // Calls that a crash cuts off use up sequence numbers, too.
      this.#ceiling = Math.max(this.#ceiling + 1 / 64, this.time);
      request.call.whenReturned(() => this.#glance(request));
      return request.call;
    });
  }

  /** Waits for the calls that are under way, and returns their IDs. */
  finish(): number[] {
    const deadline = this.#t.now + PATIENCE;
    while (this.#requests.some(({ call }) => call.state === 'pending')) {
      this.#t.expect.ok(
        this.#t.now < deadline,
        `next() is still waiting after ${PATIENCE} ms. Don't wait for the clock.`,
      );
      this.#t.advance(5);
    }
    return this.#collect();
  }

  next(): number {
    this.start(1);
    return this.finish()[0]!;
  }

  crash(): void {
    this.#glanceAtOpenCalls();
    this.#collect();
    this.#ceiling += LONGEST_SKIP;
    this.#maySkip = true;
    this.#t.crash();
    this.#generator = this.#boot();
  }

  #boot(): LearnerObject {
    const clock = (): number => this.time;
    return this.#t.learner.create('IdGenerator', this.#worker, this.#t.callback(clock), this.#t.learner.store);
  }

  #glanceAtOpenCalls(): void {
    for (const request of this.#requests) if (request.call.state === 'pending') this.#glance(request);
  }

  #glance(request: Request): void {
    request.earliest = Math.min(request.earliest, this.time);
    request.latest = Math.max(request.latest, this.time);
    this.#ceiling = Math.max(this.#ceiling, this.time);
  }

  #collect(): number[] {
    const requests = this.#requests;
    this.#requests = [];
    return requests.flatMap((request, place) => {
      if (request.call.state === 'pending') return [];
      const before = this.#last;
      const id = this.#checked(request.call.value);
      this.#expectTime(
        id,
        request,
        this.#maySkip || requests[place - 1]?.call.state === 'pending' ? undefined : before,
      );
      this.#maySkip = false;
      return [id];
    });
  }

  /** @param before the ID of the call before it, if that is known and there was no crash in between */
  #expectTime(id: number, { earliest, latest }: Request, before: number | undefined): void {
    const needed = before === undefined ? Math.ceil(this.#ceiling) : timestampOf(before) + (before % 64 === 63 ? 1 : 0);
    const highest = Math.max(latest, needed);
    this.#t.expect.ok(
      timestampOf(id) >= earliest && timestampOf(id) <= highest,
      timestampOf(id) < earliest
        ? "A timestamp is never behind the clock's time."
        : before === undefined
          ? 'A restart skips at most 2,000 ms of timestamps.'
          : 'A timestamp is ahead of the clock only as far as the order requires.',
      { expected: `timestamp ${earliest === highest ? highest : `${earliest} to ${highest}`}`, actual: fieldsOf(id) },
    );
  }

  #checked(value: unknown): number {
    const { expect } = this.#t;
    expect.ok(Number.isSafeInteger(value), 'next() returns a whole number of at most 53 bits.', { actual: value });
    const id = value as number;
    expect.ok(workerOf(id) === this.#worker, "An ID has its own worker's number, or it can collide with another's.", {
      expected: `worker ${this.#worker}`,
      actual: fieldsOf(id),
      hint: 'An ID is timestamp × 4,096 + worker × 64 + sequence. A sequence number above 63 runs into the worker.',
    });
    expect.ok(id > this.#last, 'Each ID is larger than those of all earlier calls.', {
      expected: `an ID after ${fieldsOf(Math.max(0, this.#last))}`,
      actual: fieldsOf(id),
    });
    this.#last = id;
    return id;
  }
}
