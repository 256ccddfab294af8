import type { Call, Grading, LearnerObject } from 'dsim/grading';
import {
  explainLag,
  explainLead,
  explainOrder,
  explainReuse,
  explainWorker,
  hintForWait,
  LAYOUT,
} from './diagnosis.ts';
import { fieldsOf, sequenceOf, timestampOf, workerOf, type Finding, type Issued, type Request } from './ids.ts';

export const START = 400_000_000_000;
export const HOUR = 3_600_000;
/** How long a call may wait: enough for any sync, but far too short for a clock that is behind to catch up. */
const PATIENCE = 500;
const LONGEST_SKIP = 2_000;
/** More readings of the clock than this, at one moment and without a new call, are a busy wait. */
const MOST_READINGS = 10_000;

/** A machine with the learner's generator and a wall clock. It checks the order and the time of all IDs that it gets. */
export class Machine {
  readonly #t: Grading;
  readonly #worker: number;
  #generator: LearnerObject;
  #offset = START;
  /** The time that the clock shows while it is stopped. */
  #stoppedAt: number | undefined;
  #requests: Request[] = [];
  readonly #issued: Issued[] = [];
  /** When each crash happened. */
  readonly #crashes: number[] = [];
  #readings = 0;
  #readAt = 0;
  /** An upper bound on all timestamps so far, including those of IDs that were never returned. */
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
      const waiting = this.#requests.filter(({ call }) => call.state === 'pending');
      for (const other of waiting) other.isOverlapped = true;
      this.#readings = 0;
      const request: Request = {
        call: this.#generator.start('next'),
        earliest: this.time,
        latest: this.time,
        crashes: this.#crashes.length,
        overlaps: waiting.length > 0,
        isOverlapped: false,
        begun: this.#t.now,
      };
      this.#requests.push(request);
      // Calls that a crash cuts off use up sequence numbers, too.
      this.#ceiling = Math.max(this.#ceiling + 1 / 64, this.time);
      request.call.whenReturned(() => {
        request.returned = this.#t.now;
        this.#glance(request);
      });
      return request.call;
    });
  }

  /** Waits for the calls that are under way, and returns their IDs. */
  finish(): number[] {
    const deadline = this.#t.now + PATIENCE;
    while (this.#requests.some(({ call }) => call.state === 'pending')) {
      if (this.#t.now >= deadline) this.#refuseWait(`next() is still waiting after ${PATIENCE} ms.`);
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
    this.#crashes.push(this.#t.now);
    this.#t.crash();
    this.#generator = this.#boot();
  }

  #boot(): LearnerObject {
    const clock = (): number => {
      if (this.#t.now > this.#readAt) this.#readings = 0;
      this.#readAt = this.#t.now;
      if (++this.#readings > MOST_READINGS) this.#refuseWait('next() keeps reading the clock in a loop.');
      return this.time;
    };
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
    return requests.flatMap((request, index) => {
      if (request.call.state === 'pending') return [];
      const { value } = request.call;
      this.#t.expect.ok(
        Number.isSafeInteger(value) && Number(value) >= 0,
        'next() has to return a whole number from 0 up to 2^53.',
        { actual: value, hint: `${LAYOUT} An empty store has no value to compute with.` },
      );
      const issued = { ...request, id: value as number };
      this.#expectOrder(issued);
      this.#expectTime(issued, this.#maySkip || requests[index - 1]?.call.state === 'pending');
      this.#issued.push(issued);
      this.#maySkip = false;
      return [issued.id];
    });
  }

  #expectOrder(now: Issued): void {
    const last = this.#issued.at(-1);
    if (workerOf(now.id) !== this.#worker)
      this.#refuse(now, `worker ${this.#worker}`, explainWorker(now, last, this.#worker));
    if (!last || now.id > last.id) return;
    const finding =
      now.crashes > last.crashes
        ? explainReuse(now, this.#issued, this.#crashes[last.crashes]!)
        : explainOrder(now, last);
    this.#refuse(now, `an ID after ${fieldsOf(last.id)}`, finding);
  }

  /** @param hasGap whether a crash or a call that never returned came since the last ID */
  #expectTime(now: Issued, hasGap: boolean): void {
    const last = this.#issued.at(-1);
    const following = last ? timestampOf(last.id) + (sequenceOf(last.id) === 63 ? 1 : 0) : 0;
    const highest = Math.max(now.latest, hasGap ? Math.ceil(this.#ceiling) : following);
    const expected = `timestamp ${now.earliest === highest ? highest : `${now.earliest} to ${highest}`}`;
    if (timestampOf(now.id) < now.earliest) this.#refuse(now, expected, explainLag(now, last));
    if (timestampOf(now.id) > highest) this.#refuse(now, expected, explainLead(now, last));
  }

  #refuse({ id }: Issued, expected: string, { message, hint }: Finding): never {
    return this.#t.expect.fail(message, { expected, actual: fieldsOf(id), hint, at: 'IdGenerator.next' });
  }

  #refuseWait(message: string): never {
    const overlaps = this.#requests.find(({ call }) => call.state === 'pending')?.overlaps ?? false;
    return this.#t.expect.fail(message, { hint: hintForWait(this.#issued.at(-1), this.time, overlaps) });
  }
}
