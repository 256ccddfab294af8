/**
 * Checks the rows of scaled runs against short exact ones. A whole incident would take minutes at a high load, so an
 * exact run goes only until the row's symptom shows at about the size that the row gives it.
 */
import { memoized } from '#shared/util/memoized.ts';
import { percent } from '#shared/util/numbers.ts';
import { experienceOf, type Second } from '../run/measurements.ts';
import { SECOND } from '#engine/sim/time.ts';
import { about, callsTo, duration } from './words.ts';
import type { Harm, ReportRow } from './answers.ts';
import { missedLevel, type Effect, type Symptom } from './effect.ts';
import { scheduleOf, type Failure } from './failures.ts';
import { excessBacklog, hasErrors, isSlow, type UsualMetrics, type Incident } from './incident.ts';
import { loadFrom, PACE, tellLevel, warmUpOf, wayOf } from './load.ts';
import { findVanishedCalls } from './spread.ts';
import { STRAINED, Trial, type Span, type WarmUp } from './trial.ts';

/** What an estimate says, and what it takes to check it. */
export interface EstimateClaim {
  readonly failure: Failure;
  readonly usual: UsualMetrics;
  readonly symptom: Symptom;
  readonly size: number | undefined;
  /** The seconds from the failure until the symptom has its size, and the steps of an exact run that goes that far. */
  readonly onset: number;
  readonly steps: number;
  /** Whether the row also tells of a missed goal about single requests, which an exact run of its own has found. */
  readonly saysMore: boolean;
}

/** The seconds by which an exact run may show a symptom later than the estimate. */
const GRACE = 3;
/** Two runs agree if their numbers are within this factor. */
const AGREEMENT = 2;
/** The shortest warm-up, in seconds. */
const MIN_WARM_UP = 0.25;

interface Sighting {
  readonly text: string;
  readonly harm: Harm;
  /** The share of errors, or the p99. A backlog grows until the repair, so its first seconds say nothing about its size. */
  readonly size?: number;
}

type Run = Pick<Incident, 'failure' | 'usual' | 'trial' | 'start' | 'repair'>;

/** What a run shows of each symptom in one second; undefined if it shows nothing. */
const SIGHTINGS: Readonly<Record<Symptom, (run: Run, span: Span) => Sighting | undefined>> = {
  errors({ usual, trial }, span) {
    const size = experienceOf(trial.users(span)).errors;
    return hasErrors(usual, trial, span)
      ? { text: `${percent(size)} of all requests fail`, harm: 'errors', size }
      : undefined;
  },
  delays({ usual, trial }, span) {
    const size = Math.max(...usual.p99.map((_, kind) => experienceOf(trial.users(span), kind).percentile(99)));
    return isSlow(usual, trial, span)
      ? { text: `requests take up to ${duration(size)}`, harm: 'slow', size }
      : undefined;
  },
  'missed goal'({ usual, trial }, span) {
    const level = missedLevel(usual, trial, span);
    return (
      level && { text: tellLevel(level), harm: level.goal.kind === 'errors' ? 'errors' : 'slow', size: level.value }
    );
  },
  backlog({ usual, trial }, [second]) {
    const queues = trial.plan.parts.map((part) => ({ part, backlog: excessBacklog(usual, trial, part, second) }));
    const queue = queues.find(({ backlog }) => backlog > 0);
    return (
      queue && { text: `${about(queue.backlog)} ${callsTo(queue.part)} wait in ${queue.part.box.label}`, harm: 'slow' }
    );
  },
  silence: (run) => (findVanishedCalls(run).length > 0 ? { text: 'messages vanish', harm: 'errors' } : undefined),
};

/**
 * Scaling distorts only queueing. Calls to a server that is gone fail at any scale, so if no box comes near a limit, an
 * exact run would show the same.
 */
export function dependsOnScale({ failure, trial, start }: Incident, { symptom }: Effect): boolean {
  if (symptom === 'delays' || symptom === 'missed goal' || failure.blows.some(({ what }) => what === 'slow'))
    return true;
  const isStrained = ({ busy, refused, arrows }: Second): boolean =>
    refused > 0 || busy >= STRAINED || arrows.some(({ poolBusy }) => poolBusy >= STRAINED);
  return trial.everywhere([start, trial.now]).some(isStrained);
}

/**
 * What a scaled-down run claims about a failure's harm. Undefined if there is nothing to check: the run was exact, or
 * only an exact run saw the harm.
 */
export function findClaim(estimate: Incident, { symptom, size, harm }: Effect): EstimateClaim | undefined {
  const { failure, usual, trial, start } = estimate;
  if (!symptom || trial.scale === 1) return undefined;
  let second = start + 1;
  while (second < trial.now && !reaches(SIGHTINGS[symptom](estimate, [second - 1, second]), size)) second++;
  // Requests that get nowhere take few steps, so we count those of the estimate.
  const before = (start * usual.trial.steps) / usual.trial.now;
  const steps = ((trial.stepsUntil(second) - before) * trial.scale) / exactScaleOf(usual);
  return { failure, usual, symptom, size, onset: second - start, steps, saysMore: harm === 'wrong' };
}

/** The row with what an exact run says about it. Where the two disagree, the exact run wins. */
export function confirmRow(
  row: ReportRow,
  claim: EstimateClaim,
  budget: { readonly forCheck: number; charge(trial: Trial): void },
): ReportRow {
  const { failure, symptom, size, onset } = claim;
  const allowed = budget.forCheck;
  if (claim.steps > allowed) return unchecked(row);
  const run = startExactRun(claim, allowed);
  const { trial, start } = run;
  const name = trial.scale === 1 ? 'An exact run' : `A finer run, in which one request stands for ${trial.scale},`;
  const end = start + Math.max(onset + GRACE, failure.lasts + 1);

  let worst: Sighting | undefined;
  let other: Sighting | undefined;
  while (trial.now < end && trial.steps < allowed && !reaches(worst, size)) {
    trial.runUntil(trial.now + 1);
    const sighting = (of: Symptom): Sighting | undefined => SIGHTINGS[of](run, [trial.now - 1, trial.now]);
    const seen = sighting(symptom);
    if (seen && (seen.size ?? Infinity) > (worst?.size ?? 0)) worst = seen;
    other ??= sighting('errors') ?? sighting('delays') ?? sighting('backlog');
  }
  budget.charge(trial);

  if (worst && reaches(worst, size)) {
    const isWorse = size !== undefined && worst.size! > AGREEMENT * size;
    const seen = `after ${trial.now - start} s, ${worst.text}.`;
    return isWorse
      ? { ...row, check: `${name} begins worse than this average: ${seen}` }
      : { ...row, confirmation: `${name} confirms how it begins: ${seen}` };
  }
  if (trial.now < end) return unchecked(row);
  const milder = worst ?? other;
  if (claim.saysMore)
    return { ...row, check: `${name} shows less of the rest: ${milder?.text ?? 'users notice nothing'}.` };
  if (!milder) return { ...row, harm: 'none' };
  return {
    ...row,
    spread: '',
    effect: `${worst ? 'at worst, ' : ''}${milder.text}.`,
    harm: milder.harm,
    check: `${name} gives this number. The run that opens is scaled, and overstates it.`,
  };
}

export function unchecked(row: ReportRow): ReportRow {
  return { ...row, check: 'This is an estimate: an exact run would take too long.' };
}

function reaches(sighting: Sighting | undefined, size: number | undefined): boolean {
  return sighting !== undefined && (size === undefined || AGREEMENT * sighting.size! >= size);
}

function exactScaleOf({ load }: UsualMetrics): number {
  return Math.ceil(load / PACE.exact);
}

const exactWarmUpAt = memoized(({ trial }: UsualMetrics): WarmUp => ({ seconds: warmUpOf(trial.plan) }));

/** The run is idle for as much of its warm-up as requests don't need to get everywhere. */
function startExactRun({ failure, usual }: EstimateClaim, allowed: number): Run {
  const { design, plan } = usual.trial;
  const warmUp = exactWarmUpAt(usual);
  const start = warmUp.seconds;
  const idle = Math.max(0, start - Math.max(MIN_WARM_UP, (2 * wayOf(plan)) / SECOND));
  const schedule = [
    ...(idle > 0 ? loadFrom(0, design, 0) : []),
    ...loadFrom(idle, design, usual.load),
    ...scheduleOf(failure, start),
  ];
  return {
    failure,
    usual,
    trial: new Trial(design, exactScaleOf(usual), schedule).warmUp(warmUp, allowed),
    start,
    repair: start + failure.lasts,
  };
}
