/** Splits code into tokens, by the lexical rules of its language. Comments and layout leave none. */

interface Lexicon {
  /** The pattern of a token. Its first group matches what is skipped. */
  readonly token: RegExp;
  readonly keywords: ReadonlySet<string>;
}

const SLASH_COMMENT = String.raw`//.*|/\*[^]*?\*/`;
const QUOTED = String.raw`"(?:\\[^]|[^\\"\n])*"|'(?:\\[^]|[^\\'\n])*'`;
const TRIPLE_QUOTED = String.raw`"""(?:\\[^]|[^\\])*?"""|\x27{3}(?:\\[^]|[^\\])*?\x27{3}`;

function lexicon(comment: string, text: string, keywords: string): Lexicon {
  // Formatters add and remove semicolons and line continuations.
  return {
    token: new RegExp(String.raw`(${comment}|[;\\])|${text}|[\p{L}\p{M}\p{N}_$]+|\S`, 'gu'),
    keywords: new Set(keywords.split(' ')),
  };
}

const TYPESCRIPT = lexicon(
  SLASH_COMMENT,
  String.raw`${QUOTED}|\x60(?:\\[^]|[^\\\x60])*\x60`,
  'async await break case catch class const continue do else export extends false finally for function if import in instanceof interface let new null of private readonly return static switch this throw true try type typeof undefined void while yield',
);

/** The lexical rules, by the extension of a file. */
const LEXICONS: Readonly<Record<string, Lexicon>> = {
  py: lexicon(
    // Like a docstring, a line with only `...` does nothing.
    String.raw`#.*|\.{3}(?<=\n[ \t]*\.{3})(?=[ \t]*(?:[#\r\n]|$))`,
    `[rRuU]?(?:${TRIPLE_QUOTED}|${QUOTED})`,
    'False None True and as assert async await break class continue def del elif else except finally for from global if import in is lambda nonlocal not or pass raise return try while with yield',
  ),
  java: lexicon(
    SLASH_COMMENT,
    `${TRIPLE_QUOTED}|${QUOTED}`,
    'boolean break case catch class continue default do double else enum extends false final finally for if implements import instanceof int interface long new null private public return static switch this throw true try var void while',
  ),
  go: lexicon(
    SLASH_COMMENT,
    String.raw`${QUOTED}|\x60[^\x60]*\x60`,
    'break case chan const continue default defer else false for func if import interface map nil package range return select struct switch true type var',
  ),
};

export interface Lexeme {
  /** The lexeme's text. Strings are in double quotes, whichever the author prefers. */
  readonly text: string;
  readonly line: number;
  /** Whether it is an identifier. */
  readonly isName: boolean;
}

const STRING = /^[rRuU]?["']./s;
const [OPENING, CLOSING] = [/^[([{]$/, /^[)\]}]$/];

/**
 * Splits code into lexemes.
 * @param path its extension tells the language, TypeScript by default
 */
export function splitIntoLexemes(path: string, code: string): readonly Lexeme[] {
  const extension = /(?<=\.)(?:py|java|go)$/.exec(path)?.[0] ?? '';
  const { token, keywords } = LEXICONS[extension] ?? TYPESCRIPT;
  let line = 1;
  let counted = 0;
  const all = [...code.matchAll(token)].flatMap(({ 0: text, 1: skipped, index }) => {
    if (skipped !== undefined) return [];
    line += code.slice(counted, index).split('\n').length - 1;
    counted = index;
    const isName = /^[\p{L}_$]/u.test(text) && !STRING.test(text) && !keywords.has(text);
    return [{ text: text.replace(/^'(.*)'$/, '"$1"'), line, isName }];
  });
  const isTrailingComma = ({ text }: Lexeme, index: number): boolean =>
    text === ',' && CLOSING.test(all[index + 1]?.text ?? '');
  const lexemes = all.filter((lexeme, index) => !isTrailingComma(lexeme, index));
  return extension === 'py' ? withoutDocstrings(lexemes) : lexemes;
}

/**
 * Code as a text that stays the same when its comments are edited or its lines are wrapped. Each lexeme stands between
 * line breaks, so a search for a piece of code matches only whole lexemes.
 */
export function withoutLayout(path: string, code: string): string {
  const lexemes = splitIntoLexemes(path, code).map(({ text }) => text);
  // Wrapping splits a long string into parts, and puts a bar before the first member of a union.
  return `\n${lexemes.join('\n')}\n`.replace(/"\n(?:\+\n)?"/g, '').replaceAll('\n=\n|\n', '\n=\n');
}

/** Python ignores a string that is a statement of its own. */
function withoutDocstrings(lexemes: readonly Lexeme[]): readonly Lexeme[] {
  const lastLineOf = ({ text, line }: Lexeme): number => line + text.split('\n').length - 1;
  let depth = 0;
  return lexemes.filter((lexeme, index) => {
    if (OPENING.test(lexeme.text)) depth++;
    else if (CLOSING.test(lexeme.text)) depth--;
    if (depth > 0 || !STRING.test(lexeme.text)) return true;
    const [before, after] = [lexemes[index - 1], lexemes[index + 1]];
    return (before !== undefined && lastLineOf(before) === lexeme.line) || after?.line === lastLineOf(lexeme);
  });
}
