/** A single random wait says little, so these tests look at the distribution over many calls. */
import type { Evidence, Grading } from 'dsim/grading';
import { judgeLongWait } from './rules.ts';
import { createRetrier, Tried, type Retrier } from './server.ts';
import { BUSY, limitOf, OK, sayFate, type Fate } from './terms.ts';

const CALLS = 120;
const BACKOFF = { base: 100, cap: 1_000 };
const OVERFLOW =
  'The earlier waits were right, so the doubled number probably overflows. Stop doubling once it has reached cap.';

export function checkBackoff(t: Grading): void {
  const calls = sample(t, () => createRetrier(t, { attempts: 8 }), [BUSY]);
  for (let retry = 1; retry < 8; retry++) expectFullJitter(t, calls, retry);
  const alike = calls.filter((call) => call.waitBefore(1) < 50 === call.waitBefore(2) < 100).length;
  t.expect.ok(
    alike > 27 && alike < 93,
    `In ${alike} of ${CALLS} calls, the first two waits were in the same half of their range. Independent waits give about ${CALLS / 2}.`,
    {
      hint: 'Do you draw a new random number for each retry?',
      evidence: () => [1, 2].flatMap((retry) => calls[0]!.citeRetry(retry)),
    },
  );
  for (const fate of ['no answer', { status: 429 }] as const) {
    const others = sample(t, () => createRetrier(t, { attempts: 3 }), [fate]);
    for (const retry of [1, 2])
      expectFullJitter(
        t,
        others,
        retry,
        `The waits after a 503 are right. Does a call back off and double in the same way after ${sayFate(fate)}?`,
      );
  }
  const retrier = createRetrier(t, { attempts: 36 });
  const shared = sample(t, () => retrier, [BUSY]);
  for (let retry = 1; retry < 36; retry++)
    expectFullJitter(
      t,
      shared,
      retry,
      retry < 8 ? 'These calls share one Retrier. Does each call keep its own backoff, starting at base?' : OVERFLOW,
    );
  expectLongBackoff(t);
}

export function retryAfter(t: Grading): void {
  const expectWaits = (t: Grading, fates: readonly Fate[]): void => {
    const tried = new Tried(t, createRetrier(t), fates).finish(1_000);
    for (let retry = 1; retry <= tried.retries; retry++) {
      const violation = judgeLongWait(tried.decisionAfter(retry), tried.waitBefore(retry));
      if (violation) tried.fail(violation, tried.citeRetry(retry));
    }
  };
  for (const status of [429, 503])
    for (const retryAfter of [700, 5_000, 400_000]) t.seeds(5, (t) => expectWaits(t, [{ status, retryAfter }, OK]));
  for (const next of [BUSY, 'no answer'] as const)
    t.seeds(5, (t) => expectWaits(t, [{ status: 429, retryAfter: 700 }, next, OK]));
  const create = (): Retrier => createRetrier(t, { attempts: 3 });
  for (const retryAfter of [5, 0]) {
    const calls = sample(t, create, [{ status: 429, retryAfter }, OK]);
    const longest = longestBefore(calls, 1);
    t.expect.ok(
      longest > 50,
      `With retryAfter ${retryAfter}, none of ${CALLS} calls waited more than ${longest} ms, although the backoff limit is 100 ms.`,
      {
        evidence: () => citeWaits(calls, 1),
        hint: 'Does retryAfter replace your backoff? It only makes a wait longer, so take the larger of the two.',
      },
    );
  }
  const calls = sample(t, create, [{ status: 429, retryAfter: 700 }, BUSY]);
  const longest = longestBefore(calls, 2);
  t.expect.ok(
    longest > 110,
    `None of ${CALLS} calls waited more than ${longest} ms before retry 2, although the backoff limit is 200 ms there.`,
    {
      evidence: () => citeWaits(calls, 2),
      hint: 'The first answer had a retryAfter. Does the backoff limit still double after such a retry?',
    },
  );
}

/** Makes many calls that begin together. An account shows only the attempts that a check cites. */
function sample(t: Grading, retrier: () => Retrier, fates: readonly Fate[]): readonly Tried[] {
  t.note(`${CALLS} calls begin at the same moment, and each first attempt gets ${sayFate(fates[0]!)}.`);
  return t.untold(() =>
    Array.from({ length: CALLS }, () => new Tried(t, retrier(), fates)).map((call) => call.finish(1_000)),
  );
}

/** Cites the shortest and the longest wait before a retry. */
function citeWaits(calls: readonly Tried[], retry: number): readonly Evidence[] {
  const sorted = calls.toSorted((one, other) => one.waitBefore(retry) - other.waitBefore(retry));
  return [...sorted[0]!.citeRetry(retry, ', the shortest'), ...sorted.at(-1)!.citeRetry(retry, ', the longest')];
}

function longestBefore(calls: readonly Tried[], retry: number): number {
  return Math.round(Math.max(...calls.map((call) => call.waitBefore(retry))));
}

function expectFullJitter(t: Grading, calls: readonly Tried[], retry: number, hint?: string): void {
  const limit = limitOf(BACKOFF, retry);
  const waits = calls.map((call) => call.waitBefore(retry)).sort((one, other) => one - other);
  const flaw = findJitterFlaw(waits, retry);
  if (!flaw) return;
  const [shortest, median, longest] = [0, CALLS / 2, CALLS - 1].map((index) => Math.round(waits[index]!));
  t.expect.fail(
    `In ${CALLS} calls, the wait before retry ${retry} ranged from ${shortest} to ${longest} ms, with a median of ${median} ms. With base ${BACKOFF.base} and cap ${BACKOFF.cap}, the waits should spread evenly from 0 to ${limit} ms.`,
    { hint: hint ?? flaw, evidence: citeWaits(calls, retry) },
  );
}

/** Returns a hint for sorted waits that aren't uniform. The bounds are far beyond what chance does. */
function findJitterFlaw(waits: readonly number[], retry: number): string | undefined {
  const limit = limitOf(BACKOFF, retry);
  const [shortest, longest] = [waits[0]!, waits.at(-1)!];
  const isCapped = limit === BACKOFF.cap;
  if (longest <= 1)
    return 'The calls hardly wait at all. Do you wait for the sleep to end, and is its length in milliseconds and not rounded down to 0?';
  if (longest - shortest <= 1)
    return Math.abs(longest - limit) <= 1
      ? 'There is no jitter. The backoff limit is only the upper bound of a random wait.'
      : 'Clients that fail together all come back together. Is the wait really random, or does it come from the clock or a fixed seed?';
  if (shortest > longest / 5)
    return 'Short waits never occur. Full jitter draws the whole wait at random, with no fixed part and no minimum.';
  if (waits.filter((wait) => Math.abs(wait - limit) <= 1).length > CALLS / 6)
    return 'Many waits equal the backoff limit. Do you apply cap after drawing? Cap the limit first, and then draw.';
  const quarters = [0, 1, 2, 3].map(
    (quarter) => waits.filter((wait) => Math.min(3, Math.floor((4 * wait) / longest)) === quarter).length,
  );
  if (quarters.some((count) => count <= 2 || count >= 62))
    return 'The waits are skewed. Do you double the previous random wait instead of the backoff limit? Each wait is one uniform draw.';
  if (longest <= limit + 1 && longest > 0.85 * limit) return undefined;
  if (retry === 1)
    return 'The backoff limit for the first retry is base itself. Is your exponent off by one, or do you double before the first wait?';
  if (isCapped)
    return 'Doubling exceeds cap at this retry. Is the backoff limit the smaller of cap and the doubled value?';
  return 'The backoff limit has to double with each retry: 100, 200, 400, 800 ms. How does yours grow?';
}

/** The backoff limit doubles until it reaches cap, however far that is, and then stays there. */
function expectLongBackoff(t: Grading): void {
  const options = { attempts: 301, base: 10, cap: 10_000_000 };
  const { attempts, base, cap } = options;
  const retrier = createRetrier(t, options);
  t.note(`12 calls begin at the same moment, and all of their ${attempts} attempts fail.`);
  const calls = t.untold(() =>
    Array.from(
      { length: 12 },
      (_, call) => new Tried(t, retrier, [call === 0 ? 'no answer' : BUSY], { deadline: attempts * cap }),
    ).map((call) => call.finish(cap)),
  );
  for (let retry = 1; retry < attempts; retry++) {
    const limit = limitOf(options, retry);
    const longest = longestBefore(calls, retry);
    t.expect.ok(
      longest > limit / 5 && longest <= limit + 1,
      `Before retry ${retry}, the longest of 12 waits was ${longest} ms. With base ${base} and cap ${cap}, they should go up to ${limit} ms.`,
      {
        evidence: () => citeWaits(calls, retry),
        hint:
          retry < 28 ? 'Do you limit the exponent or the wait by a constant? Only cap ends the doubling.' : OVERFLOW,
      },
    );
  }
}
