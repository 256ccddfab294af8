/** Runs a load or an incident on a candidate's drawing, and says what was measured. */
import { NO_BOX, SOMETHING_ELSE, type ChallengeResult } from '../../../shared/contract/challenge.ts';
import { listed } from '../../../shared/util/text.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { SATURATED, Trial } from '../../report/trial.ts';
import { percent } from '../../report/words.ts';
import { Binding } from './binding.ts';
import type { ChallengeInput } from './challenge.ts';
import { measure, measureGrowth, type Measurement } from './goals.ts';
import { MECHANISMS } from '../mechanisms.ts';
import { playbackOf, tellIncident } from './playback.ts';
import { Testbed, usersId } from './testbed.ts';
import { obstacleIn } from './setup.ts';
import { scheduleOf, spanOf } from './timeline.ts';

/** Simulated requests in a run. Each stands for as many real ones as that takes. */
const REQUESTS = 12_000;
/** Requests a second in the run that follows each write. */
const TRACKED_RATE = 20;

export function playChallenge(input: ChallengeInput): ChallengeResult {
  const binding = new Binding(input);
  const answered = (value: string) => binding.questions.find(({ answer }) => answer?.value === value);
  if (answered(SOMETHING_ELSE)) return withoutRun('unchecked', 'We can’t run this approach.');
  const gap = answered(NO_BOX);
  if (gap) return withoutRun('broke', `You had no box for this: “${gap.text}”`);
  const obstacle = obstacleIn(binding, input.approach);
  if (obstacle !== undefined) return withoutRun('unchecked', obstacle);
  return binding.mismatch === undefined ? run(binding) : withoutRun('broke', binding.mismatch);
}

function withoutRun(outcome: ChallengeResult['outcome'], fact: string): ChallengeResult {
  return { outcome, fact, notes: [], costs: [] };
}

function run(binding: Binding): ChallengeResult {
  const { challenge, numbers, notes, uses, replication } = binding;
  const counts = challenge.traffic.map(
    ({ rate, seconds }) => numbers.of(rate) * numbers.of(seconds ?? challenge.seconds),
  );
  const scale = Math.max(1, counts.reduce((sum, count) => sum + count, 0) / REQUESTS);
  const testbed = new Testbed(binding);
  const trial = new Trial(testbed.design, scale, scheduleOf(binding, testbed)).runUntil(challenge.seconds);
  const measurements = [
    ...checkGuards(binding),
    ...challenge.traffic.flatMap((traffic) => measure(traffic, numbers, trial, spanOf(traffic, binding))),
    ...trackWrites(binding),
  ];
  const isEndless = !challenge.incident && challenge.traffic.every(({ seconds }) => seconds === undefined);
  if (isEndless && measurements.every(({ isMet }) => isMet))
    measurements.push(...challenge.traffic.flatMap((traffic) => measureGrowth(traffic, numbers, trial)));
  const missed = measurements.filter(({ isMet }) => !isMet);
  const held = missed.length === 0;
  const fact = [
    tellIncident(binding),
    ...(held && replication ? ['We measured once its replicas had taken over.'] : []),
    ...(held ? [] : tellBottleneck(binding, testbed, trial)),
    ...(held ? measurements : missed).map(({ sentence }) => sentence),
    ...(held ? [tellBasis(binding)] : []),
  ]
    .join(' ')
    .trim();
  const cached = testbed.design.requests.flatMap(({ name, way }) => {
    const missRate = Math.min(...way.map(({ share = 1 }) => share));
    return missRate < 1 ? `We assumed a cache hit rate of ${percent(1 - missRate)} for “${name}”.` : [];
  });
  return {
    outcome: held ? 'held' : 'broke',
    fact,
    notes: [...notes, ...cached],
    costs: [...new Set(uses.map(({ mechanism }) => MECHANISMS[mechanism].cost))],
    playback: playbackOf(binding, testbed, trial, fact),
  };
}

/** A run that holds says nothing beyond what it ran. */
function tellBasis({ targets }: Binding): string {
  const boxes = listed([...new Set(targets.values())].map(({ name }) => name));
  return `We ran only the paths to ${boxes}, with the stated limits.`;
}

/** A guard of the box that the incident strikes has to let a normal day's calls through. */
function checkGuards(binding: Binding): readonly Measurement[] {
  const { struck, routes, numbers, uses } = binding;
  const seconds = struck && binding.capacityOf(struck).seconds;
  if (!struck || seconds === undefined) return [];
  const callers = routes.filter(({ stops }) => stops.some(({ box }) => box === struck));
  const rate = callers.reduce(
    (sum, { traffic }) => sum + numbers.of(traffic.rate) * (1 - numbers.of(traffic.hitRate ?? 0)),
    0,
  );
  const healthy = { time: seconds * SECOND, inFlight: rate * seconds };
  return uses.flatMap(({ mechanism, box, value }) => {
    const sentence = box === struck && MECHANISMS[mechanism].objectionTo?.(value, healthy);
    return sentence ? { isMet: false, sentence } : [];
  });
}

/** Single writes can only be followed in an exact run, so this one has a trickle of them. */
function trackWrites(binding: Binding): readonly Measurement[] {
  const tracked = new Set(binding.routes.filter(({ traffic }) => traffic.goals.kept).map(usersId));
  if (tracked.size === 0) return [];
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

/** The last box on the way that was saturated for a while: those before it were only waiting. */
function tellBottleneck(binding: Binding, testbed: Testbed, trial: Trial): readonly string[] {
  const sentences = binding.boxes.flatMap((box) => {
    const part = trial.plan.parts[testbed.nodeOf(box.id)]!;
    const seconds = trial.seconds(part, [0, trial.now]);
    if (seconds.filter(({ busy }) => busy >= SATURATED).length < seconds.length / 4) return [];
    if (part.settings.blocking) return `${box.name} ran out of threads.`;
    return testbed.isLimitedByKey(box)
      ? `The hot key in ${box.name} was at its limit.`
      : `${box.name} was at its limit.`;
  });
  return sentences.slice(-1);
}
