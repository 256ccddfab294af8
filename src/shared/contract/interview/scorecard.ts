/** The areas of a rubric, what a review points to, and its grades. */
import * as v from 'valibot';

export const REVIEW_AREAS = [
  'requirements',
  'estimation',
  'api-and-data',
  'architecture',
  'scaling',
  'failures',
  'trade-offs',
] as const;
export const ReviewArea = v.picklist(REVIEW_AREAS);
export type ReviewArea = v.InferOutput<typeof ReviewArea>;

export const Observation = v.object({
  text: v.string(),
  /** `unchecked` rests on unread text or on an assumption, and counts neither way. */
  outcome: v.picklist(['met', 'partly', 'missed', 'unchecked']),
});
export type Observation = v.InferOutput<typeof Observation>;

/** Where to work on a mistake: in a lesson, a question of the course or a design drill. */
export const Exercise = v.variant('kind', [
  v.object({ kind: v.literal('lesson'), topicId: v.string() }),
  v.object({ kind: v.literal('quiz'), topicId: v.string() }),
  v.object({ kind: v.literal('question'), topicId: v.string(), questionId: v.string() }),
  v.object({ kind: v.literal('design-drill'), topicId: v.string(), questionId: v.string(), drillId: v.string() }),
]);
export type Exercise = v.InferOutput<typeof Exercise>;

/** The grades, from worst to best. */
export const GRADES = ['strong-no-hire', 'no-hire', 'borderline', 'hire'] as const;
/** A design that nobody walked through is undecided. */
export const Grade = v.picklist([...GRADES, 'undecided']);
export type Grade = v.InferOutput<typeof Grade>;
