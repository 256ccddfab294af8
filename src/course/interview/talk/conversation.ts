/** What is said in an interview that a language model leads, and what that model still has to do. */
import * as v from 'valibot';
import { Level, Said } from '../../../shared/contract/questions.ts';
import { Usage } from '../../../shared/contract/talk.ts';
import { quoted } from '../material.ts';
import { Proposal } from './translation.ts';

export const Awaited = v.variant('kind', [
  /** The interviewer's next words. */
  v.object({ kind: v.literal('reply') }),
  /** The input of the open challenge. `refused` is a first reply that couldn't be used. */
  v.object({
    kind: v.literal('translation'),
    refused: v.optional(v.object({ reply: v.string(), problems: v.array(v.string()) })),
  }),
  /** The mark for an answer in a deep dive, or to a single question. */
  v.object({ kind: v.literal('mark') }),
  /** The numbers for the feedback on the estimates. */
  v.object({ kind: v.literal('estimates') }),
]);
export type Awaited = v.InferOutput<typeof Awaited>;

export const Conversation = v.object({
  model: v.string(),
  level: Level,
  said: v.array(Said),
  /** The id of the stage, change or challenge that is being discussed, and where it begins in `said`. */
  subject: v.optional(v.object({ id: v.string(), start: v.number() }), { id: '', start: 0 }),
  /** The ids of what the candidate has covered before it was asked, which are those of stages and deep dives. */
  covered: v.optional(v.array(v.string()), []),
  /** Whether the interviewer has proposed to end the subject. */
  isDone: v.optional(v.boolean()),
  awaited: v.optional(Awaited),
  proposal: v.optional(Proposal),
  usage: v.optional(Usage, { requests: 0, tokens: 0 }),
  /** How many requests the budget has held back. */
  heldBack: v.optional(v.number(), 0),
  /** Whether the candidate has gone on in writing. */
  isLeft: v.optional(v.boolean()),
});
export type Conversation = v.InferOutput<typeof Conversation>;

export const idOfDive = (dive: string): string => `dive/${dive}`;

export function withLine(conversation: Conversation, from: Said['from'], text: string, sketch = ''): Conversation {
  return { ...conversation, said: [...conversation.said, { from, text, sketch }] };
}

/** What was said about the current subject. */
export function latestIn({ said, subject }: Conversation): Said[] {
  return said.slice(subject.start);
}

/** The candidate's turns. */
export function turnsOf(said: readonly Said[]): string[] {
  return said.flatMap(({ from, text }) => (from === 'candidate' && text !== '' ? text : []));
}

/** Everything that the candidate has said, as their answer. */
export function answerOf(said: readonly Said[]): string {
  return turnsOf(said).join('\n\n').trim();
}

/** The candidate's latest drawing; empty if there is none. */
export function designOf(said: readonly Said[]): string {
  return said.findLast(({ sketch }) => sketch !== '')?.sketch ?? '';
}

/**
 * The conversation as one text. The candidate's words are marked as in a written answer, and the interviewer's as
 * somebody else's. Headings, drawings and runs are left out, because a reader gets the last drawing and the results anyway.
 */
export function transcriptOf(said: readonly Said[]): string {
  return said
    .filter(({ from, text }) => (from === 'candidate' || from === 'interviewer') && text !== '')
    .map(({ from, text }) => (from === 'candidate' ? quoted(text) : quoted(`Interviewer: ${text}`, '|')))
    .join('\n\n');
}
