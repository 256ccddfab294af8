/** Runs a load or an incident on a candidate's drawing, and says what was measured. */
import { NO_BOX, SOMETHING_ELSE, type ChallengeResult } from '../../../shared/contract/challenge.ts';
import { listed } from '../../../shared/util/text.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { SATURATED, Trial } from '../../report/trial.ts';
import { about, duration, percent } from '../../report/words.ts';
import { Arrangement } from './arrangement.ts';
import type { ChallengeInput } from './challenge.ts';
import { measure, measureGrowth, type Measurement } from './goals.ts';
import { MECHANISMS } from './mechanisms.ts';
import { playbackOf, tellIncident } from './playback.ts';
import { Rig, usersId } from './rig.ts';
import { obstacleIn } from './setup.ts';
import { scheduleOf, spanOf } from './timeline.ts';

/** Simulated requests in a run. Each stands for as many real ones as that takes. */
const REQUESTS = 12_000;
/** Requests a second in the run that follows each write. */
const TRACKED_RATE = 20;

export function playChallenge(input: ChallengeInput): ChallengeResult {
  const arrangement = new Arrangement(input);
  const answered = (value: string) => arrangement.questions.find(({ answer }) => answer?.value === value);
  if (answered(SOMETHING_ELSE)) return withoutRun('unchecked', 'We can’t run this approach.');
  const gap = answered(NO_BOX);
  if (gap) return withoutRun('broke', `You had no box for this: “${gap.text}”`);
  const obstacle = obstacleIn(arrangement, input.approach);
  if (obstacle !== undefined) return withoutRun('unchecked', obstacle);
  return arrangement.mismatch === undefined ? run(arrangement) : withoutRun('broke', arrangement.mismatch);
}

function withoutRun(outcome: ChallengeResult['outcome'], fact: string): ChallengeResult {
  return { outcome, fact, notes: [], costs: [] };
}

function run(arrangement: Arrangement): ChallengeResult {
  const { challenge, numbers, notes, uses, replication } = arrangement;
  const counts = challenge.traffic.map(
    ({ rate, seconds }) => numbers.of(rate) * numbers.of(seconds ?? challenge.seconds),
  );
  const scale = Math.max(1, counts.reduce((sum, count) => sum + count, 0) / REQUESTS);
  const rig = new Rig(arrangement);
  const trial = new Trial(rig.design, scale, scheduleOf(arrangement, rig)).runUntil(challenge.seconds);
  const measurements = [
    ...checkGuards(arrangement),
    ...challenge.traffic.flatMap((traffic) => measure(traffic, numbers, trial, spanOf(traffic, arrangement))),
    ...trackWrites(arrangement),
  ];
  const isEndless = !challenge.incident && challenge.traffic.every(({ seconds }) => seconds === undefined);
  if (isEndless && measurements.every(({ isMet }) => isMet))
    measurements.push(...challenge.traffic.flatMap((traffic) => measureGrowth(traffic, trial)));
  const missed = measurements.filter(({ isMet }) => !isMet);
  const held = missed.length === 0;
  const fact = [
    tellIncident(arrangement),
    ...(held && replication ? ['We measured once its replicas had taken over.'] : []),
    ...(held ? [] : tellBottleneck(arrangement, rig, trial)),
    ...(held ? measurements : missed).map(({ sentence }) => sentence),
    ...(held ? [tellBasis(arrangement)] : []),
  ]
    .join(' ')
    .trim();
  const cached = rig.design.requests.flatMap(({ name, way }) => {
    const missRate = Math.min(...way.map(({ share = 1 }) => share));
    return missRate < 1 ? `We assumed a cache hit rate of ${percent(1 - missRate)} for “${name}”.` : [];
  });
  return {
    outcome: held ? 'held' : 'broke',
    fact,
    notes: [...notes, ...cached],
    costs: [...new Set(uses.map(({ mechanism }) => MECHANISMS[mechanism].cost))],
    playback: playbackOf(arrangement, rig, trial, fact),
  };
}

/** A run that holds says nothing beyond what it ran. */
function tellBasis({ stakes }: Arrangement): string {
  const boxes = listed([...new Set(stakes.values())].map(({ name }) => name));
  return `We ran only the paths to ${boxes}, with the stated limits.`;
}

/** Never calling a dependency would contain any failure of it, so a guard has to let a normal day's calls through. */
function checkGuards(arrangement: Arrangement): readonly Measurement[] {
  const { struck, routes, numbers } = arrangement;
  const seconds = struck && arrangement.capacityOf(struck).seconds;
  if (!struck || seconds === undefined) return [];
  const callers = routes.filter(({ stops }) => stops.some(({ box }) => box === struck));
  const rate = callers.reduce(
    (sum, { traffic }) => sum + numbers.of(traffic.rate) * (1 - numbers.of(traffic.hitRate ?? 0)),
    0,
  );
  const problems = [
    (arrangement.valueOf('timeout', struck) ?? Infinity) <= seconds * SECOND &&
      `Your timeout also cuts off healthy calls, which take ${duration(seconds * SECOND)}.`,
    (arrangement.valueOf('bulkhead', struck) ?? Infinity) < rate * seconds &&
      `Your bulkhead also rejects healthy calls: a normal day has ${about(rate * seconds)} in flight.`,
  ];
  return problems.flatMap((sentence) => (sentence ? { isMet: false, sentence } : []));
}

/** Single writes can only be followed in an exact run, so this one has a trickle of them. */
function trackWrites(arrangement: Arrangement): readonly Measurement[] {
  const tracked = new Set(arrangement.routes.filter(({ traffic }) => traffic.goals.kept).map(usersId));
  if (tracked.size === 0) return [];
  if (arrangement.replication === 'none') return [{ isMet: false, sentence: 'It had no replica to take over.' }];
  const rig = new Rig(arrangement, true);
  const boxes = rig.design.boxes.map((box) => ({
    ...box,
    settings: { ...box.settings, rate: tracked.has(box.id) ? TRACKED_RATE : 0 },
  }));
  const trial = new Trial({ ...rig.design, boxes }, 1, scheduleOf(arrangement, rig));
  const isMet = trial.runUntil(arrangement.challenge.seconds).breaches.size === 0;
  return [{ isMet, sentence: isMet ? 'No confirmed write was lost in this run.' : 'A confirmed write was lost.' }];
}

/** The last box on the way that was saturated for a while: those before it were only waiting. */
function tellBottleneck(arrangement: Arrangement, rig: Rig, trial: Trial): readonly string[] {
  const sentences = arrangement.boxes.flatMap((box) => {
    const part = trial.plan.parts[rig.nodeOf(box.id)]!;
    const seconds = trial.seconds(part, [0, trial.now]);
    if (seconds.filter(({ busy }) => busy >= SATURATED).length < seconds.length / 4) return [];
    if (part.settings.blocking) return `${box.name} ran out of threads.`;
    return rig.isLimitedByKey(box) ? `The hot key in ${box.name} was at its limit.` : `${box.name} was at its limit.`;
  });
  return sentences.slice(-1);
}
