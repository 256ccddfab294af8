/** The stored state of an interview that a language model leads: what was said, what ran, and what comes next. */
import * as v from 'valibot';
import { TrialResult } from '../../../shared/contract/interview/challenge-step.ts';
import { Approach } from '../../../shared/contract/design/challenge.ts';
import { Seniority, Quoted, Said } from '../../../shared/contract/course/questions.ts';
import { ModelUsage } from '../../../shared/contract/interview/talk.ts';
import { Situation } from './situation.ts';

const ConversationLine = v.object({
  /** A `note` tells only the interviewer why an action has failed. */
  from: v.picklist([...Said.entries.from.options, 'note']),
  text: v.string(),
  /** The candidate's drawing at that moment. Only the lines of stored formats before 6 have one. */
  sketch: v.optional(v.string(), ''),
  /** The JSON at the end of the interviewer's reply. */
  action: v.optional(v.string()),
  /** The number of the run whose result stands here. */
  run: v.optional(v.number()),
});
export type ConversationLine = v.InferOutput<typeof ConversationLine>;

/** The candidate's part of a run, as the translator has written it down. */
export const TranslatedRun = v.object({
  /** The board with what the candidate has only described, and with their statements. */
  text: v.string(),
  approach: Approach,
  entries: v.array(Quoted),
  /** What we added or left out without their words. */
  assumed: v.array(v.string()),
});
export type TranslatedRun = v.InferOutput<typeof TranslatedRun>;

export const RunResult = v.object({
  ...TrialResult.entries,
  /** The one line that the candidate sees. */
  line: v.string(),
  /** The situation and its limits, a sentence each. */
  conditions: v.array(v.string()),
  /** All that the interviewer hears, a sentence each. */
  findings: v.array(v.string()),
});
export type RunResult = v.InferOutput<typeof RunResult>;

const attempt = {
  situation: Situation,
  /** Which set of its numbers one of the scenario's tests has. */
  variant: v.number(),
  /** The number of the run that misread the candidate, and that this one replaces. */
  replaces: v.optional(v.number()),
};

/** A run has its own heading, so that a stored review stays as it was when the pack changes. */
const ConversationRun = v.object({
  ...v.omit(v.object(attempt), ['replaces']).entries,
  /** Runs are numbered from 1. */
  number: v.number(),
  kind: v.picklist(['load', 'incident', 'race']),
  title: v.string(),
  subject: v.string(),
  /** What it covered, if that was only a part of one of the scenario's races. */
  part: v.optional(v.string()),
  reading: TranslatedRun,
  result: RunResult,
});
export type ConversationRun = v.InferOutput<typeof ConversationRun>;

export const Awaited = v.variant('kind', [
  /** The interviewer's next words. */
  v.object({ kind: v.literal('reply') }),
  /** The translator's reply. `refused` is a first one that couldn't be used. */
  v.object({
    kind: v.literal('translation'),
    ...attempt,
    refused: v.optional(v.object({ reply: v.string(), problems: v.array(v.string()) })),
  }),
  /** The checker's result, which needs a thread and no language model. */
  v.object({ kind: v.literal('result'), ...attempt, reading: TranslatedRun }),
  v.object({ kind: v.literal('feedback') }),
]);
export type Awaited = v.InferOutput<typeof Awaited>;

/** How many topics the feedback may name. */
export const MAX_TOPICS = 3;

/** The interviewer's opinion of the whole interview. */
const Feedback = v.object({
  text: v.string(),
  /** Whether it would hire the candidate for the position. */
  isHire: v.optional(v.boolean()),
  /** Whether the candidate presented a design, and answered questions about it. */
  isDefended: v.optional(v.boolean()),
  /** The ids of the topics to practice. */
  topics: v.array(v.string()),
});

export const Conversation = v.object({
  model: v.string(),
  level: Seniority,
  said: v.array(ConversationLine),
  /** The drawing as of the candidate's last message. */
  board: v.optional(v.string(), ''),
  runs: v.optional(v.array(ConversationRun), []),
  /** The translator's latest usable reply, from which it goes on. */
  translation: v.optional(v.string()),
  /** The number of the run that plays on the board. */
  shown: v.optional(v.number()),
  awaited: v.optional(Awaited),
  feedback: v.optional(Feedback),
  usage: v.optional(ModelUsage, { requests: 0, tokens: 0 }),
  /** Whether the candidate has agreed to go on beyond the setting Requests Per Mock. */
  isExtended: v.optional(v.boolean()),
  /** Whether the interview went on as a written mock, whose review it then gets. */
  isLeft: v.optional(v.boolean()),
});
export type Conversation = v.InferOutput<typeof Conversation>;

export function withLine(conversation: Conversation, line: Omit<ConversationLine, 'sketch'>): Conversation {
  return { ...conversation, said: [...conversation.said, { ...line, sketch: '' }] };
}

export function titleOfRun({ title, part }: ConversationRun): string {
  return part === undefined ? title : `${title} (${part})`;
}

/** The candidate's turns. */
export function turnsOf(said: readonly ConversationLine[]): string[] {
  return said.flatMap(({ from, text }) => (from === 'candidate' && text !== '' ? text : []));
}

/** Everything that the candidate has said, as their answer. */
export function answerOf(said: readonly ConversationLine[]): string {
  return turnsOf(said).join('\n\n').trim();
}

/**
 * Whether the candidate has presented a design and defended it. An answer after a run shows that, and otherwise only
 * the interviewer can tell.
 */
export function isDefended({ said, feedback }: Conversation): boolean {
  const first = said.findIndex(({ from }) => from === 'run');
  return feedback?.isDefended === true || (first !== -1 && turnsOf(said.slice(first)).length > 0);
}
