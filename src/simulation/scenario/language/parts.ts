/**
 * Splits a scenario's tokens where its parts probably begin, so a mistake in one part doesn't affect the others. Only
 * for texts with mistakes, because in correct ones line breaks have no meaning.
 */
import type { ParsedToken } from './messages.ts';
import { partKeywords, tellingKeywords } from './services.ts';

/** Returns the tokens before the first part, then those of each part. Parts on the same line stay together. */
export function splitIntoParts(tokens: readonly ParsedToken[]): readonly (readonly ParsedToken[])[] {
  const parts: ParsedToken[][] = [[]];
  let depth = 0;
  let line = 0;
  for (const token of tokens) {
    const part = parts.at(-1)!;
    const isFirst = token.startLine !== line;
    if (isFirst && beginsPart(token, part[0], depth)) {
      parts.push([token]);
      depth = 0;
    } else {
      part.push(token);
      if (token.image === '{') depth++;
      else if (token.image === '}') depth = Math.max(0, depth - 1);
    }
    line = token.endLine ?? 0;
  }
  return parts;
}

/**
 * @param token the first token of its line
 * @param head the first token of the previous part
 * @param depth the number of open braces
 */
function beginsPart({ image, startColumn }: ParsedToken, head: ParsedToken | undefined, depth: number): boolean {
  if (tellingKeywords.has(image)) return true;
  // Entries of a schedule begin like parts.
  return partKeywords.has(image) && startColumn === 1 && !(depth > 0 && head?.image === 'schedule');
}

/** The tokens without one line and the block that begins on it; undefined if that would remove the first token. */
export function withoutLine(tokens: readonly ParsedToken[], line: number): readonly ParsedToken[] | undefined {
  const from = tokens.findIndex(({ startLine }) => startLine === line);
  if (from <= 0) return undefined;
  const kept: ParsedToken[] = [];
  let open = 0;
  let index = from;
  for (; index < tokens.length && (open > 0 || tokens[index]!.startLine === line); index++) {
    const token = tokens[index]!;
    if (token.image === '{') open++;
    // Keeps a brace that closes an earlier block.
    else if (token.image === '}' && open === 0) kept.push(token);
    else if (token.image === '}') open--;
  }
  return [...tokens.slice(0, from), ...kept, ...tokens.slice(index)];
}
