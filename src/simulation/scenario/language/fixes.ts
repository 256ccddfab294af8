/** Suggests text to insert where the parser stopped, if it is clear what is missing. */
import type { Fix } from '../problem.ts';
import { writeText } from '../quantities.ts';
import type { ParsedToken } from './messages.ts';

/** The place where the parser stopped. */
export interface ParserStop {
  readonly text: string;
  /** The token at which the parser stopped, or undefined at the end of the text. */
  readonly token: ParsedToken | undefined;
  readonly previous: ParsedToken | undefined;
  /** The only token that is possible there; undefined if there are several. */
  readonly expected: string | undefined;
}

const UNITS: Readonly<Record<string, readonly string[]>> = {
  us: ['µs', 'usec', 'usecs', 'micros', 'microsecond', 'microseconds'],
  ms: ['msec', 'msecs', 'millis', 'millisecond', 'milliseconds'],
  s: ['sec', 'secs', 'second', 'seconds'],
  min: ['m', 'mins', 'minute', 'minutes'],
};

/** Tokens without a space before them. */
const TIGHT = new Set([':', ')', '(']);

export function fixesAt(stop: ParserStop): readonly Fix[] {
  const { text, token, previous, expected } = stop;
  if (expected === '}' && previous) return [insert(endOf(previous), isLastOfLine(text, previous) ? '\n}' : ' }')];
  if ((expected === '{' || expected === '=' || TIGHT.has(expected ?? '')) && previous)
    return [insert(endOf(previous), TIGHT.has(expected!) ? expected! : ` ${expected}`)];
  if (!token) return [];
  if (expected === 'TEXT') return [quote(text, token)];
  if (expected === 'DURATION' && token.tokenType.name === 'NUMBER') return unitsFor(text, token);
  return [];
}

/** Suggests units for a number: the one that the text after it resembles, or else the likely ones. */
function unitsFor(text: string, token: ParsedToken): readonly Fix[] {
  const { start, end } = spanOf(token);
  const [behind = '', unit = ''] = /^ ?([a-zµ]+)(?!\w)/i.exec(text.slice(end)) ?? [];
  const meant = Object.keys(UNITS).find(
    (each) => each === unit.toLowerCase() || UNITS[each]!.includes(unit.toLowerCase()),
  );
  if (meant !== undefined) return [{ start, end: end + behind.length, text: `${token.image}${meant}` }];
  // If a word follows directly, its meaning is unknown.
  return /^\w/.test(text.slice(end)) ? [] : ['ms', 's'].map((each) => ({ start, end, text: `${token.image}${each}` }));
}

/** Suggests adding quotes. The rest of the line is probably meant as text, except for the braces that close blocks. */
function quote(text: string, token: ParsedToken): Fix {
  const { start } = spanOf(token);
  const [line = ''] = /^[^\r\n{}]*/.exec(text.slice(start)) ?? [];
  const meant = line
    .replace(/\/\/.*$/, '')
    .trimEnd()
    .replace(/^["']|["']$/g, '');
  return { start, end: start + line.replace(/\/\/.*$/, '').trimEnd().length, text: writeText(meant) };
}

function insert(at: number, text: string): Fix {
  return { start: at, end: at, text };
}

function spanOf({ startOffset, image }: ParsedToken): { readonly start: number; readonly end: number } {
  return { start: startOffset, end: startOffset + image.length };
}

function endOf(token: ParsedToken): number {
  return spanOf(token).end;
}

function isLastOfLine(text: string, token: ParsedToken): boolean {
  return /^[^\S\r\n]*(\/\/.*)?(\r|\n|$)/.test(text.slice(endOf(token)));
}
