/** Today's list is chosen once and stored, so that it stays the same while the learner works. Its ticks aren't stored. */
import * as v from 'valibot';
import type { Pack } from '../pack/model.ts';
import { startOfDay } from '../practice/days.ts';
import { readPreparation } from '../progress/preparation.ts';
import { interviewDate, itemsOf, type Progress } from '../progress/progress.ts';
import type { Learner, Plan } from './model.ts';
import { buildPlan } from './plan.ts';
import { wasDoneBeforeToday } from './task.ts';

const TodaysList = v.object({
  /** The day, the goal and the packs for which the tasks were chosen. */
  basis: v.string(),
  ids: v.array(v.string()),
});
type TodaysList = v.InferOutput<typeof TodaysList>;

/**
 * Builds the plan around the stored list, or chooses a new list if that one is missing or outdated.
 * @returns the plan, and the list to store if it is new
 */
export function planAroundToday(
  learner: Learner,
  packs: readonly Pack[],
  now: number,
  stored: unknown,
): { readonly plan: Plan; readonly list?: TodaysList } {
  const basis = describeBasis(learner.progress, packs, now);
  if (v.is(TodaysList, stored) && stored.basis === basis) {
    const plan = buildPlan(learner, packs, now, stored.ids);
    // A listed task was only done on an earlier day if progress has arrived since, by an import or by Settings Sync.
    if (!plan.days[0]!.some((task) => wasDoneBeforeToday(task, now))) return { plan };
  }
  const plan = buildPlan(learner, packs, now);
  return {
    plan,
    list: { basis, ids: plan.days[0]!.flatMap((task) => (plan.doneAhead.includes(task) ? [] : task.id)) },
  };
}

function describeBasis(progress: Progress, packs: readonly Pack[], now: number): string {
  const { goal, minutesPerDay } = readPreparation(progress);
  const contents = packs.map(({ packId, version, modules }) => [
    packId,
    version,
    modules.flatMap(({ topics }) => topics.map((topic) => [topic.topicId, itemsOf(topic).length])),
  ]);
  return JSON.stringify([startOfDay(now), interviewDate(progress), goal, minutesPerDay, contents]);
}
