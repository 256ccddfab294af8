/** Events at one process, several at once, and crashes in between. */
import type { Draw, Grading } from 'dsim/grading';
import { Life } from './life.ts';

interface Step {
  readonly kind: 'tick' | 'receive' | 'crash';
  /** The counter of the message that is received. */
  readonly sent: number;
  /** Milliseconds until the next step. A sync takes one. */
  readonly pause: number;
}

/** A clock that has reached this counter could still count for years. */
const FARTHEST = 2 ** 50;

/** Ticks, the counters of messages, and crashes. */
export type Script = readonly ('tick' | number | 'crash')[];

/** Each script runs on a new machine, one event at a time. */
export function playInTurn(t: Grading, process: number, scripts: readonly Script[]): void {
  t.seeds(scripts.length, (t) => {
    let life = new Life(t, process);
    for (const step of scripts[(t.seed - 1) % scripts.length]!) {
      if (step === 'crash') life = life.crash();
      else life.complete(step);
    }
  });
}

const PAIRS = [
  ['tick', 'tick'],
  ['tick', 5_000],
  [20, 'tick'],
  [20, 5_000],
  [20, 1],
] as const;

/** The second event begins halfway through the sync of the first. A crash comes as soon as it has returned. */
export function overlapTwo(t: Grading, process: number, { crashes }: { readonly crashes: boolean }): void {
  t.seeds(PAIRS.length, (t) => {
    const [first, second] = PAIRS[(t.seed - 1) % PAIRS.length]!;
    let life = new Life(t, process);
    life.begin(first);
    t.advance(0.5);
    const call = life.begin(second);
    if (crashes) {
      call.wait();
      life = life.crash();
    } else life.settle();
    life.complete('tick');
  });
}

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
      let life = new Life(t, process);
      for (const { kind, sent, pause } of steps) {
        if (kind === 'crash') life = life.crash();
        else life.begin(kind === 'tick' ? kind : sent);
        t.advance(pause);
      }
      life.settle();
    },
  });
}

/** Tests two more events or crashes, in the middle of the syncs of two events that overlap. */
export function disturbInPairs(t: Grading, process: number): void {
  t.pairs({
    runs: 150,
    run(t, disturb) {
      let life = new Life(t, process);
      const crash = (): void => void (life = life.crash());
      life.begin('tick');
      t.advance(0.5);
      life.begin(5_000);
      disturb.advance(10, {
        crash,
        tick: () => life.begin('tick'),
        'old message': () => life.begin(1),
        'message from far ahead': () => life.begin(FARTHEST),
      });
      life.crash().complete('tick');
    },
  });
}

/** A clock that saves a range of counters at a time runs out of them while it waits for the disk. */
export function crashInABurst(t: Grading, process: number): void {
  t.seeds(1, (t) => {
    const life = new Life(t, process);
    life.begin('tick');
    life.settle();
    for (let event = 0; event < 1_100; event++) life.begin('tick');
    t.advance(0.5);
    life.crash().complete('tick');
  });
}

function kindOf(random: Draw, crashes: boolean): Step['kind'] {
  return crashes && random.chance(0.2) ? 'crash' : random.pick(['tick', 'receive']);
}
