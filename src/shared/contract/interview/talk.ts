/** An interview with a language model, as its panel shows it. */
import * as v from 'valibot';
import { ReaderState, Said } from '../course/questions.ts';

const text = v.string();

/** What an interview has sent to language models. `tokens` counts the input. */
export const ModelUsage = v.object({ requests: v.number(), tokens: v.number() });
export type ModelUsage = v.InferOutput<typeof ModelUsage>;

/** After this many requests, a mock asks whether to go on. Fifteen messages and six runs take about that many. */
export const DEFAULT_REQUESTS = 30;

export const ConversationState = v.object({
  said: v.array(Said),
  /** The interviewer's words that are still arriving. */
  partial: text,
  /** What has to happen before it's the candidate's turn. */
  awaited: v.nullable(v.picklist(['reply', 'run', 'feedback'])),
  /** Whether that is under way. */
  isBusy: v.boolean(),
  /** Whether it waits for the candidate to allow more requests. */
  isAtLimit: v.boolean(),
  /** Why the interviewer says nothing more; null if nothing went wrong. */
  problem: v.nullable(text),
  /** The number of the run that plays on the board. */
  shown: v.nullable(v.number()),
  /** When the time is up, in milliseconds since 1970. */
  endsAt: v.number(),
  usage: ModelUsage,
  /** The interviewer's feedback in Markdown, and the titles of the topics that it has chosen for Practice. */
  feedback: v.exactOptional(v.object({ text, practice: v.array(text) })),
  models: ReaderState.entries.models,
  /** The id of the model that leads the interview. */
  model: text,
});
export type ConversationState = v.InferOutput<typeof ConversationState>;
