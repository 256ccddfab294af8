/**
 * A language model fills in a checker's input from what the candidate said. It translates and never improves: it sees
 * no solution, and an entry counts only with words that were really said.
 */
import * as v from 'valibot';
import { ChallengeMove, Prediction } from '../../../shared/contract/challenge-step.ts';
import { Heard } from '../../../shared/contract/talk.ts';
import { ABOUT_QUOTES } from '../material.ts';
import { Words } from '../quotes.ts';
import { extractJsonObjects, type JsonObject } from '../replies.ts';

/** What the candidate is asked to confirm, and what that does. */
export const Proposal = v.object({
  ...Heard.entries,
  moves: v.array(ChallengeMove),
  /** The statements that replace the drawing's flow. */
  code: v.optional(v.string()),
  /** What the candidate expects of the first run, which then starts once they confirm. */
  predicted: v.optional(Prediction),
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
  /** What we have to ask if the model doesn't, because an entry is incomplete. */
  readonly question?: string | undefined;
  /** Tells the candidate about something that they said, and that we can't run. */
  readonly remark?: string | undefined;
}

/** What a candidate can do in words, besides describing their design. */
const Intent = v.picklist(['agrees', 'asks', 'predicts that it holds', 'predicts that it breaks', 'moves on']);
export type Intent = v.InferOutput<typeof Intent>;

export interface Translation extends Filled {
  /** A question about a gap in what was said; empty if there is none. */
  readonly question: string;
  readonly intent?: Intent | undefined;
}

const INTENTS =
  'Only a description of their design is written down. If their last turn also does something else, set "intent", with the words of that turn that do it: "agrees" with what you wrote, "asks" the interviewer a question, "predicts that it holds", "predicts that it breaks", or "moves on" if they give up or want to go on. If it neither changes anything nor has an intent, ask what they would change.';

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
 * @param isAnswer whether their last turn is about this challenge
 */
export function translationPrompt(
  { task, example }: Form,
  transcript: string,
  earlier?: Proposal,
  isAnswer = false,
): string {
  const shown = earlier?.code ?? earlier?.lines.map(({ text }) => text).join('\n');
  return `You write down what a candidate said in a system design interview, as the input of a checker that looks for their mistakes. You translate, and never improve.

- Write what they say that their system does, in their order, even if it is wrong. Add no safeguard that they didn't describe, and drop none that they did. A claim such as "that's atomic", "it's idempotent" or "so it scales" describes nothing, and neither does the bare name of a technique.
- Where they correct themselves, their last word counts.
- Give each entry a "quote": the words that it comes from, at least three, copied letter by letter from one place in their lines. We search for them, and drop an entry without them.
- If you would have to guess how something works, leave it out, and put one short question about it into "question". Never ask about a weakness or hint at one. Otherwise leave "question" empty.${isAnswer ? `\n- ${INTENTS}` : ''}

${ABOUT_QUOTES} Lines that begin with "|" are the interviewer's, and can't be quoted.

${task}

# What was said

${transcript}
${shown ? `\n# What you wrote before their last turn\n\n${shown}\n` : ''}
Reply with one JSON object and nothing else: {${example}, "question": ""${isAnswer ? ', "intent": {"is": "", "quote": ""}' : ''}}`;
}

/** @param last the candidate's last turn, unless the subject has changed since */
export function readTranslation(form: Form, reply: string, words: Words, last = ''): Translation {
  const object = extractJsonObjects(reply).at(-1);
  if (!object) return { proposal: undefined, question: '', problems: ['Your reply has no JSON object.'] };
  const filled = form.read(object, words);
  const question = v.parse(LooseText, object['question']).trim() || (filled.question ?? '');
  const [claimed] = parseEntries(v.object({ is: Intent, quote: v.string() }), object['intent']);
  // An intent can be as short as "yes".
  const isQuoted = claimed && new Words([last]).spansOf(claimed.quote, 1).length > 0;
  return { ...filled, question, intent: isQuoted ? claimed.is : undefined };
}

/** The message that follows a reply with problems. */
export function refusalOf(problems: readonly string[]): string {
  return `We can't use that yet:
${problems.map((problem) => `- ${problem}`).join('\n')}
Send the whole object again. Change only how it is written, and keep what the candidate's system does, right or wrong.`;
}
