/** The candidate's answers beside those of a strong candidate. Code compares nothing: the candidate marks a point. */
import * as v from 'valibot';

const text = v.string();

/** Only earlier versions gave the mark `differs`. */
export const PointMark = v.picklist(['does', 'differs', 'missed']);
export type PointMark = v.InferOutput<typeof PointMark>;

export const ComparedRow = v.object({
  id: text,
  /** What a strong answer does. */
  strong: text,
  /** What the candidate said about it in the walk-through. */
  own: v.optional(text),
  mark: v.optional(PointMark),
  /** Whether a language model found the point in the candidate's answer, with the words and its note. */
  finding: v.optional(v.object({ verdict: v.picklist(['met', 'partly', 'missed']), quote: text, note: text })),
});
export type ComparedRow = v.InferOutput<typeof ComparedRow>;

export const COMPARED_PARTS = ['design', 'api', 'data-model'] as const;
export type ComparedPart = (typeof COMPARED_PARTS)[number];

/** One of the candidate's notes, beside the same part of the solution and its points. */
export const Comparison = v.object({
  part: v.picklist(COMPARED_PARTS),
  /** The candidate's whole note. Empty if they typed nothing. */
  own: text,
  /** The solution's endpoints or tables as sanitized HTML. It is empty for the design, which has a drawing instead. */
  strong: text,
  rows: v.array(ComparedRow),
});
export type Comparison = v.InferOutput<typeof Comparison>;
