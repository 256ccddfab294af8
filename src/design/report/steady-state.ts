/** What a short run can't show: waits near saturation, which build up slowly, and a backlog that never stops growing. */
import type { Part } from '../run/part.ts';
import { findReachable } from '../run/plan.ts';
import { capacityAt } from './capacity/capacity.ts';
import {
  backlogGrowth,
  busyShare,
  judgeLoad,
  judgeServiceLevels,
  ownLoad,
  type GoalLevel,
  type LoadTest,
} from './load.ts';

/** The utilization from which a queue takes longer to reach its usual length than a short run lasts. */
const NEAR_SATURATION = 0.85;
/** A run is cut into batches, and its estimate is stable once they agree. */
const BATCHES = 4;
/** Two measurements agree if they differ by less than one of these shares. */
const TOLERANCE = { ofValue: 0.2, ofGoal: 0.02 };
/** A run that has cost this much isn't doubled again. */
const MAX_WORK = 1_000_000;

/** The test as it turns out in the long run. Near saturation, it runs on until its estimates are stable. */
export function settle(short: LoadTest): LoadTest {
  const { plan, design } = short.trial;
  const boxes = capacityAt(plan, short.load / ownLoad(design));
  const overloaded = new Set(boxes.filter(({ utilization }) => utilization >= 1).map(({ id }) => id));
  if (overloaded.size > 0) {
    const test = failEndlessBacklogs(short, overloaded);
    if (!test.isMet || plan.parts.some((part) => backlogGrowth(test, part) > 0)) return test;
  }
  if (boxes.every(({ utilization }) => utilization < NEAR_SATURATION)) return short;
  let test = withRanges(short);
  while (test.levels.some(({ range }) => range) && test.trial.work < MAX_WORK)
    test = withRanges(judgeLoad(test.load, test.trial, [test.span[0], 2 * test.span[1]]));
  return test;
}

/** Whether another run could as well end on the other side of the goal. Long waits are rare, so runs err on the low side. */
export function isTooClose({ goal, range }: GoalLevel): boolean {
  if (!range) return false;
  const [low, high] = range;
  return low < goal.below && goal.below <= high + (high - low);
}

function withRanges(test: LoadTest): LoadTest {
  const [since, until] = test.span;
  const count = Math.min(BATCHES, until - since);
  const startOf = (batch: number): number => since + Math.floor((batch * (until - since)) / count);
  const batches = Array.from({ length: count }, (_, batch) =>
    judgeServiceLevels(test.trial, [startOf(batch), startOf(batch + 1)]),
  );
  const levels = test.levels.map((level, index): GoalLevel => {
    const values = batches.map((batch) => batch[index]!.value);
    const [low, high] = [Math.min(...values), Math.max(...values)];
    const unstable: GoalLevel = { ...level, range: [low, high] };
    const tolerance = Math.max(TOLERANCE.ofValue * level.value, TOLERANCE.ofGoal * level.goal.below);
    return high - low > tolerance || isTooClose(unstable) ? unstable : level;
  });
  return { ...test, levels };
}

/** A backlog misses any deadline if the calculation says that it's overloaded, and the run agrees. */
function failEndlessBacklogs(test: LoadTest, overloaded: ReadonlySet<string>): LoadTest {
  const { plan } = test.trial;
  const fallsBehind = (queue: Part, kind: number): boolean => {
    const isGrowing = backlogGrowth(test, queue) > 0;
    const consumers = [...findReachable(plan, kind, queue.node)].map((node) => plan.parts[node]!);
    return consumers.some(
      (part) => overloaded.has(part.box.id) && (isGrowing || busyShare(test, part) >= NEAR_SATURATION),
    );
  };
  const queues = plan.parts.filter(({ behavior, settings }) => behavior === 'queue' && settings.durable);
  const stuck = plan.requests.filter((_, kind) =>
    queues.some((queue) => queue.routes[kind]!.length > 0 && fallsBehind(queue, kind)),
  );
  const levels = test.levels.map((level): GoalLevel => {
    const { kind, request } = level.goal;
    const isEndless = kind === 'done' && stuck.some(({ name }) => name === (request ?? name));
    return isEndless && level.isMet ? { ...level, value: Infinity, isMet: false } : level;
  });
  return { ...test, levels, isMet: levels.every(({ isMet }) => isMet) };
}
