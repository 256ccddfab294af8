/** A design question that a candidate brings along. */
import * as v from 'valibot';
import { Length } from './stages.ts';

export const MAX_CHOSEN_DIVES = 3;

const typed = v.string();

export const PosedQuestion = v.object({
  prompt: typed,
  /** `load`, `p99` and `design` are empty, unless 0.9.0 or an earlier release has stored the question. */
  load: typed,
  p99: typed,
  /** The ids of the deep dives to take. */
  dives: v.array(v.string()),
  minutes: Length,
  design: typed,
});
export type PosedQuestion = v.InferOutput<typeof PosedQuestion>;

export const BLANK_QUESTION: PosedQuestion = { prompt: '', load: '', p99: '', dives: [], minutes: 45, design: '' };

/** The state of the form in which the candidate poses the question. */
export const PosingState = v.object({
  ...PosedQuestion.entries,
  subjects: v.array(v.object({ id: v.string(), title: v.string() })),
});
export type PosingState = v.InferOutput<typeof PosingState>;
