import type { Draw, Grading } from 'dsim/grading';
import { Books } from './books.ts';

interface Setting {
  readonly rate: number;
  readonly burst: number;
  readonly start: number;
  /** Whether the clock gets set back. Ann is then the only client, since a limiter may track time per client. */
  readonly isCorrected: boolean;
}

interface Step {
  readonly client: string;
  readonly requests: number;
  /** The cost of a request, as a share of the burst. */
  readonly cost: number;
  /** The number of other clients that make one request each. */
  readonly crowd: number;
  /** The pause has two parts: `pause` in milliseconds, and `rest` in percent of the time to refill an empty bucket. */
  readonly pause: number;
  readonly rest: number;
  readonly correction: number;
}

/**
 * Tests clients that come back and crowds that don't, with limits from one request in ten minutes to thousands a
 * second.
 */
export function expectTheBooksToBalance(t: Grading): void {
  t.steps({
    runs: 100,
    steps: 20,
    setting: (random): Setting => ({
      rate: random.pick([1, 10, 3, 50, 0.5, 1 / 600, 7_000]),
      burst: 1 + random.upTo(200),
      start: random.pick([1_000_000, 0, Date.UTC(2030, 0, 1)]),
      isCorrected: random.chance(0.5),
    }),
    step: drawStep,
    run: compare,
  });
}

function drawStep(random: Draw): Step {
  return {
    client: random.pick(['ann', 'bob', '17', 'Ann', 'ann ', '']),
    requests: 1 + random.upTo(20),
    cost: random.upTo(100),
    crowd: random.chance(0.2) ? random.upTo(500) : 0,
    pause: random.upTo(2_000),
    rest: random.chance(0.3) ? random.upTo(300) : 0,
    correction: random.chance(0.2) ? random.upTo(5_000) : 0,
  };
}

function compare(t: Grading, steps: readonly Step[], { rate, burst, start, isCorrected }: Setting): void {
  const books = new Books(t, rate, burst, start);
  let strangers = 0;
  for (const { client, requests, cost, crowd, pause, rest, correction } of steps) {
    const tokens = Math.max(1, Math.round((cost * burst) / 100));
    for (let request = 0; request < requests; request++) books.take(isCorrected ? 'ann' : client, tokens);
    if (isCorrected) books.pass(-correction);
    else {
      for (let request = 0; request < crowd; request++) books.take(`stranger-${++strangers}`);
      books.expectSize();
    }
    books.pass(pause + Math.round((rest * books.untilFull) / 100));
  }
}
