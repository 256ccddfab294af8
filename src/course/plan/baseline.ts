/**
 * Compares a plan with those of earlier days. The later days are planned anew after every change, so their least
 * important tasks come and go, and totals that counted them would drift.
 */
import type { Plan } from './model.ts';
import { deduplicate, isDone, topicOf, type Task } from './task.ts';
import type { Baseline } from './todays-list.ts';

/**
 * A plan's scope is the work against which Home measures progress, as in "4 of 12 lessons". Suppose that a learner
 * loses three days, and two lessons no longer fit. Those are then `dropped`, but still `counted`, so the total stays
 * 12.
 */
export interface PlanScope {
  /**
   * The tasks that the totals count: the settled ones, and the rest of any topic that joined the plan later and that
   * the learner has begun. So a total only grows through the learner's own work.
   */
  readonly counted: readonly Task[];
  /** The tasks that count however the plan changes: those of its first morning, and the finished ones. */
  readonly settled: readonly Task[];
  /** The unfinished tasks that an earlier plan had and this one doesn't, the most useful first. */
  readonly dropped: readonly Task[];
}

/** Adds this morning's plan to the baseline. */
export function extendBaseline(baseline: Baseline | undefined, { path }: Plan): Baseline {
  const ids = path.map(({ id }) => id);
  return { first: baseline?.first ?? ids, all: [...new Set([...(baseline?.all ?? []), ...ids])] };
}

/** @param others tasks that an earlier plan may have had as remedial work, and that this one doesn't even rank */
export function compareWithBaseline(
  { path, leftOut, position }: Plan,
  baseline: Baseline,
  others: readonly Task[],
): PlanScope {
  // A plan without a date never runs out of time, and grows only by the learner's choice.
  if (position.unit === 'week') return { counted: path, settled: path, dropped: [] };
  const [first, all] = [new Set(baseline.first), new Set(baseline.all)];
  const known = deduplicate([...path, ...[...leftOut, ...others].filter(({ id }) => all.has(id))]);
  const findTopics = (tasks: readonly Task[]) =>
    new Set(tasks.flatMap((task) => (task.kind === 'say' ? [] : (topicOf(task) ?? []))));
  const [original, begun] = [findTopics(known.filter(({ id }) => first.has(id))), findTopics(known.filter(isDone))];
  // A topic that joined the plan later counts once the learner has begun it.
  const hasJoined = (task: Task): boolean =>
    path.includes(task) && [...findTopics([task])].some((topic) => begun.has(topic) && !original.has(topic));
  const isSettled = (task: Task): boolean => first.has(task.id) || isDone(task);
  return {
    counted: known.filter((task) => isSettled(task) || hasJoined(task)),
    settled: known.filter(isSettled),
    dropped: known.slice(path.length).filter((task) => !isDone(task)),
  };
}
