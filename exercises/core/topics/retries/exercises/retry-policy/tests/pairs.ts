/** Two other calls come while one is retrying. Whatever their order, the budget has to add up. */
import type { Grading } from 'dsim/grading';
import { createRetrier, Tried, type Request } from './server.ts';
import { BUSY, OK, type Fate } from './terms.ts';

const TOKENS = 8;
/** The exact end of a call doesn't matter here, and each step is a round trip in other languages. */
const COARSE = 1_000;

export function disturbInPairs(t: Grading): void {
  t.pairs({
    runs: 2_200,
    run(t, disturb) {
      const retrier = createRetrier(t, { attempts: 20, base: 20, cap: 20, tokens: TOKENS, perRetry: 1, perSuccess: 1 });
      const calls: Tried[] = [];
      const call = (fates: readonly Fate[], request?: Request): Tried => {
        calls.push(new Tried(t, retrier, fates, request));
        return calls.at(-1)!;
      };
      // From now on the bucket has room for what the others earn.
      call([BUSY, BUSY, BUSY, BUSY, OK]).finish(COARSE);
      call([BUSY, 'no answer', { status: 429, retryAfter: 30 }, OK]);
      disturb.advance(300, {
        answered: () => call([OK]),
        retried: () => call([BUSY, BUSY, { status: 404 }]),
        hopeless: () => call([BUSY]),
        unsafe: () => call(['no answer'], { isIdempotent: false }),
        'throttled with little time': () => call([{ status: 429, retryAfter: 200 }], { deadline: 100 }),
        'out of time': () => call([BUSY], { deadline: 5 }),
      });
      for (const each of calls) each.finish(COARSE);
      t.note('One more call uses up what is left of the budget.');
      call([BUSY]).finish(COARSE);
      const retries = calls.reduce((sum, { attempts }) => sum + attempts.length - 1, 0);
      const earned = calls.filter(({ call }) => call.state === 'returned' && call.value.status < 429).length;
      t.expect.equal(
        retries,
        TOKENS + earned,
        `Overlapping calls made ${retries} retries in all, but their retry budget pays for ${TOKENS + earned}. Each retry costs a token here, and each final answer earns one.`,
        {
          expected: `${TOKENS + earned} retries, for ${TOKENS} tokens and ${earned} final answers`,
          actual: `${retries} retries`,
          evidence: () => calls.map((each) => each.citeCost()),
        },
      );
    },
  });
}
