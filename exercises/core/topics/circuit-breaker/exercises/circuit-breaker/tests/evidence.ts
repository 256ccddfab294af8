/** Chooses the earlier calls that show which state the breaker should be in. */
import type { Evidence } from 'dsim/grading';
import { cite, type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import type { Period } from './model.ts';

/** A call of `execute`, as the model has treated it. */
export interface PastCall {
  /** The period in which the call began. */
  readonly period: Period;
  /** The call of the action, or the refusal. */
  readonly event: Found;
  readonly outcome:
    | 'refusal'
    | 'success'
    | 'failure'
    | 'immediate failure'
    | 'inner CircuitOpenError'
    | 'slow success'
    | 'slow failure';
  readonly endsAt: number;
  /** The period in which the call ended, once it has. */
  endedIn?: Period;
}

const MAX_CITED = 4;
/** Within this many milliseconds, a breaker that admits a call has probably never opened. */
const JUST_OPENED = 100;

export function citeHistory(period: Period, calls: readonly PastCall[], now: number): Evidence[] {
  // A breaker that should just have opened is explained by the period before.
  const deciding = period.state === 'open' && now - period.since < JUST_OPENED ? period.previous! : period;
  const recent = [period, period.previous, deciding.previous];
  const late = calls.findLast((call) => call.endedIn && call.endedIn !== call.period && recent.includes(call.endedIn));
  const refused = calls.findLast((call) => call.outcome === 'refusal' && recent.includes(call.period));
  const special = [
    cite.context(late?.event?.end, 'began in an earlier state'),
    citeTransition(deciding, calls, now),
    cite.context(period.state === 'open' ? undefined : refused?.event, 'refused: doesn’t count'),
  ].filter(({ event }) => event);
  return [...citeCalls(deciding, calls).slice(special.length - MAX_CITED), ...special];
}

/** Cites the call that last opened or closed the breaker. */
function citeTransition(period: Period, calls: readonly PastCall[], now: number): Evidence {
  const { state, since, previous } = period.state === 'half-open' ? period.previous! : period;
  const call = calls.findLast((each) => each.period === previous && each.endedIn === previous && each.endsAt === since);
  const opened =
    previous?.state === 'half-open' ? 'should reopen it' : previous?.previous ? 'second outage' : 'should open it';
  return cite.context(call?.event?.end, state === 'closed' ? 'should close it' : `${opened}, ${now - since} ms ago`);
}

/** Cites the admitted calls of a period. Of several in a row that count in the same way, the last one stands for all. */
function citeCalls(period: Period, calls: readonly PastCall[]): Evidence[] {
  const own = calls.filter(
    (call) => call.period === period && call.outcome !== 'refusal' && (call.endedIn ?? period) === period,
  );
  const fates = own.map(({ endedIn, endsAt, outcome }) => {
    if (!endedIn) return period.state === 'half-open' ? 'running probe' : 'running call';
    if (period.state === 'half-open') return outcome.replace(/\w+$/, 'probe $&');
    return endsAt < period.finished[0]!.at ? `expired ${outcome}` : outcome;
  });
  const ends = [...own.keys()].filter((index) => fates[index] !== fates[index + 1]);
  return ends.map((end, index) => {
    const count = end - (ends[index - 1] ?? -1);
    const fate = fates[end]!;
    const { event } = own[end]!;
    return cite.context(
      event?.end ?? event,
      count === 1 ? fate : `last of ${count} ${fate}${fate.endsWith('s') ? 'es' : 's'}`,
    );
  });
}
