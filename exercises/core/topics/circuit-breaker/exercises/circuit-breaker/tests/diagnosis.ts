/** Explains why the model decides differently from the learner's breaker. */
import { failuresOf, type Model, type Options, type Period } from './model.ts';

export function sayRefused({ period, options }: Model, now: number): string {
  if (period.state === 'half-open')
    return `The breaker refused a call that should be probe ${period.admitted} of ${options.probes}. Its openTime ended ${now - period.since} ms ago.`;
  const closed = `The breaker refused a call, but it should be closed${period.previous ? ' again. All of its probes had succeeded' : ''}.`;
  return period.finished.length === 0 ? closed : `${closed} ${sayWindow(period, options)}`;
}

export function sayAdmitted({ period, options }: Model, now: number): string {
  if (period.state === 'half-open')
    return `The breaker let a call through, but it has no probe left. It should still be half-open: ${period.admitted} of ${options.probes} probes have started, and ${period.finished.length} succeeded so far.`;
  const before = period.previous!;
  const cause = before.state === 'closed' ? sayWindow(before, options) : 'A probe had failed or was slow.';
  if (now === period.since)
    return `The breaker let a call through, but it should just have ${before.state === 'closed' ? 'opened' : 'reopened'}. ${cause}`;
  return `The breaker let a call through, but it should be open. Only ${now - period.since} ms of its openTime of ${options.openTime} ms have passed. ${cause}`;
}

/** The hint for a call that isn't the subject of a directed example. */
export function hintFor({ period, options }: Model): string {
  if (period.late > 0 || period.previous?.late)
    return 'Before that, a call ended that had begun in an earlier state. Does its result still change a counter, the window or the time of opening?';
  if (period.state === 'half-open')
    return 'Does each half-open state count its probes and their successes from zero, starting when openTime is over?';
  if (period.state === 'open')
    return period.previous!.state === 'closed'
      ? 'The breaker behaves as closed, although these calls should have opened it. Look at what it records when a call finishes, and at the check that follows.'
      : 'Does every probe that fails or is slow open the breaker, and restart openTime?';
  if (period.expired > 0) return 'Do you drop all expired calls before you compute the failure rate?';
  if (period.previous) return 'Does the breaker close after its last probe, with an empty window?';
  return period.finished.length < options.minimumCalls
    ? 'The failure rate doesn’t matter until minimumCalls calls have finished. Do you check that first, and count each call once?'
    : 'The failure rate is the failures divided by all calls in the window, successes included. What do you compare with failureRate?';
}

function sayWindow(period: Period, { minimumCalls, failureRate, window }: Options): string {
  const expired = period.expired > 0 ? ` Calls older than ${window} ms no longer count.` : '';
  return `By the rules, ${failuresOf(period)} of ${period.finished.length} calls in the window count as failed (minimumCalls: ${minimumCalls}, failureRate: ${failureRate}).${expired}`;
}
