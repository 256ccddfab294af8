/** Random reads and writes that overlap, on a database that is slow and fails now and then. */
import type { Grading, History } from 'dsim/grading';
import { Callers } from './callers.ts';
import type { Treatment } from './database.ts';

const MINUTE = 60_000;
/** The sets of keys that a run may use. At first, the database has no value for "plum". */
const KEYS = [['apple'], ['plum'], ['apple', 'plum'], ['apple', 'apple pie', 'Apple', 'plum']] as const;

const TREATMENTS = {
  quick: { fate: 'answered', takes: 10, isLate: true },
  slow: { fate: 'answered', takes: 100, isLate: true },
  'slow to answer': { fate: 'answered', takes: 70, isLate: false },
  stuck: { fate: 'answered', takes: 2 * MINUTE, isLate: true },
  failed: { fate: 'failed', takes: 5, isLate: true },
  'slow to fail': { fate: 'failed', takes: 40, isLate: true },
  'stuck, and then failed': { fate: 'failed', takes: 2 * MINUTE, isLate: true },
  unanswered: { fate: 'unanswered', takes: 10, isLate: false },
  'slow and unanswered': { fate: 'unanswered', takes: 90, isLate: true },
} as const satisfies Record<string, Treatment>;
const [QUICK, ...FAULTS] = Object.keys(TREATMENTS) as (keyof typeof TREATMENTS)[];

export function callAtRandom(t: Grading): void {
  t.histories({ runs: 220, steps: 16, run });
}

function run(t: Grading, history: History): void {
  const callers = new Callers(t);
  const keys = history.random.pick<readonly [string, ...string[]]>(KEYS);
  callers.database.treat = () => TREATMENTS[history.pick(...FAULTS) ?? QUICK!];
  history.play({
    actions: {
      get: (random) => callers.get(random.pick(keys)),
      put: (random) => callers.put(random.pick(keys)),
      'put and get'(random) {
        const key = random.pick(keys);
        return [callers.put(key), callers.get(key)];
      },
    },
    pauses: [50, MINUTE],
  });
  callers.expectRight();
  // With nothing else running, the first get() returns the latest value, and the second gets it from memory.
  for (const key of keys) for (let time = 0; time < 2; time++) callers.finish(callers.get(key));
  callers.expectRight();
}
