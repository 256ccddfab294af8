/** A design with nothing broken: its goals, where requests wait, and the cost. */
import { dequal } from 'dequal';
import { percent } from '#shared/util/numbers.ts';
import type { Part } from '../run/part.ts';
import { capitalized, listed } from '#shared/util/text.ts';
import { goalsOf, type Design } from '../run/design.ts';
import { propertyOf, WINDOW } from '../run/goals.ts';
import type { Plan } from '../run/plan.ts';
import { MILLISECOND, SECOND } from '#engine/sim/time.ts';
import type { GoalResult, Overview } from './answers.ts';
import { estimateCost } from './capacity/cost.ts';
import { tellOversized } from './capacity/oversized.ts';
import { loadOf } from './capacity/traffic.ts';
import { usedParts } from './failures.ts';
import { findEvenSplit } from './guessed-routes.ts';
import {
  backlogGrowth,
  isOverloaded,
  ownLoad,
  PACE,
  tellLevel,
  tellScale,
  testLoad,
  testWhileBacklogGrows,
  trialAt,
  judgeServiceLevels,
  type GoalLevel,
  type LoadTest,
} from './load.ts';
import { isTooClose, settle } from './steady-state.ts';
import { requestGoalsOf, type Breach } from './trial.ts';
import { callsTo, duration, firstOf, rateAt, requestRate, withPlainLabels } from './words.ts';

/** What all answers begin with. */
export interface Checkup {
  readonly test: LoadTest;
  /** The breach of each goal about single requests that was missed. */
  readonly breaches: ReadonlyMap<string, Breach>;
}

/** The loads and lengths of the exact runs. The first is long enough for a queue to deliver a message again. */
const EXACT_RUNS = [
  { load: 50, seconds: 45 },
  { load: 1_000, seconds: 5 },
] as const;

/**
 * Runs a design at its own load, and summarizes the result.
 * @throws UserError that says why the design can't run
 */
export function buildOverview(design: Design): Overview {
  return tellCheckup(checkUpAtOwnLoad(withPlainLabels(design)));
}

/** "What breaks first?" follows a design's overview on the same thread, and begins with the same runs. */
let latest: { readonly design: Design; readonly checkup: Checkup } | undefined;

export function checkUpAtOwnLoad(design: Design): Checkup {
  if (!latest || !dequal(latest.design, design)) latest = { design, checkup: checkUp(design, ownLoad(design)) };
  return latest.checkup;
}

export function checkUp(design: Design, load: number): Checkup {
  const quick = testLoad(design, load, PACE.fine);
  const test = settle(quick.isMet && isOverloaded(quick) ? testWhileBacklogGrows(design, load, PACE.medium) : quick);
  const exactRuns = requestGoalsOf(design).length > 0 ? EXACT_RUNS : [];
  const trials = exactRuns.map((run) => trialAt(design, Math.min(load, run.load), run.load).runUntil(run.seconds));
  // Of the runs that miss a goal, the smallest comes last and stays.
  return { test, breaches: new Map([quick.trial, ...trials.toReversed()].flatMap(({ breaches }) => [...breaches])) };
}

export function tellCheckup(checkup: Checkup): Overview {
  const { test } = checkup;
  const { load, trial, span } = test;
  const goals = checkGoals(checkup);
  const missed = goals.filter(({ isMet }) => !isMet).length;
  const all = ['its goal', 'both goals'][goals.length - 1] ?? `all ${goals.length} goals`;
  const verdict =
    missed === 0 ? `meets ${all}` : `misses ${missed === goals.length ? all : `${missed} of ${goals.length} goals`}`;
  const behind = trial.plan.parts.filter((part) => backlogGrowth(test, part) > 0).map(({ box }) => box.label);
  const unstated = test.levels.filter(({ goal, isMet }) => !isMet && !goalsOf(trial.design).includes(goal));
  const warnings = [
    ...unstated.map((level) => `${tellLevel(level)}.`),
    ...trial.plan.parts.flatMap((part) => tellOversized(part) ?? []),
    ...(behind.length > 0 ? [`The backlog of ${listed(behind)} keeps growing.`] : []),
  ];
  const gap = missed === 0 ? tellMissingStore(trial.plan) : undefined;
  const isOpen = goals.some(({ isClose }) => isClose) && goals.every(({ isMet, isClose }) => isMet || isClose);
  const isUndecided =
    missed > 0 &&
    checkup.breaches.size === 0 &&
    load === ownLoad(trial.design) &&
    findEvenSplit(trial.design)?.isDecisive;
  const outcome = isUndecided
    ? "it's undecided: the result depends on a split of the load that we assumed"
    : isOpen
      ? "it's too close to call: the design runs near saturation"
      : `the design ${verdict}`;
  const isQualified = isUndecided || isOpen || (missed === 0 && !gap && warnings.length > 0);
  return {
    meetsGoals: missed === 0 && !gap,
    ...(isQualified && { isQualified }),
    ...(isUndecided && { isUndecided }),
    summary: [gap ?? `At ${requestRate(load)}, ${outcome}.`, ...warnings].join(' '),
    goals,
    waits: trial.plan.parts
      .map((part) => ({ id: part.box.id, label: part.box.label, text: waitsAt(test, part).join(' ') }))
      .filter(({ text }) => text !== ''),
    cost: estimateCost(trial.design, load / ownLoad(trial.design)),
    notes: [`The goals were measured over ${span[1] - span[0]} s of a run.${tellScale(trial)}`],
  };
}

/**
 * Requests that end before any data are fast and never fail. A design without a store may leave its data to a queue, a
 * cache or a provider.
 */
function tellMissingStore(plan: Plan): string | undefined {
  const stores = plan.parts.filter(({ behavior }) => behavior === 'store');
  const standsIn = ({ behavior, box }: Part): boolean =>
    behavior !== 'server' || box.kind === 'outside-service' || box.kind === 'language-model';
  if (usedParts(plan).some((part) => (stores.length > 0 ? stores.includes(part) : standsIn(part)))) return undefined;
  const labels = stores.map(({ box }) => box.label);
  const remedy = stores.length > 0 ? `Check the arrows to ${listed(firstOf(labels))}` : 'Add one';
  return `No request reaches a store, so the run at ${requestRate(loadOf(plan))} proves nothing. ${remedy}.`;
}

function checkGoals({ test, breaches }: Checkup): readonly GoalResult[] {
  const { design } = test.trial;
  // A panel can't hold a run of any size, so a missed goal opens in the smallest run that misses it, too.
  const smaller = test.isMet ? [] : [PACE.coarse, PACE.medium].map((pace) => testLoad(design, test.load, pace));
  return goalsOf(design).map((goal): GoalResult => {
    const { id, title } = propertyOf(goal);
    const level = test.levels.find((each) => each.goal === goal);
    if (!level) {
      const breach = breaches.get(id);
      if (breach) return { title, isMet: false, seen: breach.message, replay: breach.replay };
      const exactLoad = test.trial.scale === 1 ? test.load : Math.min(test.load, PACE.medium);
      return { title, isMet: true, seen: `It held in exact runs with up to ${requestRate(exactLoad)}.` };
    }
    const seen = `${tellLevel(level).replace(/^(?:no|requests)/, capitalized)}.${tellRange(level)}`;
    const result = { title, isMet: level.isMet, seen, ...(isTooClose(level) && { isClose: true }) };
    if (level.isMet) return result;
    const shown = smaller.find(({ levels }) => levels.some((each) => each.goal === goal && !each.isMet)) ?? test;
    return { ...result, replay: shown.trial.replayAt(shown === test ? firstMiss(test, level) : shown.trial.now) };
  });
}

function tellRange({ goal, range }: GoalLevel): string {
  if (!range) return '';
  const [low, high] = range.map((value) => (goal.kind === 'errors' ? percent(value) : duration(value)));
  return ` Parts of the run gave ${low} to ${high}.`;
}

/** The second at which a run first shows a miss. A long run would take too long to open at its end. */
function firstMiss({ trial, span: [since, until] }: LoadTest, { goal }: GoalLevel): number {
  const length = WINDOW / SECOND;
  for (let end = since + length; end < until; end += length)
    if (judgeServiceLevels(trial, [end - length, end]).some((level) => level.goal === goal && !level.isMet)) return end;
  return until;
}

function waitsAt(test: LoadTest, part: Part): readonly string[] {
  const { trial, span } = test;
  const wait = trial.mean(part, 'wait', span);
  const refused = trial.mean(part, 'refused', span);
  const growth = backlogGrowth(test, part);
  return [
    wait >= MILLISECOND ? `${capitalized(callsTo(part))} queue for ${duration(wait)}.` : '',
    refused > 0 ? `It refuses ${rateAt(part, refused)}.` : '',
    growth > 0 ? `The backlog grows by ${rateAt(part, growth)}.` : '',
  ].filter((sentence) => sentence !== '');
}
