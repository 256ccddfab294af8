/** Turns a reply's Markdown and formulas into what a voice should say. */
import { Lexer, type MarkedToken, type Token } from 'marked';
import { FORMULA } from './tex-delimiters.ts';

const TEX_WORDS: Readonly<Record<string, string>> = {
  times: 'times',
  cdot: 'times',
  div: 'divided by',
  approx: 'is about',
  le: 'is at most',
  leq: 'is at most',
  ge: 'is at least',
  geq: 'is at least',
  ne: 'is not',
  neq: 'is not',
  sqrt: 'the square root of',
  text: '',
  mathrm: '',
  left: '',
  right: '',
};

/** A group in braces, which may have groups of its own. */
const GROUP = String.raw`\{((?:[^{}]|\{[^{}]*\})*)\}`;
const FRACTION = new RegExp(String.raw`\\[dt]?frac${GROUP}${GROUP}`, 'gu');

export function toSpokenText(markdown: string): string {
  const text = markdown
    .replaceAll(FORMULA, (_, ...groups: (string | undefined)[]) => readFormula(groups.find(Boolean)!))
    .replaceAll(/(?<=\d)\*\*(?=\d)|(?<=[\p{L}\p{N})])\^(?=[-\p{L}\p{N}(])/gu, ' to the power of ')
    .replaceAll(/(?<=[\p{L}\p{N})%])(?:\*(?=[\p{L}\p{N}(])| \* (?=[\d(]))|(?<=[\d)%]) \* /gu, ' times ');
  return readTokens(Lexer.lex(text), '\n').replaceAll(/ {2,}/gu, ' ');
}

function readFormula(tex: string): string {
  return tex
    .replaceAll(FRACTION, '$1 over $2')
    .replaceAll(/\\([a-z]+)/giu, (_, name: string) => ` ${Object.hasOwn(TEX_WORDS, name) ? TEX_WORDS[name] : name} `)
    .replaceAll(/\\[,;! ]/gu, ' ')
    .replaceAll(/[\\{}]/gu, '')
    .trim();
}

function readTokens(tokens: readonly Token[], separator = ''): string {
  // Without extensions, the lexer has no tokens of other types.
  return (tokens as readonly MarkedToken[]).map(readToken).join(separator);
}

function readToken(token: MarkedToken): string {
  if (token.type === 'list') return token.items.map(({ tokens }) => readTokens(tokens, '\n')).join('\n');
  if (token.type === 'table')
    return [token.header, ...token.rows]
      .map((row) => row.map(({ tokens }) => readTokens(tokens)).join(', '))
      .join('\n');
  if (token.type === 'blockquote') return readTokens(token.tokens, '\n');
  if ('tokens' in token && token.tokens) return readTokens(token.tokens);
  return 'text' in token ? token.text : '\n';
}
