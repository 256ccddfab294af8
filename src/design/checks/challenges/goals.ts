/** The goals of an operation in words, and what a run has measured of them. */
import { experienceOf, oldestIn } from '../../run/measurements.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { listed } from '../../../shared/util/text.ts';
import type { Span, Trial } from '../../report/trial.ts';
import { about, duration, percent } from '../../report/words.ts';
import type { Traffic } from './challenge.ts';
import type { Numbers } from './numbers.ts';

export interface Measurement {
  readonly isMet: boolean;
  readonly sentence: string;
}

const MIN_PATIENCE = 10;

/** The seconds after which a request without an answer counts as failed. */
export function patienceOf({ goals }: Traffic, numbers: Numbers): number {
  return Math.max(MIN_PATIENCE, 2 * numbers.of(goals.p99 ?? 0));
}

const seconds = (value: number): string => duration(value * SECOND);

/** The id of the box that counts an operation's finished writes. A queue accepts more than gets done. */
export function counterId({ name }: Traffic): string {
  return `counter ${name}`;
}

/** Boxes without a stated limit take no time, so a time that meets its goal would flatter the design. */
const LEVELS = {
  errors: {
    goal: (limit: number) => `errors below ${percent(limit)}`,
    met: (limit: number) => `errors stayed below ${percent(limit)}`,
    missed: (value: number) => `${percent(value)} of requests failed or timed out`,
  },
  p99: {
    goal: (limit: number) => `p99 below ${seconds(limit)}`,
    met: (limit: number) => `p99 stayed below ${seconds(limit)}`,
    missed: (value: number) => (value === Infinity ? 'no request succeeded' : `p99 was ${seconds(value)}`),
  },
  rate: {
    goal: (limit: number) => `at least ${about(limit, 3)} completed a second`,
    met: (_limit: number, value: number) => `${about(value)} were completed a second`,
    missed: (value: number) => `only ${about(value)} were completed a second`,
  },
  done: {
    goal: (limit: number) => `done within ${seconds(limit)}`,
    met: (limit: number) => `work was done within ${seconds(limit)}`,
    missed: (value: number) => `work was still pending after ${seconds(value)}`,
  },
};

type Level = keyof typeof LEVELS;

function levelsOf({ goals }: Traffic, numbers: Numbers): readonly { level: Level; limit: number }[] {
  return (Object.keys(LEVELS) as Level[]).flatMap((level) => {
    const amount = goals[level];
    return amount === undefined ? [] : { level, limit: numbers.of(amount) };
  });
}

/** An operation's goals in words. Empty for one that only adds load. */
export function tellGoals(traffic: Traffic, numbers: Numbers): readonly string[] {
  const levels = levelsOf(traffic, numbers).map(({ level, limit }) => LEVELS[level].goal(limit));
  const goals = [...levels, ...(traffic.goals.kept ? ['no confirmed write lost'] : [])];
  return goals.length === 0 ? [] : [`“${traffic.name}”: ${listed(goals)}`];
}

/** Measures an operation's goals, and names the first miss, or else all. @param span in which requests count */
export function measure(traffic: Traffic, numbers: Numbers, trial: Trial, span: Span): readonly Measurement[] {
  const kind = trial.plan.requests.findIndex(({ name }) => name === traffic.name);
  const users = experienceOf(trial.users(span), kind);
  const succeeded = users.requests * (1 - users.errors);
  const counter = trial.plan.parts.find(({ box }) => box.id === counterId(traffic));
  // A job's writes count however long they have waited.
  const answered = counter && traffic.from !== undefined ? Infinity : succeeded / (span[1] - span[0]);
  const values: Record<Level, number> = {
    errors: succeeded > 0 ? users.errors : 1,
    p99: succeeded > 0 ? users.percentile(99) / SECOND : Infinity,
    rate: Math.min(answered, counter ? trial.mean(counter, 'arrivals', span) : Infinity),
    done: oldestIn(trial.everywhere([0, trial.now]), kind) / SECOND,
  };
  const levels = levelsOf(traffic, numbers);
  const missed = levels.find(({ level, limit }) => (level === 'rate' ? values.rate < limit : values[level] >= limit));
  const seen = missed
    ? [LEVELS[missed.level].missed(values[missed.level])]
    : levels.map(({ level, limit }) => LEVELS[level].met(limit, values[level]));
  const goal = missed ? ` (goal: ${LEVELS[missed.level].goal(missed.limit)})` : '';
  return levels.length === 0 ? [] : [{ isMet: !missed, sentence: `For “${traffic.name}”, ${listed(seen)}${goal}.` }];
}

/** How many seconds older the oldest work has to get each second, before we call it growth and not chance. */
const MIN_GROWTH = 0.08;

/** A miss if an operation's backlog keeps growing. Under a load without end, that passes any deadline after the run. */
export function measureGrowth({ name, goals }: Traffic, trial: Trial): readonly Measurement[] {
  if (goals.done === undefined) return [];
  const kind = trial.plan.requests.findIndex((request) => request.name === name);
  const quarter = trial.now / 4;
  const ageIn = (place: number): number =>
    oldestIn(trial.everywhere([place * quarter, (place + 1) * quarter]), kind) / SECOND;
  const grows = [2, 3].every((place) => ageIn(place) - ageIn(place - 1) > MIN_GROWTH * quarter);
  const sentence = `For “${name}”, the backlog kept growing, and was ${seconds(ageIn(3))} behind at the end of the run.`;
  return grows ? [{ isMet: false, sentence }] : [];
}
