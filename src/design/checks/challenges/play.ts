/** Runs a load or an incident on a candidate's drawing, and says what was measured. */
import { NO_BOX, SOMETHING_ELSE, type ChallengeResult } from '../../../shared/contract/challenge.ts';
import { listed } from '../../../shared/util/text.ts';
import type { Component } from '../../drawing/model/model.ts';
import { SATURATED, Trial } from '../../report/trial.ts';
import { percent } from '../../report/words.ts';
import { Binding } from './binding.ts';
import { excessesOf, flawsOf, measureFreshness, overloadsOf, utilizationOf } from './calculated.ts';
import type { ChallengeInput } from './challenge.ts';
import { demandAt } from './demand.ts';
import { measure, measureGrowth, missesIn, type Measurement } from './goals.ts';
import { MECHANISMS } from '../mechanisms.ts';
import { playbackOf, tellIncident } from './playback.ts';
import { Testbed, usersId } from './testbed.ts';
import { obstacleIn } from './setup.ts';
import { scheduleOf, spanOf, tellBurstWindow } from './timeline.ts';

/** Simulated requests in a run. Each stands for as many real ones as that takes. */
const REQUESTS = 12_000;
const ROUGH_REQUESTS = 3_000;
/** Requests a second in the run that follows each write. */
const TRACKED_RATE = 20;

const BACKLOG = 'Its backlog keeps growing, so requests will be late or fail.';

export function playChallenge(input: ChallengeInput): ChallengeResult {
  const binding = new Binding(input);
  const answered = (value: string) => binding.questions.find(({ answer }) => answer?.value === value);
  if (answered(SOMETHING_ELSE)) return withoutRun('unchecked', 'We can’t run this approach.');
  const gap = answered(NO_BOX);
  if (gap) return withoutRun('broke', `You had no box for this: “${gap.text}”`);
  const obstacle = obstacleIn(binding, input.approach);
  if (obstacle !== undefined) return withoutRun('unchecked', obstacle);
  const known = input.challenge.isRough ? [...overloadsOf(binding), ...excessesOf(binding)] : [];
  const [flaw] = [...flawsOf(binding), ...known];
  return flaw === undefined ? run(binding) : withoutRun('broke', flaw);
}

function withoutRun(outcome: ChallengeResult['outcome'], fact: string): ChallengeResult {
  return { outcome, fact, notes: [], costs: [] };
}

function run(binding: Binding): ChallengeResult {
  const { challenge, numbers, notes, uses, routes } = binding;
  const counts = challenge.traffic.map(
    ({ rate, seconds }) => numbers.of(rate) * numbers.of(seconds ?? challenge.seconds),
  );
  const requests = counts.reduce((sum, count) => sum + count, 0);
  const scale = Math.max(1, requests / (challenge.isRough ? ROUGH_REQUESTS : REQUESTS));
  const testbed = new Testbed(binding);
  const trial = new Trial(testbed.design, scale, scheduleOf(binding, testbed)).runUntil(challenge.seconds);
  const measurements = [
    ...routes.flatMap((route) => measure(binding, route, trial, spanOf(route.traffic, binding))),
    ...trackWrites(binding),
  ];
  const overloads = overloadsOf(binding);
  const isEndless = !challenge.incident && challenge.traffic.every(({ seconds }) => seconds === undefined);
  if (isEndless && measurements.every(({ isMet }) => isMet))
    measurements.push(...challenge.traffic.flatMap((traffic) => measureGrowth(traffic, numbers, trial)));
  const missed = missesIn(measurements);
  const causes = overloads.length > 0 || missed.length === 0 ? overloads : tellBottleneck(binding, testbed, trial);
  // A small overload misses no goal before the run ends.
  const strained = [...causes, ...(missed.length === 0 && causes.length > 0 ? [BACKLOG] : missed)];
  const utilizations = measureUtilization(binding, testbed, trial);
  const misses = [...(strained.length > 0 ? strained : missesIn(utilizations)), ...excessesOf(binding)];
  const held = misses.length === 0;
  const said = held
    ? [...measurements, ...measureFreshness(binding), ...utilizations].map(({ sentence }) => sentence)
    : misses;
  const fact = [tellIncident(binding), ...said].join(' ').trim();
  const cached = testbed.design.requests.flatMap(({ name, way }) => {
    const missRate = Math.min(...way.map(({ share = 1 }) => share));
    return missRate < 1 ? `In this run, ${percent(missRate)} of “${name}” missed the cache.` : [];
  });
  return {
    outcome: held ? 'held' : 'broke',
    fact,
    notes: [...new Set(notes), ...cached, ...(held ? [tellBasis(binding)] : [])],
    costs: [...new Set(uses.map(({ mechanism }) => MECHANISMS[mechanism].cost))],
    ...(!challenge.isRough && { playback: playbackOf(binding, testbed, trial, fact, strained.length > 0) }),
  };
}

/** A run that holds says nothing beyond what it ran. */
function tellBasis({ targets }: Binding): string {
  const boxes = listed([...new Set(targets.values())].map(({ name }) => name));
  return `We ran only the paths to ${boxes}, with the stated limits.`;
}

/** Single writes can only be followed in an exact run, so this one has a trickle of them. */
function trackWrites(binding: Binding): readonly Measurement[] {
  const tracked = new Set(binding.routes.filter(({ traffic }) => traffic.goals.kept).map(usersId));
  if (tracked.size === 0) return [];
  if (binding.hasStandIn) return [{ isMet: true, sentence: 'What it didn’t take went to the other box.' }];
  if (binding.replication === 'none') return [{ isMet: false, sentence: 'It had no replica to take over.' }];
  const testbed = new Testbed(binding, true);
  const boxes = testbed.design.boxes.map((box) => ({
    ...box,
    settings: { ...box.settings, rate: tracked.has(box.id) ? TRACKED_RATE : 0 },
  }));
  const trial = new Trial({ ...testbed.design, boxes }, 1, scheduleOf(binding, testbed));
  const isMet = trial.runUntil(binding.challenge.seconds).breaches.size === 0;
  return [{ isMet, sentence: isMet ? 'No confirmed write was lost in this run.' : 'A confirmed write was lost.' }];
}

/** Only its upper bound can miss here, since idle servers are among the excesses. */
function measureUtilization(binding: Binding, testbed: Testbed, trial: Trial): readonly Measurement[] {
  const { challenge, targets, numbers } = binding;
  return challenge.boxes.flatMap(({ id, utilization }) => {
    if (!utilization) return [];
    const box = targets.get(id)!;
    const told = (share: number): string => `The utilization of ${box.name} averaged ${percent(share)}`;
    if (utilization.below === undefined)
      return { isMet: true, sentence: `${told(Math.min(1, utilizationOf(binding, box)))}${tellBurstWindow(binding)}.` };
    // A sample of the requests, or a limiter's first burst, can seem to exceed what the numbers allow.
    const sampled = trial.mean(trial.plan.parts[testbed.nodeOf(box.id)]!, 'busy', [0, trial.now]);
    const busy = Math.min(sampled, utilizationOf(binding, box));
    const most = numbers.of(utilization.below);
    // Rounding must not make the share look as if it were on the other side of the goal.
    return busy < most
      ? { isMet: true, sentence: `${told(Math.floor(busy * 100) / 100)}.` }
      : { isMet: false, sentence: `${told(Math.ceil(busy * 100) / 100)} (goal: below ${percent(most)}).` };
  });
}

/** The last box on the way that was saturated for a while: those before it were only waiting. */
function tellBottleneck(binding: Binding, testbed: Testbed, trial: Trial): readonly string[] {
  const sentences = binding.boxes.flatMap((box) => {
    const part = trial.plan.parts[testbed.nodeOf(box.id)]!;
    const seconds = trial.seconds(part, [0, trial.now]);
    if (seconds.filter(({ busy }) => busy >= SATURATED).length < seconds.length / 4) return [];
    if (part.settings.blocking) return `${box.name} ran out of threads.`;
    return isLimitedByKey(binding, box)
      ? `The hot key in ${box.name} was at its limit.`
      : `${box.name} was at its limit.`;
  });
  return sentences.slice(-1);
}

/** Whether a box's hot key reaches its limit before the box as a whole does. */
function isLimitedByKey(binding: Binding, box: Component): boolean {
  const { hotLoad } = demandAt(binding, box);
  const keyUtilization = hotLoad / ((binding.capacityOf(box).keyRate ?? Infinity) * (binding.effectAt(box).keys ?? 1));
  return keyUtilization > 0 && keyUtilization >= utilizationOf(binding, box);
}
