/** What qualifies a run's outcome: the work that it shed, and the mechanisms that couldn't act or made no difference. */
import { capitalized } from '../../../../shared/util/text.ts';
import { tellUse, type Use } from '../../mechanisms.ts';
import type { Binding } from '../binding.ts';
import { isSaturated } from '../causes.ts';
import type { Gauge } from '../gauges.ts';
import { demandAt, unlimitedRateAt } from '../demand.ts';
import { tellShed } from '../picture/errors.ts';
import type { Metrics, Run } from '../picture/metrics.ts';
import { chainTo } from '../routes.ts';

/** The gauges average over a second, so a bulkhead that seems to be less full than this has never rejected a call. */
const FAR_FROM_FULL = 0.5;

export function listRemarks(run: Run, metrics: Metrics, hasHeld: boolean): readonly string[] {
  const { binding } = run;
  const shed = hasHeld ? tellShed(metrics, run) : '';
  const idle = binding.uses.flatMap((use) => {
    const reason = isMeantAsFix(binding, use, hasHeld) && explainIdleness(run, metrics, use);
    return reason ? `${capitalized(tellUse(use).replace(/^an? /, 'the '))} made no difference, because ${reason}.` : [];
  });
  return [...(shed ? [`The design sheds ${shed}.`] : []), ...binding.refusals.values(), ...idle];
}

/** Most drawings have routine timeouts and limits, which aren't worth a remark while the design holds. */
function isMeantAsFix({ input, uses }: Binding, { mechanism, box }: Use, hasHeld: boolean): boolean {
  if (input.approach.mechanisms.some((added) => added.mechanism === mechanism && added.box === box.id)) return true;
  const startsFallback = uses.some((use) => use.box === box && use.mechanism === 'fallback');
  return mechanism === 'breaker' || (!hasHeld && (mechanism !== 'timeout' || startsFallback));
}

/** Completes "…, because". It's false unless the run or the stated numbers show that the mechanism never acted. */
function explainIdleness(run: Run, metrics: Metrics, use: Use): string | false {
  const { binding, testbed, trial, gauges } = run;
  const { mechanism, box, value } = use;
  const seconds = gauges.of(box);
  // A guard sits on the last arrow to its box, or on the one to a limiter in front of it.
  const nodes = trial.plan.parts.filter((part) => testbed.hostOf(part.box.id) === box.id).map(({ node }) => node);
  const hasTimedOut = trial
    .everywhere([0, trial.now])
    .some(({ arrows }) => arrows.some(({ to, timeouts }) => timeouts > 0 && nodes.includes(to)));
  switch (mechanism) {
    case 'breaker':
      return (
        !nodes.some((node) => trial.cutOff.has(node)) &&
        `it never opened${box === binding.struck && !hasTimedOut ? '. It counts failed calls, and none timed out' : ''}`
      );
    case 'timeout':
      return !hasTimedOut && 'no call ran into it';
    case 'bulkhead':
      return (
        seconds.every(({ open, rejected }) => open < FAR_FROM_FULL * value && rejected === 0) && 'it was never full'
      );
    case 'rate-limit':
      return isNeverReached(binding, use) && 'fewer requests than that arrived';
    case 'priority':
      return [...metrics.boxes.values()].flat().every(isCalm) && 'no backlog built up';
    case 'split':
      return demandAt(binding, box).hotLoad === 0 && 'no key was hot';
    case 'non-blocking':
      return !binding.isEffective(mechanism, box) && 'this test doesn’t limit its threads';
    default:
      return false;
  }
}

/** A short line is too small for a gauge to show, but a box that has one is saturated or rejects work. */
function isCalm(gauge: Gauge): boolean {
  return gauge.backlog === 0 && gauge.rejected === 0 && !isSaturated(gauge);
}

/** Retries, a spike and the backlog of an outage can bring more than the stated rates. */
function isNeverReached(binding: Binding, { box, value }: Use): boolean {
  const { challenge, routes } = binding;
  const passing = routes.flatMap((route) =>
    route.stops.filter((stop) => stop.box === box).map((stop) => ({ route, stop })),
  );
  const isQueued = passing.some(({ stop }) =>
    binding.stops.some(({ buffer }) => chainTo(stop).some((each) => each.box === buffer)),
  );
  if (challenge.callersRetry || challenge.spike || (challenge.incident && isQueued)) return false;
  const limited = passing.filter(({ route }) => isQueued || !binding.isUrgent(route.traffic));
  return limited.reduce((sum, { route, stop }) => sum + unlimitedRateAt(binding, stop, route), 0) < value;
}
