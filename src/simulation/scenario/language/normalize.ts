/**
 * Reads scenarios as word processors, chats and slides write them: with curly quotes, "≥", dashes in ranges, invisible
 * spaces, or a Markdown fence around the text. Outside quoted text, each of these can only mean one thing.
 */

const UNUSUAL = /[“”„‟«»‘’‚‛≥≤≠–—−\u200b-\u200f\u2060\ufeff]|^[ \t]*```/m;
const FENCE = /^[ \t]*```[\w-]*[ \t]*$/gm;

const MEANT: Readonly<Record<string, string>> = {
  '≥': '>=',
  '≤': '<=',
  '≠': '!=',
  '–': '..',
  '—': '..',
  '−': '-',
  '\u200b': ' ',
  '\u200c': ' ',
  '\u200d': ' ',
  '\u200e': ' ',
  '\u200f': ' ',
  '\u2060': ' ',
  '\ufeff': ' ',
};

/** For each opening quote, the characters that may close it. */
const ENDS: Readonly<Record<string, string>> = {
  '"': '"',
  "'": "'",
  '“': '”“"',
  '”': '”"',
  '„': '“”"',
  '‟': '”"',
  '«': '»"',
  '»': '«"',
  '‘': "’'",
  '’': "’'",
  '‚': "‘’'",
  '‛': "’'",
};
const DOUBLE = '"“”„‟«»';

export interface NormalizedText {
  readonly text: string;
  /** The offset of each character in the text as typed. */
  readonly offsets: readonly number[];
}

/**
 * Replaces code fences and unusual characters in a scenario, and keeps track of the original offsets.
 * @returns undefined if the text can be read as it is
 */
export function normalizeText(typed: string): NormalizedText | undefined {
  if (!UNUSUAL.test(typed)) return undefined;
  const source = typed.replace(FENCE, (fence) => ' '.repeat(fence.length));
  const text: string[] = [];
  const offsets: number[] = [];
  const write = (meant: string, offset: number): void => {
    for (const character of meant) {
      text.push(character);
      offsets.push(offset);
    }
  };
  for (let at = 0; at < source.length; at++) {
    const character = source[at]!;
    const ends = ENDS[character];
    const end = ends === undefined ? -1 : findClosingQuote(source, at, ends);
    if (source.startsWith('//', at)) {
      for (; at < source.length && source[at] !== '\n'; at++) write(source[at]!, at);
      at--;
    } else if (ends !== undefined && end >= 0) {
      const quote = DOUBLE.includes(character) ? '"' : "'";
      write(quote, at);
      for (let inside = at + 1; inside < end; inside++) write(source[inside]!, inside);
      write(quote, end);
      at = end;
    } else write(MEANT[character] ?? character, at);
  }
  return { text: text.join(''), offsets };
}

/** Finds the closing quote on the same line. Returns -1 if there is none. */
function findClosingQuote(text: string, start: number, ends: string): number {
  for (let at = start + 1; at < text.length && text[at] !== '\n'; at++) {
    if (text[at] === '\\') at++;
    else if (ends.includes(text[at]!)) return at;
  }
  return -1;
}
