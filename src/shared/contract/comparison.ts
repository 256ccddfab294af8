/** The candidate's answers beside those of a strong candidate. Code compares nothing: the candidate marks each row. */
import * as v from 'valibot';

const text = v.string();

export const MARKS = ['does', 'differs', 'missed'] as const;
export const Mark = v.picklist(MARKS);
export type Mark = v.InferOutput<typeof Mark>;

export const ComparedRow = v.object({
  id: text,
  /** What a strong answer does. */
  strong: text,
  mark: v.optional(Mark),
  /** What a language model has found in the candidate's answer. */
  proposal: v.optional(text),
});
export type ComparedRow = v.InferOutput<typeof ComparedRow>;

/** One of the candidate's answers, with the rows that it's compared with. */
export const Comparison = v.object({
  title: text,
  /** The candidate's box, or their whole note. Empty if they typed nothing. */
  own: text,
  /** A `doubt` is an unusual box or none, and a `flaw` is what the walk-through found. */
  look: v.picklist(['prose', 'code', 'doubt', 'flaw']),
  rows: v.array(ComparedRow),
});
export type Comparison = v.InferOutput<typeof Comparison>;
