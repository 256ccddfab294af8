/** What a brief says about the steps of an argument that the coach examines. */
import * as v from 'valibot';
import type { StepStatus } from '../../practice/argument-attempt.ts';

/** A scene of the course that shows what breaks without a step. */
export const StepScene = v.object({
  packId: v.string(),
  topicId: v.string(),
  itemId: v.string(),
  title: v.string(),
  /** What the scene's run does instead of the step, in its author's words. */
  label: v.string(),
});
export type StepScene = v.InferOutput<typeof StepScene>;

/** A step at the time of the learner's message. */
export interface ExaminedStep {
  readonly status: StepStatus;
  /** Whether the page or the examiner has helped with it. */
  readonly hasHelp: boolean;
  /** Absent unless the brief has the account of its run. */
  readonly scene?: StepScene | undefined;
}

/** The examiner's opinion after one reply, within the rules on help. Steps count from 0. */
export const Marks = v.object({
  verdicts: v.array(v.picklist(['alone', 'helped', 'wrong', 'missing'])),
  /** The step to which the reply leads. */
  asking: v.optional(v.number()),
  /** The steps that aren't made, and can no longer be made alone. */
  hinted: v.array(v.number()),
});
export type Marks = v.InferOutput<typeof Marks>;
