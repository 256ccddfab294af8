/** The rules of the README, as a judge of calls that have ended. */
import type { Call, Draw, Grading, History } from 'dsim/grading';
import { ATTEMPT, createRetrier, FINAL, sayFate, STEP, Tried, type Fate, type Options } from './server.ts';

/** Timers take whole milliseconds. */
const ROUNDING = 1;
/** For the errors of floating-point numbers. */
const TINY = 1e-3;
/** A failure shows how the last calls have changed the budget. */
const MOST_BOOKS = 4;
/** Tokens that no test uses up. */
const PLENTY = 1_000_000;
const HOUR = 3_600_000;

/** Whoever makes calls with the same `Retrier`, one after the other, knows how many tokens there are. */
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
    const before = this.tokens;
    this.expectAttempts(tried);
    this.expectEnd(tried);
    const cost = (tried.attempts.length - 1) * this.options.perRetry;
    const last = sayFate(tried.fateOf(tried.attempts.length - 1));
    this.books.push(
      `call ${this.books.length + 1}: ${attemptsOf(tried.attempts.length)}, the last gets ${last}: pays ${cost}, earns ${this.tokens - before + cost}, ${sayTokens(this.tokens)} left`,
    );
  }

  private expectAttempts(tried: Tried): void {
    const { attempts, cap, base, perRetry, tokens, perSuccess } = this.options;
    const { deadline } = tried.request;
    tried.attempts.forEach((time, index) => {
      const fate = tried.fateOf(index);
      const [number, hasNext] = [index + 1, index + 1 < tried.attempts.length];
      if (isFinal(fate)) this.tokens = Math.min(tokens, this.tokens + perSuccess);
      const asked = fate === 'no answer' ? 0 : (fate.retryAfter ?? 0);
      const limit = Math.min(cap, base * 2 ** index);
      const left = tried.startedAt + deadline - time - ATTEMPT;
      const end = this.reasonToEnd(tried, fate, number, asked >= left);
      const books = this.options.tokens === PLENTY ? [] : this.books.slice(-MOST_BOOKS);
      if (end !== undefined && hasNext) tried.fail(end, attemptsOf(number), this.tokens < perRetry ? books : []);
      if (end !== undefined) {
        // A client may find out only after its wait that the budget is used up.
        if (this.tokens >= perRetry && tried.sinceLastAnswer > 2 * STEP)
          tried.fail(`${end} So the call ends right away.`, 'no wait after the last attempt');
        return;
      }
      if (!hasNext) {
        // With this much jitter, the next attempt might have come too late.
        if (2 * asked + limit + ROUNDING >= left) return;
        tried.fail(
          `After attempt ${number}, a retry can help: attempts is ${attempts}, the deadline is far, and of ${sayTokens(this.tokens)} it costs ${perRetry}.`,
          `more than ${attemptsOf(number)}`,
          books,
        );
      }
      this.tokens -= perRetry;
      const wait = tried.waitBefore(number);
      if (wait < asked - TINY)
        tried.fail(`The server asks for a wait of ${asked} ms after attempt ${number}.`, `${asked} ms or more`);
      if (wait >= left + ROUNDING) tried.fail(tooLate(deadline), `attempts before ${deadline} ms`);
      // A client may add jitter to what the server asks for.
      if (wait > 2 * asked + limit + ROUNDING)
        tried.fail(
          `With base: ${base} and cap: ${cap}, the wait before retry ${number} is at most ${limit} ms${asked > 0 ? ', if the server asks for no more' : ''}.`,
          `0 to ${limit} ms`,
        );
    });
  }

  private expectEnd(tried: Tried): void {
    const last = tried.fateOf(tried.attempts.length - 1);
    const { state, error } = tried.call;
    if (last === 'no answer' && error?.message !== `no answer to attempt ${tried.attempts.length}`)
      tried.fail('When the last attempt gets no answer, call() throws the error of that attempt.', 'its error');
    if (last !== 'no answer' && (state !== 'returned' || tried.call.value.status !== last.status))
      tried.fail('call() returns the last answer.', `the ${last.status}`);
    if (last !== 'no answer' && last.retryAfter && tried.call.value.retryAfter !== last.retryAfter)
      tried.fail('call() returns the last answer, with all of its fields.', sayFate(last));
  }

  /** The rule by which there is no further attempt. */
  private reasonToEnd(tried: Tried, fate: Fate, number: number, isTooLate: boolean): string | undefined {
    const { attempts, perRetry } = this.options;
    if (isFinal(fate)) return `A ${fate.status} is final.`;
    if (fate === 'no answer' && !tried.request.isIdempotent)
      return 'Without an answer, a request that is not idempotent must not be sent again.';
    if (number >= attempts) return `With attempts: ${attempts}, a call makes no more than that.`;
    if (isTooLate) return tooLate(tried.request.deadline);
    if (this.tokens < perRetry)
      return `The budget has ${sayTokens(this.tokens)} after attempt ${number}, and a retry costs ${perRetry}.`;
    return undefined;
  }
}

/** Calls of every kind with the same `Retrier`: one after the other, so that the budget is known, or overlapping. */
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
    // Quarters, so that no rounding decides.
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
  if (open[0]) open[0].fail('A call ends.', 'an answer or an error');
}

/** Any answer may say `retryAfter`. That doesn't make a final one worth a retry. */
function drawFate(random: Draw): Fate {
  if (random.chance(0.2)) return 'no answer';
  const status = random.chance(0.15) ? random.pick(FINAL) : random.pick([503, 429, 503, 429, 200]);
  return { status, ...random.optional({ retryAfter: random.upTo(3_000) }) };
}

function isFinal(fate: Fate): fate is Exclude<Fate, string> {
  return fate !== 'no answer' && fate.status !== 503 && fate.status !== 429;
}

const tooLate = (deadline: number): string => `No attempt begins at the deadline (${deadline} ms) or after it.`;
const attemptsOf = (count: number): string => (count === 1 ? '1 attempt' : `${count} attempts`);
const sayTokens = (tokens: number): string => (tokens === 1 ? '1 token' : `${tokens} tokens`);
