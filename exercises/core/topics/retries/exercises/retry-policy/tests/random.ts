import type { Call, Draw, Grading, History } from 'dsim/grading';
import { judgeLongWait, mustRetry } from './rules.ts';
import { createRetrier, Tried } from './server.ts';
import { FINAL, isFinal, PLENTY, sayFate, type Fate, type Options } from './terms.ts';

/** A failure shows how the last calls have changed the budget. */
const MOST_BOOKS = 4;
const HOUR = 3_600_000;

/** Tracks the budget of one `Retrier`. Its calls come one after the other, so the number of tokens is known. */
class Judge {
  private readonly options: Options;
  private tokens: number;
  /** How each call has changed the budget. */
  private readonly books: string[] = [];

  constructor(options: Options) {
    this.options = options;
    this.tokens = options.tokens;
  }

  /** Checks a call, and keeps books on what it costs and earns. */
  expectRules(tried: Tried): void {
    const { perRetry, perSuccess, tokens } = this.options;
    const books = this.books.slice(-MOST_BOOKS);
    const hint =
      'Compare your bucket with the list of calls. Only a retry that is made costs perRetry, and only a final answer earns perSuccess.';
    tried.expectEnd(true);
    for (let retry = 1; retry <= tried.retries; retry++) {
      if (this.tokens < perRetry)
        tried.fail(
          {
            message: `The call made a retry that costs ${perRetry} tokens, but the bucket should hold only ${this.tokens}.`,
            hint,
          },
          books,
        );
      this.tokens -= perRetry;
      const violation = judgeLongWait(tried.decisionAfter(retry), tried.waitBefore(retry));
      if (violation) tried.fail(violation);
    }
    const last = tried.decisionAfter(tried.attempts.length);
    if (this.tokens >= perRetry && mustRetry(last))
      tried.fail(
        {
          message: `The call gave up, but the bucket should hold ${this.tokens} tokens, and a retry costs ${perRetry}.`,
          hint,
        },
        books,
      );
    if (isFinal(last.fate)) this.tokens = Math.min(tokens, this.tokens + perSuccess);
    this.books.push(
      `call ${this.books.length + 1}: ends with ${sayFate(last.fate)} at attempt ${last.attempt}, tokens left: ${this.tokens}`,
    );
  }
}

/**
 * Makes calls of every kind with the same `Retrier`: one after the other, so that the budget is known, or overlapping.
 */
export function expectRulesOfRandomCalls(t: Grading): void {
  t.histories({ runs: 90, steps: 15, run: callAtRandom });
}

function callAtRandom(t: Grading, history: History): void {
  const { random } = history;
  const isTight = random.chance(0.5);
  const options: Options = {
    attempts: random.between(1, random.chance(0.2) ? 60 : 6),
    base: random.between(10, 200),
    cap: random.between(200, 2_000),
    tokens: isTight ? random.between(0, 30) : PLENTY,
    perRetry: random.between(0, 10) / 2,
    // Quarters are exact in floating point, so rounding can't affect the result.
    perSuccess: random.between(0, 8) / 4,
  };
  const retrier = createRetrier(t, options);
  const judge = new Judge(options);
  let open: readonly Tried[] = [];
  const check = (): void => {
    for (const tried of open) if (tried.call.state !== 'pending') judge.expectRules(tried);
    open = open.filter(({ call }) => call.state === 'pending');
  };
  const call = (random: Draw): Call => {
    const request = random.optional({ isIdempotent: false, deadline: random.between(20, 3_000) });
    const fates = Array.from({ length: random.between(1, 6) }, () => drawFate(random));
    const tried = new Tried(t, retrier, fates, request);
    open = [...open, tried];
    if (isTight) tried.call.wait();
    return tried.call;
  };
  history.play({ actions: { call }, check, grain: 1, patience: HOUR });
  open[0]?.failStalled();
}

/** Any answer may say `retryAfter`. That doesn't make a final one worth a retry. */
function drawFate(random: Draw): Fate {
  if (random.chance(0.2)) return 'no answer';
  const status = random.chance(0.15) ? random.pick(FINAL) : random.pick([503, 429, 503, 429, 200]);
  return { status, ...random.optional({ retryAfter: random.upTo(3_000) }) };
}
