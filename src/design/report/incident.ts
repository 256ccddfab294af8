/** Lets a failure strike a running design, and watches until it is over. */
import type { Design } from '../run/design.ts';
import type { Part } from '../run/part.ts';
import { greatest } from '#shared/util/greatest.ts';
import { memoized } from '#shared/util/memoized.ts';
import { experienceOf } from '../run/measurements.ts';
import { MILLISECOND, SECOND, type Micros } from '#engine/sim/time.ts';
import { scheduleOf, type Failure } from './failures.ts';
import { backlogGrowth, loadFrom, PACE, testLoad, trialAt, warmUpOf, wayOf, type LoadTest } from './load.ts';
import { requestGoalsOf, Trial, type Breach, type Span, type WarmUp } from './trial.ts';

/** Seconds for which a design is watched after the repair. */
export const WATCH = 60;
/** Seconds without trouble after which it has recovered. */
const CALM = 6;
/** Trouble with slow work shows only once that work has timed out, after this many times as long as usual. */
const SLOW_WORK = 5;
/** Users notice errors from this share on, and requests that take twice as long as usual and this much longer. */
const NOTICEABLE_ERRORS = 0.01;
const NOTICEABLE_DELAY: Micros = 100 * MILLISECOND;

/** The loads of an exact run. Writes must be under way when the failure strikes; the long wait afterward can be quiet. */
export const EXACT_LOAD = { strike: 1_500, rest: 30 } as const;

const FAILOVER_TRIES = 6;

/** What is usual, at the scale at which failures are run. */
export interface UsualMetrics extends LoadTest {
  /** The p99 latency, by kind of request. */
  readonly p99: readonly Micros[];
  readonly errors: number;
}

export interface Incident {
  readonly failure: Failure;
  readonly usual: UsualMetrics;
  readonly trial: Trial;
  /** The run that judged the goals about single requests, if the design has any. */
  readonly exact: Trial;
  /** All the trials that it took to find that run. */
  readonly exactRuns: readonly Trial[];
  readonly start: number;
  readonly repair: number;
  /** The seconds in which users saw more errors than usual, and those with slower answers. */
  readonly failing: readonly number[];
  readonly slow: readonly number[];
  /** The breaches of goals about single requests. */
  readonly breaches: readonly Breach[];
}

export function measureBaseline(design: Design, load: number): UsualMetrics {
  const test = testLoad(design, load, PACE.coarse);
  const seconds = test.trial.users(test.span);
  const p99 = test.trial.plan.requests.map((_, kind) => experienceOf(seconds, kind).percentile(99) || Infinity);
  return { ...test, p99, errors: experienceOf(seconds).errors };
}

const warmUpAt = memoized(({ trial }: UsualMetrics): WarmUp => ({ seconds: warmUpOf(trial.plan) + 1 }));

export function runIncident(usual: UsualMetrics, failure: Failure): Incident {
  const { design, plan } = usual.trial;
  const warmUp = warmUpAt(usual);
  const start = warmUp.seconds;
  const repair = start + failure.lasts;
  const trial = trialAt(design, usual.load, PACE.coarse, scheduleOf(failure, start)).warmUp(warmUp);
  const calm = Math.max(CALM, Math.ceil((SLOW_WORK * wayOf(plan)) / SECOND));
  const failing: number[] = [];
  const slow: number[] = [];
  for (let second = start, troubled = repair; second < Math.min(troubled + calm, repair + WATCH); second++) {
    const span: Span = [second, second + 1];
    trial.runUntil(second + 1);
    if (hasErrors(usual, trial, span)) failing.push(second);
    if (isSlow(usual, trial, span)) slow.push(second);
    const isBehind = plan.parts.some((part) => excessBacklog(usual, trial, part, second) > 0);
    if (failing.at(-1) === second || slow.at(-1) === second || isBehind) troubled = Math.max(troubled, second + 1);
  }
  const exactRuns = requestGoalsOf(design).length > 0 ? runExactTrials(usual, failure, start, trial) : [trial];
  const exact = greatest(exactRuns, ({ breaches }) => breaches.size)!;
  const breaches = [...new Map(exactRuns.toReversed().flatMap((each) => [...each.breaches])).values()];
  return { failure, usual, trial, exact, exactRuns, start, repair, failing, slow, breaches };
}

/** The messages in a queue at the end of a second; 0 unless they are clearly more than usual. */
export function excessBacklog(usual: UsualMetrics, trial: Trial, queue: Part, second: number): number {
  if (queue.behavior !== 'queue' || backlogGrowth(usual, queue) > 0) return 0;
  const backlog = trial.mean(queue, 'queue', [second, second + 1]);
  const mean = (field: 'queue' | 'arrivals'): number => usual.trial.mean(queue, field, usual.span);
  return backlog > 2 * mean('queue') + mean('arrivals') + 5 * trial.scale ? backlog : 0;
}

export function hasErrors(usual: UsualMetrics, trial: Trial, span: Span): boolean {
  const { errors, requests } = experienceOf(trial.users(span));
  const byChance = 4 * Math.sqrt((usual.errors * trial.scale) / Math.max(1, requests));
  return errors >= usual.errors + byChance + NOTICEABLE_ERRORS;
}

export function isSlow(usual: UsualMetrics, trial: Trial, span: Span): boolean {
  const seconds = trial.users(span);
  return usual.p99.some(
    (p99, kind) => experienceOf(seconds, kind).percentile(99) > p99 + Math.max(p99, NOTICEABLE_DELAY),
  );
}

/** Runs on until every message that was under way has been delivered again. */
function runExactTrials({ load }: UsualMetrics, failure: Failure, start: number, scaled: Trial): readonly Trial[] {
  const { design, plan } = scaled;
  const timeouts = plan.parts.map(({ behavior, settings }) => (behavior === 'queue' ? settings.visibilityTimeout : 0));
  const end = start + failure.lasts + CALM + Math.min(WATCH, Math.ceil(Math.max(...timeouts) / SECOND));
  const from = (second: number, most: number) => loadFrom(second, design, Math.min(load, most));
  const schedule = [
    ...from(0, EXACT_LOAD.rest),
    ...from(start - 0.5, EXACT_LOAD.strike),
    ...from(start + 0.5, EXACT_LOAD.rest),
    ...scheduleOf(failure, start),
  ];
  const run = (seed: number): Trial => new Trial(design, 1, schedule, seed).runUntil(end);
  const trials = [scaled.scale === 1 ? scaled.runUntil(end) : run(1)];
  // A failover or a consumer's crash loses a write only if one came in its last moments, which can take several tries.
  const isVolatile = plan.parts.some(({ behavior, settings }) => behavior === 'queue' && !settings.durable);
  const mayLose =
    requestGoalsOf(design).includes('nothing-lost') &&
    (scaled.takeovers.length > 0 || (isVolatile && failure.blows[0]!.what === 'lose'));
  const suspects = [...(mayLose ? ['nothing-lost'] : []), ...repeatsAtRisk(scaled, failure)];
  const isUnproven = (goal: string): boolean => !trials.some(({ breaches }) => breaches.has(goal));
  while (trials.length < FAILOVER_TRIES && suspects.some(isUnproven)) trials.push(run(trials.length + 1));
  return trials;
}

/** Without an idempotency key, a retry repeats a write only if a server dies between the commit and its answer. */
function repeatsAtRisk({ design, plan: { parts, requests } }: Trial, { blows }: Failure): readonly string[] {
  const retries = parts.some(({ callees }) => [...callees.values()].some((call) => call.retries > 0));
  const hasKeys = parts.some(({ inflow }) => inflow.some(({ hasKey }, kind) => hasKey && requests[kind]!.writes));
  const losesServers = blows.some(({ part, what }) => what === 'lose' && part.behavior === 'server');
  const goals = retries && !hasKeys && losesServers ? requestGoalsOf(design) : [];
  return goals.filter((goal) => goal === 'stored-once' || goal === 'charged-once');
}
