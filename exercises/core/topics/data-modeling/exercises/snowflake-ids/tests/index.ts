import { cases, type Call, type Grading, type LearnerObject } from 'dsim/grading';

const START = 400_000_000_000;
const HOUR = 3_600_000;
/** Long enough for any sync, and far too short for a clock that is behind to catch up. */
const PATIENCE = 500;

const timestampOf = (id: number): number => Math.floor(id / 4_096);
const workerOf = (id: number): number => Math.floor(id / 64) % 64;
const fieldsOf = (id: number): string => `timestamp ${timestampOf(id)}, worker ${workerOf(id)}, sequence ${id % 64}`;

/** A machine with the learner's generator and a wall clock. It checks the order of all IDs that it gets. */
class Machine {
  readonly #t: Grading;
  readonly #worker: number;
  #generator: LearnerObject;
  #offset = START;
  /** While this is set, the clock shows it. */
  #stoppedAt: number | undefined;
  #calls: Call[] = [];
  #last = -1;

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
    this.#offset += by;
    if (this.#stoppedAt !== undefined) this.#stoppedAt += by;
    this.#t.note(`The clock jumps ${by < 0 ? 'back' : 'ahead'} by ${Math.abs(by)} ms, to ${this.time}.`);
  }

  /** Makes overlapping calls, and doesn't wait for them. */
  start(count: number): void {
    for (let call = 0; call < count; call++) this.#calls.push(this.#generator.start('next'));
  }

  /** Waits for the calls that are under way, and returns their IDs. */
  finish(): number[] {
    const deadline = this.#t.now + PATIENCE;
    while (this.#calls.some(({ state }) => state === 'pending')) {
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
    this.#collect();
    this.#t.crash();
    this.#generator = this.#boot();
  }

  #boot(): LearnerObject {
    const clock = (): number => this.time;
    return this.#t.learner.create('IdGenerator', this.#worker, this.#t.callback(clock), this.#t.learner.store);
  }

  #collect(): number[] {
    const calls = this.#calls.filter(({ state }) => state !== 'pending');
    this.#calls = [];
    return calls.map(({ value }) => this.#checked(value));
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

export default cases({
  'follows-the-clock': (t) => {
    const machine = new Machine(t, 37);
    for (const jump of [1, 40, 5_000, HOUR]) {
      machine.moveClock(jump);
      const { time } = machine;
      t.expect.equal(timestampOf(machine.next()), time, "While the clock moves forward, an ID has the clock's time.");
    }
  },

  'same-millisecond': (t) => {
    const machine = new Machine(t, 5);
    machine.stopClock();
    for (let count = 0; count < 200; count++)
      t.expect.equal(
        timestampOf(machine.next()),
        machine.time + Math.floor(count / 64),
        `A millisecond has 64 IDs, and then the next one begins. Check the timestamp of ID number ${count + 1}.`,
      );
  },

  'clock-goes-back': (t) => {
    for (const jump of [3, 3_000, HOUR]) {
      t.seeds(1, (t) => {
        const machine = new Machine(t, 63);
        machine.stopClock();
        const first = timestampOf(machine.next());
        machine.moveClock(-jump);
        t.expect.equal(timestampOf(machine.next()), first, 'While the clock is behind, use up the last timestamp.');
        machine.moveClock(jump + 10);
        t.expect.equal(timestampOf(machine.next()), machine.time, 'Once the clock has caught up, follow it again.');
      });
    }
  },

  'overlapping-calls': (t) => {
    const machine = new Machine(t, 0);
    for (let round = 0; round < 3; round++) {
      machine.start(10);
      machine.finish();
      machine.moveClock(10_000);
    }
  },

  restart: (t) => {
    t.seeds(10, (t) => {
      const machine = new Machine(t, t.random.integer(64));
      for (let life = 0; life < 3; life++) {
        machine.next();
        machine.moveClock(t.random.between(1, 900));
        const last = timestampOf(machine.next());
        machine.moveClock(-60_000);
        machine.crash();
        const skipped = timestampOf(machine.next()) - last;
        t.expect.ok(skipped <= 2_000, 'A restart skips at most 2,000 ms of timestamps.', {
          actual: `${skipped} ms`,
          hint: 'A restart begins at the limit that you have saved. How far ahead do you reserve?',
        });
      }
    });
  },

  'crash-during-a-sync': (t) => {
    for (const calls of [1, 3]) {
      t.seeds(10, (t) => {
        const machine = new Machine(t, calls);
        machine.stopClock();
        machine.start(calls);
        t.advance(0);
        machine.crash();
        machine.next();
      });
    }
  },

  'rarely-syncs': (t) => {
    const generator = t.learner.create(
      'IdGenerator',
      1,
      t.callback(() => START + Math.floor(t.now)),
      t.learner.store,
    );
    let waits = 0;
    t.untold(() => {
      for (let call = 0; call < 2_000; call++) {
        t.advance(1);
        const before = t.now;
        generator.call('next');
        if (t.now > before) waits++;
      }
    });
    t.expect.ok(waits <= 20, 'At most 20 of 2,000 calls, 1 ms apart, may wait for the disk.', { actual: waits });
  },

  'everything-at-once': (t) => {
    t.steps({
      runs: 40,
      steps: 25,
      setting: (random) => random.integer(64),
      step: (random) => ({
        kind: random.pick(['call', 'call', 'wait', 'back', 'ahead', 'crash']),
        calls: 1 + random.upTo(70),
        milliseconds: random.upTo(10_000),
      }),
      run(t, steps, worker) {
        const machine = new Machine(t, worker);
        for (const { kind, calls, milliseconds } of steps) {
          if (kind === 'call') machine.start(calls);
          else if (kind === 'wait') t.advance(milliseconds);
          else if (kind === 'crash') machine.crash();
          else machine.moveClock(kind === 'back' ? -milliseconds : milliseconds);
        }
        machine.start(1);
        machine.finish();
      },
    });
  },
});
