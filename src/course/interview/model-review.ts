/** A language model's review of a mock interview, as it is stored and as the panel shows it. */
import * as v from 'valibot';
import { Level, Reviewed, ReviewedPoint, type Decision } from '../../shared/contract/questions.ts';
import { Opinion } from './review.ts';

export const SavedReview = v.object({
  ...Reviewed.entries,
  /** By step, except for those that the learner has judged since. */
  points: v.record(v.string(), v.array(ReviewedPoint)),
  /** Those that it found in a conversation, by id. */
  estimates: v.optional(v.record(v.string(), v.string())),
  level: v.nullish(Level),
  opinion: v.optional(Opinion),
});
export type SavedReview = v.InferOutput<typeof SavedReview>;

/** The learner's own judgment of a step replaces the model's. Once all are replaced, its opinion is gone, too. */
export function withoutStep({ points, opinion, ...review }: SavedReview, step: string): SavedReview {
  const rest = Object.entries(points).filter(([id]) => id !== step);
  return { ...review, points: Object.fromEntries(rest), ...(rest.length > 0 && { opinion }) };
}

export function viewOfReview(review: SavedReview, step: string, decision: Decision | undefined): Reviewed {
  const { points, summary, practice, opinion } = review;
  // If a model was talked into hiring, its reasons are just as wrong.
  const isOverruled = opinion === 'hire' && decision?.grade.endsWith('no-hire') === true;
  return { points: points[step] ?? [], summary: isOverruled ? '' : summary, practice };
}
