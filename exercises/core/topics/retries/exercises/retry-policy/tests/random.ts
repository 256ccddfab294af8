import type { Call, Draw, Evidence, Grading, History } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { judgeLongWait, mustRetry } from './rules.ts';
import { createRetrier, Tried } from './server.ts';
import { FINAL, isFinal, PLENTY, type Fate, type Options } from './terms.ts';

/** A failure shows how the last calls have changed the budget. */
const MAX_BALANCES = 3;
const HOUR = 3_600_000;

/** Tracks the budget of one `Retrier`. Its calls come one after the other, so the number of tokens is known. */
class Judge {
  private readonly options: Options;
  private tokens: number;
  /** The end of each call, with the tokens that it has left. */
  private readonly balances: Evidence[] = [];

  constructor(options: Options) {
    this.options = options;
    this.tokens = options.tokens;
  }

  /** Checks a call, and records what it costs and earns. */
  expectRules(tried: Tried): void {
    const { perRetry, perSuccess, tokens } = this.options;
    const balances = this.balances.slice(-MAX_BALANCES);
    const hint =
      'Compare your budget with the marked calls. Only a retry that is made costs perRetry, and only a final answer earns perSuccess.';
    tried.expectEnd(true);
    for (let retry = 1; retry <= tried.retries; retry++) {
      if (this.tokens < perRetry)
        tried.fail(
          {
            message: `The call made a retry that costs ${perRetry} tokens, but the retry budget should hold only ${this.tokens}.`,
            hint,
          },
          [...balances, ...tried.citeRetry(retry)],
        );
      this.tokens -= perRetry;
      const violation = judgeLongWait(tried.decisionAfter(retry), tried.waitBefore(retry));
      if (violation) tried.fail(violation, tried.citeRetry(retry));
    }
    const last = tried.decisionAfter(tried.attempts.length);
    if (this.tokens >= perRetry && mustRetry(last))
      tried.fail(
        {
          message: `The call gave up, but the retry budget should hold ${this.tokens} tokens, and a retry costs ${perRetry}.`,
          hint,
        },
        [...balances, ...tried.citeEnd()],
      );
    if (isFinal(last.fate)) this.tokens = Math.min(tokens, this.tokens + perSuccess);
    this.balances.push(cite.context(tried.call.event?.end, `leaves ${this.tokens} tokens`));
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
