/** Compares code regardless of layout, comments and the author's own names. */
import { splitIntoLexemes } from './tokens.ts';

export interface CodeFile {
  readonly path: string;
  readonly text: string;
}

interface Token {
  /** The token's text, or `_` for a name of the author's own. */
  readonly text: string;
  readonly written: string;
  readonly file: string;
  readonly line: number;
}

/** Code as a sequence of tokens, with the position of each short run of them. */
export interface CodeOutline {
  readonly tokens: readonly Token[];
  readonly runs: ReadonlyMap<string, number>;
}

/** The number of tokens in a run. Shorter ones occur in every program. */
export const RUN = 12;

/**
 * Reduces code to the tokens by which it is compared with other code.
 * @param given the starter, whose lines are nobody's own work
 * @param named the code whose names count. All other names look the same
 */
export function buildOutline(sources: readonly CodeFile[], given: readonly CodeFile[], named = given): CodeOutline {
  const names = new Set(named.flatMap(({ path, text }) => splitIntoLexemes(path, text).map((lexeme) => lexeme.text)));
  const tokensOf = (files: readonly CodeFile[]): readonly Token[] =>
    files.flatMap(({ path, text: code }) =>
      splitIntoLexemes(path, code).map(({ text, line, isName }) => ({
        text: isName && !names.has(text) ? '_' : text,
        written: text,
        file: path,
        line,
      })),
    );
  const tokens = tokensOf(sources);
  const known = indexTokenRuns(tokensOf(given));
  return { tokens, runs: new Map([...indexTokenRuns(tokens)].filter(([run]) => !known.has(run))) };
}

function indexTokenRuns(tokens: readonly Token[]): ReadonlyMap<string, number> {
  const runs = new Map<string, number>();
  for (let start = 0; start + RUN <= tokens.length; start++) {
    const run = tokens
      .slice(start, start + RUN)
      .map(({ text }) => text)
      .join(' ');
    if (!runs.has(run)) runs.set(run, start);
  }
  return runs;
}

/** Counts the runs of tokens that two outlines have in common. */
export function runsInBoth(one: CodeOutline, other: CodeOutline): number {
  let both = 0;
  for (const run of one.runs.keys()) if (other.runs.has(run)) both++;
  return both;
}
