/** How panels offer the learner's next step in the course. */
import * as v from 'valibot';

/** The title of the next step; null if everything is done. */
export const NextStep = v.nullable(v.string());

/** The field `next` for a page that has no next step until the plan's task on it is done. */
export const afterTask = { next: v.exactOptional(v.string()) };

/** The title of the step that follows a day's last task, which opens Home. */
export const DAY_IS_DONE = "You're done for today";

/** The label of a button that leads to the step with this title. */
export function nextLabel(title: string, lead = 'Next'): string {
  return title === DAY_IS_DONE ? title : `${lead}: ${title}`;
}

/** Opens the next step. */
export const continueMethod = { continue: { params: v.null(), result: v.null() } } as const;

const Destination = v.picklist(['next', 'level', 'lesson', 'exercise', 'question', 'map']);

/** Leads on from a solved puzzle, or from a simulator's last experiment. `next` is the plan's next task. */
export const OnwardLink = v.object({ to: Destination, label: v.string() });
export type OnwardLink = v.InferOutput<typeof OnwardLink>;

/** Follows such a link. */
export const goOnMethod = { goOn: { params: v.object({ to: Destination }), result: v.null() } } as const;
