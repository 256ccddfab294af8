/** The goals of an operation in words, and what a run has measured of them. */
import { experienceOf, oldestIn } from '../../run/measurements.ts';
import { SECOND, type Micros } from '../../../engine/sim/time.ts';
import { formatNumber } from '../../../shared/util/numbers.ts';
import { listed } from '../../../shared/util/text.ts';
import type { Span, Trial } from '../../report/trial.ts';
import { about, duration, percent } from '../../report/words.ts';
import { growthOf } from '../../report/backlog.ts';
import { judge, type ServiceLevel } from '../../run/goals.ts';
import type { Binding } from './binding.ts';
import type { Goals, Traffic } from './challenge.ts';
import { arrivalsOf } from './demand.ts';
import type { Numbers } from './numbers.ts';
import type { Route } from './routes.ts';

export interface Measurement {
  readonly isMet: boolean;
  readonly sentence: string;
}

const MIN_PATIENCE = 10;
const DEADLINE_UNITS = Object.entries({ days: 86_400, hours: 3_600, minutes: 60 });

export function missesIn(measurements: readonly Measurement[]): readonly string[] {
  return measurements.filter(({ isMet }) => !isMet).map(({ sentence }) => sentence);
}

/** The seconds after which a request without an answer counts as failed. */
export function patienceOf({ goals, patience }: Traffic, numbers: Numbers): number {
  return patience !== undefined ? numbers.of(patience) : Math.max(MIN_PATIENCE, 2 * numbers.of(goals.p99 ?? 0));
}

/** The id of the box that counts an operation's finished writes. A queue accepts more than gets done. */
export function counterId({ name }: Traffic): string {
  return `counter ${name}`;
}

/** Only a challenge has a load that is fixed, so only there can a goal ask for a rate. */
interface Throughput {
  readonly kind: 'throughput';
  readonly atLeast: number;
  /** The job from which that follows. */
  readonly total?: Goals['total'];
}

/** An operation's goals about many requests, as a drawing would state them. */
function levelsOf({ name: request, goals }: Traffic, numbers: Numbers): readonly (ServiceLevel | Throughput)[] {
  const { errors, p99, rate, total, done } = goals;
  return [
    errors !== undefined && ({ kind: 'errors', below: numbers.of(errors), request } as const),
    p99 !== undefined && ({ kind: 'latency', percentile: 99, below: numbers.of(p99) * SECOND, request } as const),
    rate !== undefined && ({ kind: 'throughput', atLeast: numbers.of(rate) } as const),
    total !== undefined && ({ kind: 'throughput', atLeast: total.of / total.within, total } as const),
    done !== undefined && ({ kind: 'done', below: numbers.of(done) * SECOND, request } as const),
  ].filter((goal) => goal !== false);
}

/** Boxes without a stated limit take no time, so a time that meets its goal would flatter the design, and isn't told. */
function wordsFor(goal: ServiceLevel | Throughput, value = 0): Record<'asked' | 'met' | 'missed', string> {
  switch (goal.kind) {
    case 'errors':
      return {
        asked: `errors below ${percent(goal.below)}`,
        met: `errors stayed below ${percent(goal.below)}`,
        missed: `${percent(value)} of requests failed or timed out`,
      };
    case 'latency':
      return {
        asked: `p${goal.percentile} below ${duration(goal.below)}`,
        met: `p${goal.percentile} stayed below ${duration(goal.below)}`,
        missed: value === Infinity ? 'no request succeeded' : `p${goal.percentile} was ${duration(value)}`,
      };
    case 'throughput':
      return {
        asked: goal.total
          ? `fast enough to complete ${formatNumber(goal.total.of)} in ${tellDeadline(goal.total.within)}`
          : `at least ${about(goal.atLeast, 3)} completed a second`,
        met: `${about(value, 3)} were completed a second`,
        missed: `only ${about(value, 3)} were completed a second`,
      };
    case 'done':
      return {
        asked: `done within ${duration(goal.below)}`,
        met: `work was done within ${duration(goal.below)}`,
        missed: `work was still pending after ${duration(value)}`,
      };
  }
}

function tellDeadline(seconds: number): string {
  const [unit, length] = DEADLINE_UNITS.find(([, each]) => seconds >= 2 * each) ?? ['seconds', 1];
  return `${about(seconds / length)} ${unit}`;
}

/** An operation's goals in words. Empty for one that only adds load. */
export function tellGoals(traffic: Traffic, numbers: Numbers): readonly string[] {
  const levels = levelsOf(traffic, numbers).map((goal) => wordsFor(goal).asked);
  const { fresh, kept } = traffic.goals;
  const goals = [
    ...levels,
    ...(fresh === undefined ? [] : [`a change shows within ${duration(numbers.of(fresh) * SECOND)}`]),
    ...(kept ? ['no confirmed write lost'] : []),
  ];
  return goals.length === 0 ? [] : [`“${traffic.name}”: ${listed(goals)}`];
}

/** Measures an operation's goals, and names the first miss, or else all. @param span in which requests count */
export function measure(binding: Binding, route: Route, trial: Trial, span: Span): readonly Measurement[] {
  const { traffic } = route;
  const levels = levelsOf(traffic, binding.numbers).map((goal) => {
    const { value, isMet } =
      goal.kind === 'done'
        ? judgeDelay(goal, arrivalsOf(binding, route).spread * SECOND, trial)
        : judgeLevel(goal, traffic, trial, span, limitOn(binding, route));
    return { isMet, ...wordsFor(goal, value) };
  });
  const miss = levels.find(({ isMet }) => !isMet);
  const seen = miss ? `${miss.missed} (goal: ${miss.asked})` : listed(levels.map(({ met }) => met));
  return levels.length === 0 ? [] : [{ isMet: !miss, sentence: `For “${traffic.name}”, ${seen}.` }];
}

/** Work that is late counts whenever it was made. @param spread by which its senders have held it back */
function judgeDelay(goal: ServiceLevel, spread: Micros, trial: Trial) {
  const value = spread + judge(trial.design, goal, trial.everywhere([0, trial.now])).value;
  return { value, isMet: value < goal.below };
}

/** The lowest rate limit on a route. A sample of the requests can seem to exceed it. */
function limitOn(binding: Binding, { traffic, stops }: Route): number {
  return Math.min(...stops.map(({ box }) => binding.effectAt(box, traffic).admits ?? Infinity));
}

function judgeLevel(goal: ServiceLevel | Throughput, traffic: Traffic, trial: Trial, span: Span, limit: number) {
  const { requests, errors } = experienceOf(trial.users(span), kindOf(traffic, trial));
  const succeeded = requests * (1 - errors);
  if (goal.kind !== 'throughput') {
    // Without a single answer there is nothing to measure, which must not pass.
    if (succeeded === 0) return { value: goal.kind === 'errors' ? 1 : Infinity, isMet: false };
    return judge(trial.design, goal, trial.users(span));
  }
  const counter = trial.plan.parts.find(({ box }) => box.id === counterId(traffic));
  // A job's writes count however long they have waited.
  const answered = counter && traffic.from !== undefined ? Infinity : succeeded / (span[1] - span[0]);
  const value = Math.min(limit, answered, counter ? trial.mean(counter, 'arrivals', span) : Infinity);
  return { value, isMet: value >= goal.atLeast };
}

function kindOf({ name }: Traffic, trial: Trial): number {
  return trial.plan.requests.findIndex((request) => request.name === name);
}

/** A miss if an operation's backlog keeps growing. Under a load without end, that passes any deadline after the run. */
export function measureGrowth(traffic: Traffic, numbers: Numbers, trial: Trial): readonly Measurement[] {
  if (traffic.goals.done === undefined) return [];
  // It can wait at any box and among other operations, so its size comes from its age, by Little's law.
  const [interval, arrivals] = [trial.now / 4, numbers.of(traffic.rate)];
  const ages = [1, 2, 3].map((quarter) =>
    oldestIn(trial.everywhere([quarter * interval, (quarter + 1) * interval]), kindOf(traffic, trial)),
  );
  const sizes = ages.map((age) => (arrivals * age) / SECOND);
  // One slow request can raise one age, but not two in a row.
  const grows = [sizes.slice(0, 2), sizes.slice(1)].every(
    (pair) => growthOf({ sizes: pair, interval, arrivals, scale: trial.scale }) > 0,
  );
  const sentence = `For “${traffic.name}”, the backlog kept growing, and was ${duration(ages[2]!)} behind at the end of the run.`;
  return grows ? [{ isMet: false, sentence }] : [];
}
