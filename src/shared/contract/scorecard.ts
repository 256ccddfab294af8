/** The areas of a rubric, what a review points to, and the scorecard that earlier versions stored. */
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

/** Where to work on a mistake: in a lesson, a question of the course or a design drill. Only stored reviews name a stage. */
export const Exercise = v.variant('kind', [
  v.object({ kind: v.literal('lesson'), topicId: v.string() }),
  v.object({ kind: v.literal('quiz'), topicId: v.string() }),
  v.object({ kind: v.literal('question'), topicId: v.string(), questionId: v.string() }),
  v.object({ kind: v.literal('design-drill'), topicId: v.string(), questionId: v.string(), drillId: v.string() }),
  v.object({ kind: v.literal('stage'), area: ReviewArea }),
]);
export type Exercise = v.InferOutput<typeof Exercise>;

/** Who said so: our code, a language model, or the candidate. */
const source = v.picklist(['checked', 'model', 'self']);

const RatedArea = v.object({
  area: ReviewArea,
  /** The area's rating, or null without evidence. */
  rating: v.nullable(v.picklist(['strong', 'mixed', 'weak'])),
  evidence: v.array(v.object({ ...Observation.entries, source })),
  /** Names the weightiest mistake. Empty if there was none. */
  practice: v.string(),
  exercise: v.optional(Exercise),
});

export const Scorecard = v.object({
  /** Why the verdict is what it is, in one sentence. */
  reason: v.string(),
  areas: v.array(RatedArea),
  /** The problems and failures that the candidate saw coming. */
  foreseen: v.array(v.string()),
  /** The problems and failures that the candidate needed help with. */
  helped: v.array(v.string()),
  /** What rests on our assumptions, and so doesn't count. */
  remarks: v.array(v.string()),
});
export type Scorecard = v.InferOutput<typeof Scorecard>;

/** The grades, from worst to best. */
export const GRADES = ['strong-no-hire', 'no-hire', 'borderline', 'hire'] as const;
/** A design that nobody walked through is undecided. */
export const Grade = v.picklist([...GRADES, 'undecided']);
export type Grade = v.InferOutput<typeof Grade>;
