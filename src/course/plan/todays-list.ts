/** Today's list as it is stored. It's apart from the planner, which is too large to load on activation. */
import * as v from 'valibot';

const Baseline = v.object({
  /** The IDs of the tasks that the plan had on its first morning. */
  first: v.array(v.string()),
  /** The IDs of the tasks that it has had on any morning. */
  all: v.array(v.string()),
});
export type Baseline = v.InferOutput<typeof Baseline>;

export const TodaysList = v.object({
  /** The goal and the packs for which the tasks were chosen. */
  basis: v.string(),
  day: v.number(),
  ids: v.array(v.string()),
  /** The baseline outlasts the day and updates of the packs, until the goal changes. */
  baseline: Baseline,
});
export type TodaysList = v.InferOutput<typeof TodaysList>;
