/** Waits for conditions that have no event. */
import { setTimeout } from 'node:timers/promises';

/** After this many attempts, `until` prints what it is waiting for. Successful waits need fewer. */
const OFTEN = 100;

/** Queries of a page keep a core busy, so the pauses between them grow. */
const pauseAfter = (attempts: number): number => Math.min(60, 10 * 1.2 ** (attempts - 1));

/**
 * Repeats a query until it has an answer. If none ever comes, the test's own timeout ends it, after this has printed
 * what it is waiting for.
 * @param what a description, or a function that returns one
 */
export async function until<Answer>(
  ask: () => Answer | Promise<Answer>,
  what: string | (() => Promise<string>),
): Promise<Exclude<Answer, false | null | undefined>> {
  for (let asked = 1; ; asked += 1) {
    const answer = await ask();
    if (answer !== false && answer !== null && answer !== undefined)
      return answer as Exclude<Answer, false | null | undefined>;
    if (asked === OFTEN) console.log(`Still waited for: ${typeof what === 'string' ? what : await what()}`);
    await setTimeout(pauseAfter(asked));
  }
}
