/** Texts of a verdict in the words of the learner's language. */
import { mapTexts } from '../account/account.ts';
import { escapeRegExp } from '../patterns.ts';
import type { CaseResult, GradingOutcome, SourceFile } from '../verdict.ts';
import { dialects, type Dialect } from './dialects.ts';
import { nameIn, type Language } from './language.ts';
import { parseLiteral } from './literals.ts';
import { LiteralWriter, type Declared } from './notation.ts';
import { recordsIn } from './records.ts';

export interface Wording {
  <Text extends string | undefined>(text: Text): Text;
  /** The same wording for a value in which only these of the learner's types occur. Otherwise, its fields decide. */
  readonly withTypes?: (types: readonly string[] | undefined) => Wording;
}

/**
 * Matches where a value may begin: a bracket that is no index and no part of a Go type such as `interface {}`, or a
 * quote that is no apostrophe.
 */
const VALUE = /(?<![\w\])]|\b(?:interface|struct) )[[{]|\b(?:Map|Set)\(\d+\) \{|(?<=^|[(`]|, |returns )'|\(\) => …/g;
/** Stands for a value while the words around it are translated. */
const MARK = '\ufffc';

/** Matches `true` and `false` where they are values, and not English words. */
const BOOLEAN = /(?<=^|`|return(?:s|ed) |[:([,] ?)(?:true|false)(?=$|[`.,)\]]| [\]}])/g;

/** Writes identifiers, names and values as the learner's language does. */
export function createWording(language: Language, sources: readonly SourceFile[]): Wording {
  const dialect = dialects[language.id];
  if (!dialect) return ((text) => text?.replace(/\bundefined\b/g, 'null')) as Wording;
  const { records, constants } = findDeclared(dialect, sources);
  const translate = createIdentifierTranslator(dialect);
  const rename = createNameTranslator(language, dialect, sources);
  const say = (text: string, writer: LiteralWriter): string => {
    const { prose, values } = withoutValues(text.replaceAll(MARK, ''), writer);
    const said = translate(prose);
    return rename(said).replace(new RegExp(`${MARK}(\\d+)${MARK}`, 'g'), (_, index: string) => values[Number(index)]!);
  };
  const withTypes = (types?: readonly string[]): Wording => {
    const used = records.filter(({ name }) => types?.includes(name) ?? true);
    const writer = new LiteralWriter(dialect.notation, { records: used, constants });
    return ((text) => text && say(text, writer)) as Wording;
  };
  return Object.assign(withTypes(), { withTypes });
}

/** Replaces all identifiers in one pass, so no entry of a dialect depends on another one. */
function createIdentifierTranslator({ identifiers, construction, notation }: Dialect): (text: string) => string {
  const whole = (name: string): string =>
    `${/^\w/.test(name) ? '\\b' : ''}${escapeRegExp(name)}${/\w$/.test(name) ? '\\b' : ''}`;
  const longestFirst = Object.keys(identifiers).toSorted((one, other) => other.length - one.length);
  const known = new RegExp(longestFirst.map(whole).join('|'), 'g');
  return (text) =>
    text
      .replace(known, (name) => identifiers[name] ?? name)
      .replace(/\bnew (?=[A-Z]\w*\()/g, construction)
      .replace(BOOLEAN, (word) => notation.words[word] ?? word);
}

function findDeclared({ records, enums }: Dialect, sources: readonly SourceFile[]): Declared {
  const bodies = enums ? sources.flatMap(({ text }) => [...text.matchAll(enums)].map(([, body = '']) => body)) : [];
  const constants = bodies.flatMap((body) => body.match(/\b[A-Z][A-Z\d_]+\b/g) ?? []);
  return { records: recordsIn(sources, records), constants };
}

/** Takes the values out of a text, and translates them. */
function withoutValues(text: string, writer: LiteralWriter): { readonly prose: string; readonly values: string[] } {
  const values: string[] = [];
  let prose = '';
  let end = 0;
  for (const { index } of text.matchAll(VALUE)) {
    const found = index < end ? undefined : parseLiteral(text, index);
    if (!found || /\w/.test(text.charAt(found.end))) continue;
    prose += `${text.slice(end, index)}${MARK}${values.length}${MARK}`;
    values.push(writer.write(found.value, text.slice(index, found.end).includes('\n')));
    end = found.end;
  }
  return { prose: prose + text.slice(end), values };
}

/**
 * Writes names as the learner's code does, such as `hand_off` for `handOff`, and nothing as `None`. Only functions, and
 * names that occur in the code, are changed, because fields of a message may well be called `messageId` in Python, too.
 */
function createNameTranslator(
  language: Language,
  { notation }: Dialect,
  sources: readonly SourceFile[],
): (text: string) => string {
  const wordsOf = (text: string): readonly string[] => text.match(/\w+/g) ?? [];
  const words = new Set(sources.flatMap(({ text }) => wordsOf(text)));
  // A word in a comment says nothing about names that differ from it only by their capital.
  const inCode = new Set(sources.flatMap(({ text }) => wordsOf(text.replace(/\/\/.*/g, ''))));
  // `ring` is an object of the type `Ring`, and not another way to write that.
  const types = new Set(sources.flatMap(({ text }) => [...text.matchAll(/^type (\w+)/gm)].map(([, name]) => name)));
  const nameException = (error: string, stem: string): string =>
    !inCode.has(error) && inCode.has(`${stem}Exception`) ? `${stem}Exception` : error;
  return (text) =>
    text.replace(/\b([A-Z]\w+)Error\b/g, nameException).replace(/\b[a-z]\w*\b/g, (word, at: number) => {
      if (word === 'undefined' || word === 'null') return notation.words[word] ?? word;
      const name = nameIn(language, word);
      // A coding round asks for methods that the code doesn't have yet.
      const isNewMethod = name.includes('_') && text[at + word.length] === '(';
      if (name === word || !(words.has(name) || isNewMethod) || types.has(name)) return word;
      const isTaken =
        name.toLowerCase() === word ? inCode.has(word) || !isCode(text, at, at + word.length) : words.has(word);
      return isTaken ? word : name;
    });
}

/**
 * Whether a word is used as code, as in `take` or take(), and not as English. In Go, only the names begin with a
 * capital.
 */
function isCode(text: string, start: number, end: number): boolean {
  const [before, after] = [text.slice(0, start), text.slice(end)];
  return (
    /^\(/.test(after) || (/[`.]$/.test(before) && after.startsWith('`')) || (/[{,] $/.test(before) && /^:/.test(after))
  );
}

export function reword(result: CaseResult, wording: Wording): CaseResult {
  const { account } = result;
  return {
    ...result,
    message: wording(result.message),
    ...(result.expected !== undefined && { expected: wording(result.expected) }),
    ...(result.actual !== undefined && { actual: wording(result.actual) }),
    ...(account && {
      account: mapTexts(account, (text, event) => (wording.withTypes?.(event?.types) ?? wording)(text)),
    }),
  };
}

export function rewordOutcome(outcome: GradingOutcome, wording: Wording): GradingOutcome {
  return 'message' in outcome ? { ...outcome, message: wording(outcome.message) } : outcome;
}
