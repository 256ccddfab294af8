/** What a test of a design comes to: its goals with their measured values, and the worst harm with its cause. */
import * as v from 'valibot';

const text = v.string();

/** A row of the table of goals, such as "Checkouts that succeed" and "over 99%". */
export interface Goal {
  readonly id: string;
  readonly name: string;
  readonly wanted: string;
}

/** What a run has measured of a goal. `isMet` is null if the run doesn't decide it. */
export const Measured = v.object({ id: text, value: text, isMet: v.nullable(v.boolean()) });
export type Measured = v.InferOutput<typeof Measured>;

/** A goal with its values in the latest run and in the one before. */
export const GoalRow = v.object({
  name: text,
  wanted: text,
  before: v.optional(text),
  now: v.optional(text),
  isMet: v.nullable(v.boolean()),
});
export type GoalRow = v.InferOutput<typeof GoalRow>;

/** The id of the box at fault. With a `caller`, the fault lies in that box's calls to it. */
export const Place = v.object({ box: text, caller: v.optional(text) });
export type Place = v.InferOutput<typeof Place>;

export const Failure = v.object({
  kind: v.picklist(['wrong data', 'outage', 'size']),
  /** What users suffer, in the author's words where the pack has them. */
  harm: text,
  /** One sentence from the run. Empty if the harm says it all. */
  cause: text,
  place: v.optional(Place),
});
export type Failure = v.InferOutput<typeof Failure>;

/** How serious a takeaway is: a flaw that hurts users, any other gap, or a flaw that the candidate has fixed. */
export const Tone = v.picklist(['failed', 'risk', 'fixed']);
