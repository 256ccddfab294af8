/**
 * The calls of a full pool to a slow box begin and end in waves, which a sampled run exaggerates. A single second then
 * contradicts the result, so the steady state is shown with its averages.
 */
import type { Component } from '../../../drawing/model/model.ts';
import { meanOf } from '../../../report/trial.ts';
import { demandAt } from '../calculation/demand.ts';
import type { BoxGauge } from '../run/gauges.ts';
import { counterId, type Route } from '../layout/routes.ts';
import { hasSteadyState, ONSET, steadyFrom } from '../run/timeline.ts';
import type { Metrics, MeasuredRun } from './metrics.ts';

interface FullPool {
  readonly route: Route;
  readonly caller: Component;
  readonly size: number;
  /** The calls a second that want a slot. */
  readonly demand: number;
  /** The calls a second that end, on average. */
  readonly throughput: number;
  /** Whether calls beyond its size fail at once, as at a bulkhead. Otherwise they wait. */
  readonly rejects: boolean;
}

/** Finds the pool of threads or the bulkhead that limits the calls to a slow box, while none of them times out. */
export function findFullPool({ binding, trial, gauges }: MeasuredRun): FullPool | undefined {
  const { struck, routes, incidentTime } = binding;
  if (!struck || !hasSteadyState(binding) || gauges.of(struck).some(({ timeouts }) => timeouts > 0)) return undefined;
  const [route, ...others] = routes.filter(({ stops }) => stops.some(({ box }) => box === struck));
  const { caller, buffer } = route?.stops.find(({ box }) => box === struck) ?? {};
  const counter = route && trial.plan.parts.find(({ box }) => box.id === counterId(route.traffic));
  const [size, demand] = [gauges.mostOpenAt(struck), demandAt(binding, struck).load];
  if (!counter || !caller || others.length > 0 || demand * incidentTime <= size) return undefined;
  const throughput = Math.min(demand, trial.mean(counter, 'arrivals', [steadyFrom(binding), trial.now]));
  const rejects = !buffer && size < gauges.threadsAt(caller.box);
  return { route, caller: caller.box, size, demand, throughput, rejects };
}

export function averageWaves(metrics: Metrics, run: MeasuredRun): Metrics {
  const pool = findFullPool(run);
  if (!pool) return metrics;
  const { binding, gauges } = run;
  const { route, caller, size, demand, throughput, rejects } = pool;
  const [struck, steady] = [binding.struck!, steadyFrom(binding)];
  const full = Math.ceil(ONSET + size / demand);
  // From when the pool is full until its first calls end, no call begins.
  const rateAt = (at: number): number => (at < steady ? 0 : throughput);
  const whileFull = <Value>(series: readonly Value[], show: (value: Value, at: number) => Value): readonly Value[] =>
    series.map((value, at) => (at < full ? value : show(value, at)));

  const [calling, threads] = [metrics.boxes.get(caller)!, gauges.threadsAt(caller)];
  const offered = meanOf(calling.slice(steady).map((gauge) => gauge.offered));
  const rejected = meanOf(calling.slice(steady).map((gauge) => gauge.rejected));
  // A caller with a short line rejects all operations alike, in the same waves.
  const hasShortLine = !rejects && rejected > 0 && calling.every(({ backlog }) => backlog < offered);
  const showCaller = (gauge: BoxGauge, at: number): BoxGauge => {
    // Requests share one line for the threads, so all of them advance as slowly as these calls.
    const rate = (offered * rateAt(at)) / demand;
    if (hasShortLine) return { ...gauge, rate, rejected: at < steady ? gauge.rejected : rejected };
    if (!rejects) return gauge.backlog > 0 ? { ...gauge, rate } : gauge;
    const utilization = threads < Infinity ? size / threads : gauge.utilization;
    return { ...gauge, utilization, rejected: gauge.rejected + demand - rateAt(at) };
  };
  const called = whileFull(metrics.boxes.get(struck)!, (gauge, at) => ({ ...gauge, rate: rateAt(at), open: size }));
  const sent = binding.numbers.of(route.traffic.rate);
  const showErrors = (each: Route, shares: readonly number[]): readonly number[] => {
    if (each === route && (rejects || hasShortLine)) return whileFull(shares, (_, at) => 1 - rateAt(at) / sent);
    const isBystander = hasShortLine && each.stops.some(({ box }) => box === caller);
    return isBystander ? whileFull(shares, (_, at) => 1 - rateAt(at) / demand) : shares;
  };
  return {
    boxes: new Map(metrics.boxes).set(struck, called).set(caller, whileFull(calling, showCaller)),
    arrows: metrics.arrows.map((arrow) =>
      arrow.to === struck.id ? { ...arrow, rates: whileFull(arrow.rates, (_, at) => rateAt(at)) } : arrow,
    ),
    errors: new Map([...metrics.errors].map(([each, shares]) => [each, showErrors(each, shares)])),
  };
}
