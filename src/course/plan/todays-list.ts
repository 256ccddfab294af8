/** Today's list as it is stored. It's apart from the planner, which is too large to load on activation. */
import * as v from 'valibot';

/** The baseline is the record of a plan's earlier versions, with which `baseline.ts` compares today's. */
const Baseline = v.object({
  /** The IDs of the tasks that the plan had on its first morning. */
  first: v.array(v.string()),
  /** The IDs of the tasks that it has had on any morning. */
  all: v.array(v.string()),
});
export type Baseline = v.InferOutput<typeof Baseline>;

export const TodaysList = v.object({
  /**
   * The basis describes the goal and the packs for which the tasks were chosen. If it changes, the list is outdated.
   */
  basis: v.string(),
  /** The time at which the list's day began. */
  day: v.number(),
  /** The IDs of the day's tasks, in order. */
  ids: v.array(v.string()),
  /** The baseline outlasts the day and updates of the packs, until the goal changes. */
  baseline: Baseline,
});
export type TodaysList = v.InferOutput<typeof TodaysList>;
