/** Waits for conditions that have no event. */
import { setTimeout } from 'node:timers/promises';

/** After this many attempts, `until` prints what it is waiting for. Successful waits need fewer. */
const OFTEN = 100;

/** Queries of a page keep a core busy, so the pauses between them grow. */
const pauseAfter = (attempts: number): number => Math.min(60, 10 * 1.2 ** (attempts - 1));

let waits = new AbortController();

/** Ends the waits that have begun. Mocha only abandons a test that has timed out, and it would go on beside the next. */
export function abandonWaits(): void {
  waits.abort(new Error('The test has ended.'));
  waits = new AbortController();
}

/** Waits for a promise, unless `abandonWaits` comes first. */
export function unlessAbandoned<Value>(promise: PromiseLike<Value>): Promise<Value> {
  const { signal } = waits;
  return new Promise((resolve, reject) => {
    const abandon = (): void => reject(signal.reason as Error);
    signal.addEventListener('abort', abandon);
    void promise.then(resolve, reject).then(() => signal.removeEventListener('abort', abandon));
  });
}

/**
 * Repeats a query until it has an answer. If none ever comes, the test's own timeout ends it, after this has printed
 * what it is waiting for.
 * @param what a description, or a function that returns one
 */
export async function until<Answer>(
  ask: () => Answer | Promise<Answer>,
  what: string | (() => Promise<string>),
): Promise<Exclude<Answer, false | null | undefined>> {
  const { signal } = waits;
  for (let asked = 1; ; asked += 1) {
    signal.throwIfAborted();
    const answer = await ask();
    if (answer !== false && answer !== null && answer !== undefined)
      return answer as Exclude<Answer, false | null | undefined>;
    if (asked === OFTEN) console.log(`Still waited for: ${typeof what === 'string' ? what : await what()}`);
    await setTimeout(pauseAfter(asked));
  }
}
