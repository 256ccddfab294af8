/** The bucket is private, so each example ends with a call that always fails. Its retries show what was left. */
import type { Grading } from 'dsim/grading';
import { createRetrier, Tried, type Request } from './server.ts';
import { BUSY, OK, sayFate, sayRetries, type Fate, type Options } from './terms.ts';

const OPTIONS = { attempts: 12, tokens: 25, perRetry: 5, perSuccess: 0 };
const ONCE = { isIdempotent: false };

type Start = (fates: readonly Fate[], request?: Request) => Tried;

interface Example {
  readonly options?: Partial<Options>;
  readonly play?: (start: Start, t: Grading) => unknown;
  /** What `play` has done, as the beginning of a sentence. */
  readonly when: string;
  readonly left: number;
  /** What the last call keeps getting. */
  readonly fate?: Fate;
  /** The hint, or a function that builds it from the number of excess retries. */
  readonly hint: string | ((excess: number) => string);
}

const busy = (times: number): Fate[] => Array.from({ length: times }, () => BUSY);
/** Pays for retries without earning anything, and without finding the bucket empty. */
const spend = (start: Start, retries: number): Tried => start([...busy(retries), 'no answer'], ONCE).finish();

export function checkBudget(t: Grading): void {
  expectLeft(t, {
    options: { tokens: 27 },
    when: 'At first',
    left: 27,
    hint(excess) {
      if (excess < 0) return 'Do you charge for the first attempt, or twice for a retry? Only retries cost perRetry.';
      return excess === 1
        ? 'The last retry overdrew the bucket. Do you check that it holds at least perRetry, not just more than 0?'
        : 'Does every retry check the bucket, and take perRetry tokens out of it?';
    },
  });
  expectLeft(t, {
    when: 'At first',
    left: 25,
    hint: 'Exactly perRetry tokens are enough for a retry. Does your comparison allow that?',
  });
  for (const fate of ['no answer', { status: 429, retryAfter: 20 }] as const)
    expectLeft(t, {
      fate,
      when: 'At first',
      left: 25,
      hint: `Does a retry after ${sayFate(fate)} cost the same as one after a 503?`,
    });
  expectLeft(t, {
    play: (start) => start([OK]).finish(),
    when: 'After a call without a retry',
    left: 25,
    hint: 'First attempts are free. Do you charge before you know that there is a retry?',
  });
  for (const [why, fates, request] of [
    ['at its deadline', [{ status: 429, retryAfter: 900 }], { deadline: 500 }],
    ['because it isn’t idempotent', ['no answer'], ONCE],
  ] as const)
    expectLeft(t, {
      play: (start) => start(fates, request).finish(),
      when: `After a call that gave up ${why}, without a retry`,
      left: 25,
      hint: 'Do you pay before you check the deadline and isIdempotent? Take the tokens last, when the retry is certain.',
    });
  expectLeft(t, {
    play: (start) => spend(start, 3),
    when: 'After another call has made three retries',
    left: 10,
    hint: 'All calls of a Retrier share one bucket. Does each call start with a full one?',
  });
  expectLeft(t, {
    options: { attempts: 4 },
    play: (start) => start([BUSY]).finish(),
    when: 'After a call that used all of its four attempts',
    left: 10,
    hint: 'No retry follows the last attempt. Do you pay before you check the limit of attempts?',
  });
  expectLeft(t, {
    play(start, t) {
      spend(start, 5);
      t.advance(3_600_000);
    },
    when: 'An hour after five retries',
    left: 0,
    hint: 'Only final answers earn tokens. Does your bucket refill over time, or when it is empty?',
  });
  expectLeft(t, {
    play: (_, t) => new Tried(t, createRetrier(t, OPTIONS), [BUSY]).finish(),
    when: 'After another Retrier has used up its tokens',
    left: 25,
    hint: 'Each Retrier has its own bucket. Is yours a variable of the class or the module?',
  });
  expectLeft(t, {
    options: { tokens: 5, perRetry: 1.5 },
    when: 'At first',
    left: 5,
    hint: 'Tokens can be fractions. Do you round them?',
  });
  expectSharedAtOnce(t);
}

export function earnsRetries(t: Grading): void {
  const options = { perSuccess: 5 };
  const answers =
    (count: number, fate: Fate, request?: Request) =>
    (start: Start): void => {
      spend(start, 5);
      for (let call = 0; call < count; call++) start([fate], request).finish();
    };
  for (const fate of [BUSY, { status: 429 }, 'no answer'] as const) {
    const hint = `Only final answers earn tokens. Do you also add perSuccess after ${sayFate(fate)}?`;
    expectLeft(t, { options, fate, when: 'At first', left: 25, hint });
    expectLeft(t, {
      options,
      play: (start) => start([fate]).finish(),
      when: `After a call that used up the tokens and gave up with ${sayFate(fate)}`,
      left: 0,
      hint,
    });
  }
  expectLeft(t, {
    options: { perSuccess: 3 },
    play: answers(4, OK),
    when: 'After the budget was emptied and four calls got a 200',
    left: 12,
    hint: 'Does each final answer add perSuccess tokens, exactly once, even if the call made no retry?',
  });
  for (const status of [404, 500, 304])
    expectLeft(t, {
      options,
      play: answers(2, { status }),
      when: `After the budget was emptied and two calls got a ${status}`,
      left: 10,
      hint: `A ${status} is a final answer, too. Does every status except 429 and 503 earn tokens?`,
    });
  expectLeft(t, {
    options,
    play: (start) => start([...busy(3), OK]).finish(),
    when: 'After a call with three retries and then a 200',
    left: 15,
    hint: (excess) =>
      excess > 0
        ? 'A final answer earns perSuccess once. Do you also refund the retries?'
        : 'Does a final answer also earn tokens if it comes after a retry?',
  });
  expectLeft(t, {
    options: { ...options, attempts: 5 },
    play: (start) => start([...busy(4), OK]).finish(),
    when: 'After a call whose fifth and last attempt got a 200',
    left: 10,
    hint: 'Do you return at the limit of attempts before you credit the final answer?',
  });
  expectLeft(t, {
    options,
    play: answers(2, OK, { deadline: 5 }),
    when: 'After the budget was emptied and two calls got a 200 past their deadline',
    left: 10,
    hint: 'Every final answer earns tokens, even a late one.',
  });
  expectLeft(t, {
    options: { tokens: 28, perSuccess: 2 },
    play(start) {
      start([BUSY]).finish();
      start([OK]).finish();
    },
    when: 'After a call gave up with 3 tokens left, and a 200 earned 2',
    left: 5,
    hint: 'A retry that the bucket can’t pay for costs nothing. Do you subtract before you check?',
  });
  expectLeft(t, {
    options: { perSuccess: 0.5 },
    play: answers(10, OK),
    when: 'After the budget was emptied and ten answers earned 0.5 each',
    left: 5,
    hint: 'Tokens can be fractions. Do you round them, or keep them in an integer?',
  });
  expectLeft(t, {
    options,
    play: answers(9, OK),
    when: 'After more final answers than it takes to fill the budget',
    left: 25,
    hint: 'When you add perSuccess, do you cap the bucket at the tokens option?',
  });
  expectLeft(t, {
    options: { perSuccess: 19 },
    play: answers(2, OK),
    when: 'After the budget was emptied and two answers earned 19 each',
    left: 25,
    hint: 'Only a part of the second reward fits. Add it first, and then cap the sum at the tokens option.',
  });
  expectLeft(t, {
    options,
    play(start, t) {
      spend(start, 3);
      const waiting = start([{ status: 429, retryAfter: 200 }, 'no answer'], ONCE);
      t.advance(50);
      start([OK]).finish();
      waiting.finish();
    },
    when: 'After four retries, and a 200 for another call during the last wait',
    left: 10,
    hint: 'Other calls change the bucket while one waits. Do you write back a balance that you read before the wait?',
  });
}

function expectLeft(t: Grading, { options, play, when, left, fate = BUSY, hint }: Example): void {
  t.seeds(1, (t) => {
    const retrier = createRetrier(t, { ...OPTIONS, ...options });
    const calls: Tried[] = [];
    const start: Start = (fates, request) => {
      calls.push(new Tried(t, retrier, fates, request));
      return calls.at(-1)!;
    };
    play?.(start, t);
    const earlier = calls.filter((_, index) => index === 0 || index >= calls.length - 2);
    const last = start([fate]).finish();
    const { retries } = last;
    const { perRetry } = retrier.options;
    const expected = Math.floor(left / perRetry);
    t.expect.equal(
      retries,
      expected,
      `${when}, the retry budget should hold ${left} tokens, which pay for ${sayRetries(expected)} at ${perRetry} each. A call that kept getting ${sayFate(fate)} made ${sayRetries(retries)}.`,
      {
        hint: typeof hint === 'string' ? hint : hint(retries - expected),
        evidence: () => [
          ...earlier.map((call) => call.citeCost()),
          ...(retries > expected ? last.citeRetry(expected + 1, ', beyond the budget') : last.citeEnd()),
        ],
      },
    );
  });
}

/** An outage hits many calls at the same moment, and each of them sees a budget that is still full. */
function expectSharedAtOnce(t: Grading): void {
  const retrier = createRetrier(t, OPTIONS);
  const calls = Array.from({ length: 20 }, () => new Tried(t, retrier, [BUSY]));
  const retries = calls.reduce((sum, call) => sum + call.finish().retries, 0);
  t.expect.equal(
    retries,
    5,
    `Twenty calls failed at the same moment and made ${sayRetries(retries)}, but the retry budget pays for 5.`,
    {
      evidence: () =>
        calls
          .toSorted((one, other) => other.retries - one.retries)
          .slice(0, 6)
          .map((call) => call.citeCost()),
      hint: 'Check the shared bucket and pay in one step. Is there a sleep or an attempt between reading the balance and updating it?',
    },
  );
}
