/** An interview with a language model, as its panel shows it. */
import * as v from 'valibot';
import { ReaderState, Said } from './questions.ts';

const text = v.string();

/** What a language model has made of the candidate's words. Nothing is filled in until they confirm it. */
export const Heard = v.object({
  /**
   * The proposed lines, each with the words that it came from. Headings, and what the candidate has entered by hand,
   * have none. A fix to statements only has the lines that it changes, under their headings.
   */
  lines: v.array(v.object({ text, quote: text, change: v.optional(v.picklist(['added', 'removed'])) })),
  /** What the model wrote without words that the candidate has said. */
  leftOut: v.array(text),
  /** Whether the lines are statements. */
  isCode: v.boolean(),
  /** Why the statements don't compile. */
  problem: v.optional(text),
});
export type Heard = v.InferOutput<typeof Heard>;

/** What an interview has sent to language models. `tokens` counts the input. */
export const Usage = v.object({ requests: v.number(), tokens: v.number() });
export type Usage = v.InferOutput<typeof Usage>;

/** What a mock stays within, unless the candidate asks for more or changes the setting. */
export const DEFAULT_REQUESTS = 30;

export const ConversationState = v.object({
  said: v.array(Said),
  /** What the candidate has said about the current stage, change or challenge. */
  answer: text,
  /** What the model still has to do: reply, or fill in a form. */
  awaited: v.nullable(v.picklist(['reply', 'form'])),
  isAnswering: v.boolean(),
  /** Why the model wasn't asked, if the budget is the reason. */
  shortage: v.optional(text),
  /** Whether the interviewer has proposed to end the stage. */
  isDone: v.boolean(),
  /** Whether the estimates have been given early, so that their stage is left out. */
  hasEstimates: v.boolean(),
  /** Why the interviewer says nothing more; null if nothing went wrong. */
  problem: v.nullable(text),
  heard: v.exactOptional(Heard),
  models: ReaderState.entries.models,
  /** The id of the model that leads the interview. */
  model: text,
});
export type ConversationState = v.InferOutput<typeof ConversationState>;
