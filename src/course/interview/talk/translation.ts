/**
 * A language model fills in a checker's input from what the candidate said. It translates and never improves: it sees
 * no solution, and an entry counts only with words that were really said.
 */
import * as v from 'valibot';
import { ChallengeMove } from '../../../shared/contract/challenge-step.ts';
import { Heard } from '../../../shared/contract/talk.ts';
import { ABOUT_QUOTES } from '../material.ts';
import type { Words } from '../quotes.ts';
import { extractJsonObjects, type JsonObject } from '../replies.ts';

/** What the candidate is asked to confirm, and what that does. */
export const Proposal = v.object({
  ...Heard.entries,
  moves: v.array(ChallengeMove),
  /** The statements that replace the drawing's flow. */
  code: v.optional(v.string()),
});
export type Proposal = v.InferOutput<typeof Proposal>;

/** The input of one challenge. */
export interface Form {
  /** What there is to fill in. */
  readonly task: string;
  /** The fields of the reply, besides its question. */
  readonly example: string;
  read(reply: JsonObject, words: Words): Filled;
}

export interface Filled {
  /** What the candidate has to confirm, or undefined if the reply changes nothing. */
  readonly proposal: Proposal | undefined;
  /** What is wrong with the reply, for the model. */
  readonly problems: readonly string[];
}

export interface Translation extends Filled {
  /** The model's question about a gap in what was said; empty if there is none. */
  readonly question: string;
}

export const LooseText = v.fallback(v.pipe(v.union([v.string(), v.number()]), v.transform(String)), '');

/** The entries of a list in a reply that fit the schema. */
export function parseEntries<Entry>(schema: v.GenericSchema<unknown, Entry>, list: unknown): Entry[] {
  const results = [list].flat().map((entry) => v.safeParse(schema, entry));
  return results.flatMap((result) => (result.success ? [result.output] : []));
}

export function unquoted(entry: string): string {
  return `The quote for "${entry.trim()}" isn't in the candidate's lines. Copy three or more of their words, or leave the entry out.`;
}

/**
 * @param transcript what was said, with the candidate's words quoted
 * @param earlier what the candidate is correcting
 */
export function translationPrompt({ task, example }: Form, transcript: string, earlier?: Heard): string {
  const shown = earlier?.lines.map(({ text }) => text).join('\n');
  return `You write down what a candidate said in a system design interview, as the input of a checker that looks for their mistakes. You translate, and never improve.

- Write what they say that their system does, in their order, even if it is wrong. Add no safeguard that they didn't describe, and drop none that they did. A claim such as "that's atomic", "it's idempotent" or "so it scales" describes nothing.
- Where they correct themselves, their last word counts.
- Give each entry a "quote": the words that it comes from, at least three, copied letter by letter from one place in their lines. We search for them, and drop an entry without them.
- If you would have to guess how something works, leave it out, and put one short question about it into "question". Never ask about a weakness or hint at one. If their last turn answers the interviewer and changes nothing, ask what they would change. Otherwise leave "question" empty.

${ABOUT_QUOTES} Lines that begin with "|" are the interviewer's, and can't be quoted.

${task}

# What was said

${transcript}
${shown ? `\n# What you wrote before their last turn\n\n${shown}\n` : ''}
Reply with one JSON object and nothing else: {${example}, "question": ""}`;
}

export function readTranslation(form: Form, reply: string, words: Words): Translation {
  const object = extractJsonObjects(reply).at(-1);
  if (!object) return { proposal: undefined, question: '', problems: ['Your reply has no JSON object.'] };
  return { ...form.read(object, words), question: v.parse(LooseText, object['question']).trim() };
}

/** The message that follows a reply with problems. */
export function refusalOf(problems: readonly string[]): string {
  return `We can't use that yet:
${problems.map((problem) => `- ${problem}`).join('\n')}
Send the whole object again. Change only how it is written, and keep what the candidate's system does, right or wrong.`;
}
