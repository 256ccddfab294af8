/** A design round in its usual stages. */
import * as v from 'valibot';
import { ComparedRow } from './comparison.ts';
import { Observation } from './scorecard.ts';

const text = v.string();

export const STAGES = ['requirements', 'estimates', 'api', 'data-model', 'design', 'deep-dives', 'wrap-up'] as const;
export const Stage = v.picklist(STAGES);
export type Stage = v.InferOutput<typeof Stage>;

export const STAGE_TITLES: Readonly<Record<Stage, string>> = {
  requirements: 'Requirements',
  estimates: 'Estimates',
  api: 'API',
  'data-model': 'Data model',
  design: 'High-level design',
  'deep-dives': 'Challenges',
  'wrap-up': 'Wrap-up',
};

export const LENGTHS = [35, 45, 60] as const;
export const Length = v.picklist(LENGTHS);

export const Format = v.object({ mode: v.picklist(['mock', 'guided']), minutes: Length });
export type Format = v.InferOutput<typeof Format>;

/** What the candidate hands in at the end of a stage. */
export const StageWork = v.object({
  stage: Stage,
  text,
  numbers: v.optional(v.array(text), []),
  design: v.optional(text, ''),
});
export type StageWork = v.InferOutput<typeof StageWork>;

/** Only a language model reads these stages. Without one, they are notes beside the board. */
export const NOTE_STAGES = ['api', 'data-model'] as const satisfies readonly Stage[];
export const Notes = v.record(v.picklist(NOTE_STAGES), text);
export type Notes = v.InferOutput<typeof Notes>;

export const Exchange = v.object({
  question: text,
  answer: text,
  /** The closest questions, of which the candidate can pick one in place of our reading. */
  offered: v.optional(v.array(text)),
});

export const ShownExchange = v.object({
  ...Exchange.entries,
  /** The questions of the fact sheet that it was understood as. */
  understood: v.array(text),
});
export type ShownExchange = v.InferOutput<typeof ShownExchange>;

/** Says what the clarifying question at an index meant: one of the fact sheet, or none of them. */
export const Correction = v.object({ place: v.number(), meant: v.nullable(text) });
export type Correction = v.InferOutput<typeof Correction>;

export const StageFeedback = v.object({
  observations: v.array(Observation),
  /** The points that the candidate can mark. */
  rows: v.array(ComparedRow),
  /** The other points of the rubric that belong to the stage. */
  points: v.array(text),
  /** The model answer as sanitized HTML; empty if the pack has none. */
  model: text,
  /** The solution's flowchart. */
  design: v.exactOptional(text),
});
export type StageFeedback = v.InferOutput<typeof StageFeedback>;

/** The planned and spent time of each stage, in milliseconds. `spent` is null until the stage has ended. */
export const Pace = v.array(v.object({ stage: Stage, planned: v.number(), spent: v.nullable(v.number()) }));
export type Pace = v.InferOutput<typeof Pace>;

export const StagesState = v.object({
  format: Format,
  /** The current stage, or null once all have ended. */
  stage: v.nullable(Stage),
  pace: Pace,
  /** When the stage began, in milliseconds since 1970, without the time in which the interview was closed. */
  since: v.number(),
  /** The interviewer's first words; empty if the pack has none. */
  opening: text,
  asked: v.array(ShownExchange),
  /** The questions of the fact sheet, to correct a reading with. */
  answerable: v.exactOptional(v.array(text)),
  /** What will be done with the drawing, while it can be changed. */
  outlook: v.array(text),
  /** What the candidate has written in the stages that have ended. */
  notes: v.array(v.object({ stage: Stage, text })),
  /** The feedback on the stage that is shown, which has ended then. */
  feedback: v.exactOptional(StageFeedback),
  /** The facts that the candidate didn't get, once they may see them. */
  unasked: v.array(v.object({ question: text, answer: text, isEssential: v.boolean() })),
});
export type StagesState = v.InferOutput<typeof StagesState>;
