/** Random events at one process, as many as three at once, and crashes in between. */
import type { Call, Draw, Grading, LearnerObject } from 'dsim/grading';
import { HINTS } from './hints.ts';
import { timestamp, type Timestamp } from './history.ts';

interface Step {
  readonly kind: 'tick' | 'receive' | 'crash';
  /** The counter of the message that is received. */
  readonly sent: number;
  /** Milliseconds until the next step. A sync takes one. */
  readonly pause: number;
}

interface Event {
  readonly kind: 'tick' | 'receive';
  readonly sent: number;
  readonly call: Call;
  /** Whether another call ran while this one did. */
  overlaps: boolean;
}

/** Such a clock could still count for years. */
const FARTHEST = 2 ** 50;
const PATIENCE = 100;

export function expectCounting(t: Grading, process: number, { crashes }: { readonly crashes: boolean }): void {
  t.steps({
    runs: 60,
    steps: 30,
    step: (random): Step => ({
      kind: kindOf(random, crashes),
      sent: random.upTo(FARTHEST),
      pause: random.integer(7) / 4,
    }),
    run(t, steps) {
      let life = new Life(t, process, undefined);
      for (const { kind, sent, pause } of steps) {
        if (kind === 'crash') life = life.crash();
        else life.begin(kind, sent);
        t.advance(pause);
      }
      t.advance(PATIENCE);
      life.look();
      life.expectAnswers();
    },
  });
}

/** Two more events or crashes, in the middle of the syncs of two events that overlap. */
export function disturbInPairs(t: Grading, process: number): void {
  t.pairs({
    runs: 150,
    run(t, disturb) {
      let life = new Life(t, process, undefined);
      const crash = (): void => void (life = life.crash());
      life.begin('tick', 0);
      t.advance(0.5);
      life.begin('receive', 5_000);
      disturb.advance(10, {
        crash,
        tick: () => life.begin('tick', 0),
        'old message': () => life.begin('receive', 1),
        'message from far ahead': () => life.begin('receive', FARTHEST),
      });
      life.crash().finish();
    },
  });
}

/** A clock that saves a range of counters at a time runs out of them while it waits for the disk. */
export function crashInABurst(t: Grading, process: number): void {
  t.seeds(1, (t) => {
    const life = new Life(t, process, undefined);
    life.finish();
    for (let event = 0; event < 1_100; event++) life.begin('tick', 0);
    t.advance(0.5);
    life.crash().finish();
  });
}

function kindOf(random: Draw, crashes: boolean): Step['kind'] {
  return crashes && random.chance(0.2) ? 'crash' : random.pick(['tick', 'receive']);
}

/** A clock from a start to the next crash, and what it has to give. */
class Life {
  private readonly t: Grading;
  private readonly process: number;
  private readonly clock: LearnerObject;
  private readonly events: Event[] = [];
  /** The highest counter that earlier lives have given out; undefined for the first life. */
  private readonly earlier: number | undefined;

  constructor(t: Grading, process: number, earlier: number | undefined) {
    this.t = t;
    this.process = process;
    this.earlier = earlier;
    this.clock = t.learner.create('LamportClock', process, t.learner.store);
  }

  begin(kind: Event['kind'], sent: number): void {
    const waiting = this.events.filter(({ call }) => call.state === 'pending');
    for (const event of waiting) event.overlaps = true;
    const call =
      kind === 'tick' ? this.clock.start('tick') : this.clock.start('receive', { counter: sent, process: 1 });
    this.events.push({ kind, sent, call, overlaps: waiting.length > 0 });
  }

  /** @returns the next life */
  crash(): Life {
    const highest = this.look();
    this.t.crash();
    return new Life(this.t, this.process, highest);
  }

  /** One more event shows where the counter is. */
  finish(): void {
    this.begin('tick', 0);
    this.t.advance(PATIENCE);
    this.look();
  }

  /** Judges every timestamp that was given out so far. @returns the highest counter that anybody has seen */
  look(): number {
    const { t, events, process, earlier = 0 } = this;
    let highest = earlier;
    // After a crash a clock may skip numbers, so its first timestamp says where it goes on.
    let counter = this.earlier === undefined ? 0 : undefined;
    for (const { kind, sent, call, overlaps } of events) {
      const least = kind === 'receive' ? sent : 0;
      if (counter !== undefined) counter = Math.max(counter, least) + 1;
      if (call.state === 'pending') continue;
      const stamp = timestamp(t, call.value, kind);
      const at = `LamportClock.${kind}`;
      if (this.earlier !== undefined && stamp.counter <= earlier)
        t.expect.fail('After a restart, a process gives no timestamp that is equal to one from before or smaller.', {
          expected: `a counter above ${earlier}`,
          actual: `counter ${stamp.counter}`,
          at,
          hint: HINTS.restart,
        });
      if (kind === 'receive' && stamp.counter <= sent)
        t.expect.fail('A receipt comes after the sending.', {
          expected: `a counter above ${sent}`,
          actual: `counter ${stamp.counter}`,
          at,
          hint: HINTS.receive,
        });
      counter ??= stamp.counter;
      const rule = overlaps ? `${RULES[kind]} ${OVERLAP}` : RULES[kind];
      t.expect.equal(stamp, { counter, process } satisfies Timestamp, rule, {
        at,
        hint: overlaps ? HINTS.overlap : HINTS[kind],
      });
      highest = Math.max(highest, counter);
    }
    return highest;
  }

  expectAnswers(): void {
    const late = this.events.find(({ call }) => call.state === 'pending');
    if (late)
      this.t.expect.fail(`${late.kind}() has not returned after ${PATIENCE} ms.`, {
        at: `LamportClock.${late.kind}`,
        hint: HINTS.waiting,
      });
  }
}

const OVERLAP = 'This call overlapped with another one, which can change the counter during a wait.';

const RULES = {
  tick: 'Every event advances the counter by one, in the order in which the methods are called.',
  receive: 'A receipt takes the larger of the two counters and adds one, in the order in which the methods are called.',
} as const;
