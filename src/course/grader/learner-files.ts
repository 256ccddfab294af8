/** Which files of a folder are a learner's code. */
import { languages, type Language } from './languages/language.ts';

/** Files of version control, editors, package managers and macOS archives. */
export const SKIPPED = /^\.|^node_modules$|^__MACOSX$/;
/** TypeScript and JavaScript. */
export const LEARNER_FILE = /(?<!\.d)\.[jt]s$/;
export const MAX_FILES = 200;

/** Whether a file is code in a language that can be graded. */
export function isCode(path: string): boolean {
  return LEARNER_FILE.test(path) || languages.some((language) => isCodeIn(language, path));
}

/** Leaves out the files that the extension puts beside the learner's own. */
export function isCodeIn({ extension, support = [] }: Language, path: string): boolean {
  return path.endsWith(extension) && !support.includes(path.slice(path.lastIndexOf('/') + 1));
}

/** The language of a solution; undefined for TypeScript, and if there is no code. */
export function languageAmong(paths: readonly string[]): Language | undefined {
  if (paths.some((path) => LEARNER_FILE.test(path))) return undefined;
  return languages.find((language) => paths.some((path) => isCodeIn(language, path)));
}
