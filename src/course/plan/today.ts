/** Today's list is chosen once and stored, so that it stays the same while the learner works. Its ticks aren't stored. */
import * as v from 'valibot';
import type { Pack } from '../pack/model.ts';
import { daysUntil, startOfDay } from '../practice/days.ts';
import { readPreparation } from '../progress/preparation.ts';
import { interviewDate, itemsOf, type Progress } from '../progress/progress.ts';
import { Baseline, compareWithBaseline, extendBaseline, type Scope } from './baseline.ts';
import type { Learner, Plan } from './model.ts';
import { buildPlan } from './plan.ts';
import { findTasks, isDone, wasDoneBeforeToday } from './task.ts';

const TodaysList = v.object({
  /** The goal and the packs for which the tasks were chosen. */
  basis: v.string(),
  day: v.number(),
  ids: v.array(v.string()),
  /** The baseline outlasts the day, until the basis changes. */
  baseline: Baseline,
});
type TodaysList = v.InferOutput<typeof TodaysList>;

/**
 * Builds the plan around the stored list, or chooses a new list if that one is missing or outdated.
 * @returns the plan with its scope, and the list to store if it is new
 */
export function planAroundToday(
  learner: Learner,
  packs: readonly Pack[],
  now: number,
  stored: unknown,
): { readonly plan: Plan; readonly scope: Scope; readonly list?: TodaysList } {
  const [basis, day] = [describeBasis(learner.progress, packs), startOfDay(now)];
  const earlier = v.is(TodaysList, stored) && stored.basis === basis ? stored : undefined;
  if (earlier?.day === day) {
    const plan = buildPlan(learner, packs, now, earlier.ids);
    // A listed task was only done on an earlier day if progress has arrived since, by an import or by Settings Sync.
    if (!plan.days[0]!.some((task) => wasDoneBeforeToday(task, now)))
      return { plan, scope: compareWithBaseline(plan, earlier.baseline) };
  }
  const plan = buildPlan(learner, packs, now);
  const ids = plan.days[0]!.flatMap((task) => (plan.doneAhead.includes(task) ? [] : task.id));
  const isYesterdayDone =
    earlier !== undefined &&
    daysUntil(day, earlier.day) === 1 &&
    findTasks(earlier.ids, [...plan.path, ...plan.leftOut]).every(isDone);
  const baseline = extendBaseline(earlier?.baseline, plan, isYesterdayDone);
  return { plan, scope: compareWithBaseline(plan, baseline), list: { basis, day, ids, baseline } };
}

function describeBasis(progress: Progress, packs: readonly Pack[]): string {
  const { goal, minutesPerDay } = readPreparation(progress);
  const contents = packs.map(({ packId, version, modules }) => [
    packId,
    version,
    modules.flatMap(({ topics }) => topics.map((topic) => [topic.topicId, itemsOf(topic).length])),
  ]);
  return JSON.stringify([interviewDate(progress), goal, minutesPerDay, contents]);
}
