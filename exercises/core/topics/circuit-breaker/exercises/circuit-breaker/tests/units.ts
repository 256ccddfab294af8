/** Finds out whether a breaker measures one of its durations in another unit than milliseconds. */
import type { Grading, LearnerObject } from 'dsim/grading';
import type { Options } from './model.ts';

/** How long each experiment's duration lasts for a breaker with the suspected unit. */
const SECOND = 1_000;
/** A duration that outlasts an experiment in each of the units. */
const FOREVER = 2e9;
/** How many of each unit make a second. */
const UNITS = { seconds: 1, microseconds: 1e6, nanoseconds: 1e9 };

/** For each duration, an experiment that says whether it lasts longer than so many milliseconds. */
const EXPERIMENTS = {
  window(t: Grading, breaker: LearnerObject, time: number): boolean {
    run(t, breaker, 'fails');
    t.advance(time);
    run(t, breaker, 'fails');
    return !run(t, breaker, 'fails');
  },
  openTime(t: Grading, breaker: LearnerObject, time: number): boolean {
    run(t, breaker, 'fails');
    run(t, breaker, 'fails');
    t.advance(time);
    return !run(t, breaker, 'fails');
  },
  slowCall(t: Grading, breaker: LearnerObject, time: number): boolean {
    run(t, breaker, 'succeeds', time);
    run(t, breaker, 'fails');
    return run(t, breaker, 'fails');
  },
};

/** Returns a hint only if a new breaker takes a duration for another unit, to within 10%. */
export function findUnitHint(t: Grading): string | undefined {
  const options: Options = {
    failureRate: 1,
    minimumCalls: 2,
    probes: 1,
    window: FOREVER,
    openTime: FOREVER,
    slowCall: FOREVER,
  };
  for (const [unit, value] of Object.entries(UNITS))
    for (const [name, experiment] of Object.entries(EXPERIMENTS)) {
      const outlasts = (time: number): boolean =>
        experiment(t, t.learner.create('CircuitBreaker', { ...options, [name]: value }), time);
      if (outlasts(0.9 * SECOND) && !outlasts(1.1 * SECOND))
        return `Your breaker treats \`${name}\` as ${unit}, but all options are in milliseconds. Check the unit of your clock and your timers.`;
    }
  return undefined;
}

/** Makes a call, and waits for it. @returns whether it went through */
function run(t: Grading, breaker: LearnerObject, outcome: 'fails' | 'succeeds', takes = 1): boolean {
  let isCalled = false;
  const action = () => {
    isCalled = true;
    return outcome === 'fails' ? t.failAfter(takes, 'the dependency failed') : t.after(takes);
  };
  breaker.start('execute', t.callback(action));
  t.advance(takes);
  return isCalled;
}
