/** Calculates the load at which the unmodified design first saturates, and runs a load test to show the effect. */
import { propertyOf } from '../run/goals.ts';
import { goalsOf } from '../run/design.ts';
import type { Part } from '../run/part.ts';
import { SETTINGS } from '../run/settings.ts';
import { listed } from '#shared/util/text.ts';
import { maxLoadFactorOf } from './capacity/ceilings.ts';
import { findSaturation, type Saturation } from './capacity/saturation.ts';
import { autoscaledCountsFor, applyCounts, type CountOverride } from './capacity/sizing.ts';
import { requestRate } from './words.ts';
import type { ReportRow } from './answers.ts';
import { findBottleneck, harmOf, findLoadLimit, tellBacklogs, tellLoad, tellStrain, type LoadLimit } from './limit.ts';
import { awaitedParts, busyShare, mostLoad, PACE, tellLevel, testWhileBacklogGrows, type LoadTest } from './load.ts';
import type { Checkup } from './overview.ts';
import { SATURATED, type Trial } from './trial.ts';

/** This factor takes the load far enough past a limit for a short run to show it. */
const OVERSHOOT = 1.25;

export function findFirstLimit(checkup: Checkup): LoadLimit {
  const { test: own } = checkup;
  const { design, plan } = own.trial;
  const saturation = findSaturation(plan);
  const load = saturation?.load ?? Infinity;
  const isLimitReached = load <= own.load;
  if (!own.isMet && !isLimitReached) return findLoadLimit(checkup);
  const breach = isLimitReached ? undefined : breachRowOf(checkup);
  if (breach) return { row: breach, load };

  const beyond = saturation ? OVERSHOOT * load : maxLoadFactorOf(own.load) * own.load;
  const raised = beyond <= own.load || !own.isMet ? own.load : Number(beyond.toPrecision(2));
  const counts = [...autoscaledCountsFor(design, raised / own.load), ...ratesFor(own.trial, raised)];
  let row: ReportRow | undefined;
  return {
    load,
    // The row takes a long run, for which the failures, which need only the load, shouldn't wait.
    get row() {
      row ??= buildRow(own, testWhileBacklogGrows(applyCounts(design, counts), raised, PACE.medium), saturation);
      return counts.length > 0 ? { ...row, replay: { ...row.replay, counts } } : row;
    },
  };
}

/** The `load` command can only multiply traffic so far. For a higher load, this raises the users' initial rates. */
function ratesFor({ design, plan }: Trial, load: number): readonly CountOverride[] {
  const factor = Math.ceil(load / mostLoad(design));
  const crowds = plan.parts.filter(({ behavior }) => behavior === 'users' && factor > 1);
  return crowds.map(({ box, settings }) => ({
    id: box.id,
    setting: 'rate',
    value: Math.min(SETTINGS.rate.most, factor * settings.rate),
  }));
}

function breachRowOf({ test, breaches }: Checkup): ReportRow | undefined {
  const missed = goalsOf(test.trial.design)
    .map((goal) => propertyOf(goal))
    .filter(({ id }) => breaches.has(id));
  if (missed.length === 0) return undefined;
  return {
    cause: `${requestRate(test.load)} with nothing broken`,
    spread: '',
    effect: `it misses ${listed(missed.map(({ title }) => `"${title}"`))}.`,
    harm: 'wrong',
    boxes: [],
    replay: breaches.get(missed[0]!.id)!.replay,
  };
}

function buildRow(own: LoadTest, test: LoadTest, saturation: Saturation | undefined): ReportRow {
  const { trial, levels } = test;
  const missed = levels.filter(({ isMet }) => !isMet).map(tellLevel);
  const backlogs = tellBacklogs(test);
  const named = trial.plan.parts.find(({ box }) => box.id === saturation?.id);
  const isFull = (part: Part | undefined): part is Part => part !== undefined && busyShare(test, part) >= SATURATED;
  // The calculated bottleneck may not look busy, such as a log with too few partitions. The measured one then takes its
  // place, unless it is a server, which may only be waiting for another part.
  const full = isFull(named)
    ? named
    : [findBottleneck(test)].filter(isFull).find(({ behavior }) => behavior !== 'server');
  const seen = listed([...missed, ...backlogs]);
  const isHidden = full !== undefined && !awaitedParts(trial.plan).includes(full);
  const harmless =
    saturation?.resource === 'hot key'
      ? 'only requests for the hottest key are at risk, and they are too few to miss a goal'
      : 'this short run misses no goal';
  const unseen = isHidden ? "users don't wait for it, so more load means a backlog and no errors" : harmless;
  return {
    cause: tellLoad(test.load, own.load),
    spread: full ? tellStrain(test, full) : '',
    links: full && [{ id: full.box.id, text: tellStrain(test, full) }],
    effect: `${seen || unseen}.`,
    harm: missed.length > 0 ? harmOf(test) : backlogs.length > 0 ? 'slow' : 'none',
    boxes: [full ?? named].flatMap((part) => part?.box.id ?? []),
    replay: trial.replayAt(trial.now),
  };
}
