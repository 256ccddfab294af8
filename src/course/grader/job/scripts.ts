/** Prepares the learner's TypeScript and JavaScript for the searches that suggest the cause of a failure. */
import type { SourceFile } from '../verdict.ts';

const COMMENT_OR_STRING = /\/\/.*|\/\*[^]*?\*\/|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"/g;

/**
 * Returns the files that run, with spaces in place of their comments and strings, so that every line stays in place.
 * @param keptString a string that the search needs to see
 */
export function readScripts(sources: readonly SourceFile[], keptString?: string): SourceFile[] {
  const blank = (match: string): string => (match.slice(1, -1) === keptString ? match : match.replace(/[^\n]/g, ' '));
  return sources
    .filter(({ path }) => /(?<!\.d)\.[cm]?[jt]s$/.test(path))
    .map(({ path, text }) => ({ path, text: text.replace(COMMENT_OR_STRING, blank) }));
}

/** Formats an offset in a file as `file:line`. */
export function formatPlace({ path, text }: SourceFile, offset: number): string {
  return `${path}:${text.slice(0, offset).split('\n').length}`;
}
