/** The outcomes of runs that a grader has to end from outside. */
import type { GradingOutcome, Verdict } from './verdict.ts';

export type Crash = Extract<GradingOutcome, { kind: 'crashed' }>;

/** The editor's advice for users whose machine is too slow for the time limit. */
export const ON_SLOW_MACHINE = 'raise the setting distributedSystemsMastery.timeLimitFactor';

/** After this many seconds in one call, a learner who waits is told that the method may be looping. */
export const SLOW_CALL_SECONDS = 3;

export function timedOut(seconds: number): GradingOutcome {
  return {
    kind: 'timed-out',
    message: `Your code did not finish within ${seconds} s: is there an infinite loop?`,
  };
}

export function starved(onSlowMachine: string): GradingOutcome {
  return {
    kind: 'starved',
    message: `This couldn't be graded, because the machine was too busy to run it. That says nothing about the code. Try again when the machine has less to do, or ${onSlowMachine}.`,
  };
}

/**
 * Explains why a verdict says nothing about the code and must not become a grade. Returns undefined for a valid
 * verdict.
 */
export function whyUngraded({ outcome, cases }: Verdict): string | undefined {
  if (outcome.kind === 'starved' || outcome.kind === 'ungraded') return outcome.message;
  return cases.find(({ isUngraded }) => isUngraded)?.message;
}

export function outOfMemory(
  memory: number | undefined,
  { method = 'Your code', location }: Partial<Crash> = {},
): GradingOutcome {
  return {
    kind: 'out-of-memory',
    message: `${method} exceeded its memory limit of ${memory ?? '?'} MB: does something grow in an infinite loop?`,
    ...(location && { location }),
  };
}
