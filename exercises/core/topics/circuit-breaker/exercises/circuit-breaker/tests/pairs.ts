/** Disturbs two calls of a fixed sequence, in which the breaker opens and closes twice. */
import type { Grading } from 'dsim/grading';
import { Circuit, failure, success } from './circuit.ts';
import type { Options } from './model.ts';

const OPTIONS: Options = { failureRate: 0.5, window: 605, minimumCalls: 3, slowCall: 100, openTime: 302, probes: 2 };
/** `S` succeeds and `F` fails. After a call in lower case, openTime passes. */
const CALLS = 'SSFFsSfSSSFFsSSS';
/** The durations of disturbed calls, which end in the same period, in the next, or after a full cycle of states. */
const DURATIONS = { opposite: 3, crowd: 53, overlapping: 33, slow: 113, late: 383, 'very late': 723 } as const;

export function disturbInPairs(t: Grading): void {
  t.pairs({
    runs: 600,
    run(t, disturb) {
      // Calls begin at 3 ms past a multiple of 10 and end at 6 ms past one, so there are no ties.
      const circuit = new Circuit(t, OPTIONS).wait(3);
      for (const letter of CALLS) {
        const what = disturb.pick('opposite', 'crowd', 'overlapping', 'slow', 'late', 'very late');
        const succeeds = (letter.toUpperCase() === 'S') !== (what === 'opposite');
        const action = (succeeds ? success : failure)(what ? DURATIONS[what] : 3);
        const pause = letter === letter.toUpperCase() ? 20 : OPTIONS.openTime + 8;
        for (let calls = what === 'crowd' ? 3 : 1; calls > 0; calls--) circuit.start(action).wait(pause);
      }
    },
  });
}
