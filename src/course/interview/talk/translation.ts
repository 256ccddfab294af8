/** The translator's reply as typed entries. An entry counts only with words that the candidate has said or drawn. */
import * as v from 'valibot';
import { MECHANISM_IDS } from '../../../shared/contract/design/challenge.ts';
import { hasNumber, numeralsIn } from '../evidence.ts';
import type { Words } from '../quotes.ts';
import { extractJsonObjects } from '../replies.ts';

const Text = v.pipe(v.union([v.string(), v.number()]), v.transform(String), v.trim());
const OneLine = v.pipe(Text, v.regex(/^.+$/u, 'Write one line.'));
const Id = v.pipe(v.string(), v.regex(/^[\w-]+$/u, 'An id has only letters, digits and underscores.'));
const loose = v.fallback(Text, '');
const entries = <Entries extends v.ObjectEntries>(members: Entries) =>
  v.nullish(v.array(v.object({ ...members, quote: v.optional(loose, '') })), []);

const Translation = v.object({
  boxes: entries({ id: Id, label: OneLine, kind: v.optional(OneLine) }),
  arrows: entries({ from: Id, to: Id }),
  settings: entries({ at: OneLine, value: OneLine }),
  roles: v.nullish(v.record(v.string(), loose), {}),
  lines: entries({ code: v.string() }),
  paths: entries({ operation: v.string(), boxes: v.array(Id) }),
  mechanisms: entries({
    id: v.picklist(MECHANISM_IDS),
    box: Id,
    value: v.optional(loose, ''),
    scope: v.optional(loose, ''),
  }),
  answers: entries({ id: v.string(), value: Text }),
  question: v.optional(loose, ''),
});
export type Translation = v.InferOutput<typeof Translation>;

/** Nobody says these statements aloud. They only complete what a line before them has begun, or end an operation. */
const UNSPOKEN = /^\s*(?:else:|try:|commit|return 20[01])$/iu;
const HEADING = /^(\w+)(?:\(.*\))?(?: x\d)?(?:, (?:separately|afterward))?(?: on \w+)?:$/u;

/**
 * Parses a reply, and replaces each quote by the candidate's own spelling of it.
 * @param headings the names of the operations that the situation has
 * @returns the translation, or what the translator has to correct
 */
export function parseTranslation(
  reply: string,
  words: Pick<Words, 'find'>,
  headings: readonly string[],
): Translation | string[] {
  const object = extractJsonObjects(reply).at(-1);
  if (!object) return ['Your reply has no JSON object.'];
  const { success, output, issues } = v.safeParse(Translation, object);
  if (!success) return issues.map((issue) => `${v.getDotPath(issue)}: ${issue.message}`);
  if (output.question !== '') return output;
  const lines = output.lines.flatMap(({ code, quote }) =>
    code.split(/\r?\n/u).flatMap((line) => (line.trim() === '' ? [] : { code: line.replace(/[\s;]+$/u, ''), quote })),
  );
  const problems: string[] = [];
  const verify = <Entry extends { quote: string }>(
    all: readonly Entry[],
    needsQuote = (_: Entry, __: number) => true,
  ) =>
    all.map((entry, index) => {
      const { quote: claimed, ...members } = entry;
      const quote = words.find(claimed) ?? '';
      const named = JSON.stringify(members);
      if (quote === '' && needsQuote(entry, index))
        problems.push(`The quote for ${named} isn't in the candidate's lines. Copy three or more of their words.`);
      else if ('value' in entry && !hasSaidNumber(quote, String(entry.value)))
        problems.push(`The number of ${named} isn't in its quote. Use the one that they said, or none.`);
      return { ...entry, quote };
    });
  const isUnspoken = ({ code }: { code: string }, index: number): boolean => {
    // Before the end of an operation, a return is a decision.
    const isDecision = /return/iu.test(code) && /^\s/u.test(lines[index + 1]?.code ?? '');
    return (UNSPOKEN.test(code) && !isDecision) || headings.includes(HEADING.exec(code)?.[1] ?? '');
  };
  const verified = {
    ...output,
    boxes: verify(output.boxes),
    arrows: verify(output.arrows),
    settings: verify(output.settings),
    lines: verify(lines, (line, index) => !isUnspoken(line, index)),
    paths: verify(output.paths),
    mechanisms: verify(output.mechanisms),
    answers: verify(output.answers),
  };
  return problems.length > 0 ? problems : verified;
}

/** A model must not choose a better number. It may change the unit, and write out one that was said in words. */
function hasSaidNumber(quote: string, value: string): boolean {
  const digitsOf = (text: string): string[] =>
    numeralsIn(text).map((each) => each.replaceAll(/\D/gu, '').replaceAll(/^0+|0+$/gu, ''));
  const [said, used] = [digitsOf(quote), digitsOf(value.replace(/^[a-z]+(?:-\w+)+$/u, ''))];
  return used.every((each) => said.includes(each) || hasNumber(quote.replaceAll(/\d/gu, '')));
}
