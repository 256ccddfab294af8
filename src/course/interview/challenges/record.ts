/** How a challenge ended. It is complete in itself, so a stored review stays as it was when the pack changes. */
import * as v from 'valibot';
import { Approach, STANDINGS } from '../../../shared/contract/challenge.ts';
import { DiveOutcome } from '../../../shared/contract/dives.ts';
import { FlowReport } from '../../../shared/contract/flow-report.ts';

export const ChallengeRecord = v.object({
  id: v.string(),
  kind: v.picklist(['load', 'incident', 'race', 'dive']),
  title: v.string(),
  subject: v.string(),
  defining: v.boolean(),
  /** Which set of numbers it had; 0 for the prompt's own. */
  variant: v.number(),
  standing: v.picklist(STANDINGS),
  /** What shows the standing: the last result, or why there was none. */
  fact: v.string(),
  /** The first thing that went wrong. */
  mistake: v.optional(v.string()),
  /** Whether the candidate predicted the result of the first run. */
  wasForeseen: v.optional(v.boolean()),
  /** The last run of a load or an incident. With the challenge and the variant, it is the input that repeats it. */
  run: v.optional(v.object({ text: v.string(), approach: Approach })),
  /** The last search of a race. */
  flow: v.optional(v.object({ text: v.string(), report: FlowReport })),
  /** The first flow that was unsafe, and whether it takes more than a race to break it. */
  unsafe: v.optional(v.object({ design: v.string(), needsFault: v.boolean() })),
  dive: v.optional(DiveOutcome),
});
export type ChallengeRecord = v.InferOutput<typeof ChallengeRecord>;
