/** Finds each learner's solution among the files that they handed in. */
import path from 'node:path';
import { listed } from '../../../shared/util/text.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import { java, languages, type Language } from '../../../course/grader/languages/language.ts';
import { isCode, isCodeIn, languageAmong, LEARNER_FILE } from '../../../course/grader/learner-files.ts';
import { LARGEST_FILE } from '../../../course/grader/exercise-files.ts';
import type { SourceFile } from '../../../course/grader/verdict.ts';
import { withoutLayout } from '../../../course/pack/tokens.ts';
import { decodeLeniently } from '../read-text.ts';
import { UsageError } from '../usage-error.ts';
import { givenInLanguage, type Exercise } from './exercise.ts';
import { readClass, readOne, type HandedFile, type HandedIn, type Learner } from './handed-in.ts';
import { otherExerciseIn } from './other-exercise.ts';

export interface Code {
  /** The file with the exports. It keeps its own name, so learners recognize it. */
  readonly entry: string;
  /** TypeScript by default. */
  readonly language?: Language;
  readonly sources: readonly SourceFile[];
}

export interface Submission extends Learner {
  /** The solution, or the reason why there is nothing to grade, with a remedy. */
  readonly code: Code | string;
}

/**
 * Reads the submissions of a class.
 * @param place a folder or an archive
 * @returns sorted by name
 * @throws UsageError if there are none
 */
export async function readSubmissions(place: string, exercise: Exercise): Promise<readonly Submission[]> {
  const learners = await readClass(place).catch((error: Error) => {
    throw new UsageError(`${place}: ${error.message}`);
  });
  const submissions: Submission[] = [];
  // One at a time, because each may unpack an archive into memory.
  for (const handedIn of learners) submissions.push(await submissionOf(handedIn, exercise));
  if (submissions.length === 0)
    throw new UsageError(
      `${path.resolve(place)} holds no submissions: it needs a folder for each learner, with ${exercise.request.entry} in it.`,
    );
  const { compare } = new Intl.Collator('en', { numeric: true });
  return submissions.sort(
    (one, other) => compare(one.learner, other.learner) || (one.learner < other.learner ? -1 : 1),
  );
}

/**
 * Reads one submission.
 * @param place the folder or the archive of one learner
 */
export function readSubmission(place: string, exercise: Exercise): Promise<Submission> {
  return submissionOf(readOne(place), exercise);
}

/** The code in a learner's own copy, which may still be the starter. @throws UsageError */
export function readCopy(place: string, exercise: Exercise): Promise<Code> {
  return codeOf(readOne(place).files, exercise).catch((error: Error) => {
    throw new UsageError(error.message);
  });
}

async function submissionOf({ files, ...learner }: HandedIn, exercise: Exercise): Promise<Submission> {
  const code = await codeOf(files, exercise).catch((error: Error) => error.message);
  if (typeof code === 'string') return { ...learner, code };
  const given = code.language ? inLanguage(exercise, code.language) : exercise;
  const problem = `${given.request.entry} is the starter, as it was handed out. Hand in the file that you changed.`;
  return { ...learner, code: isStarter(code.sources, given) ? problem : code };
}

/** @throws UserError that says why there is nothing to grade */
async function codeOf(handedIn: HandedIn['files'], original: Exercise): Promise<Code> {
  const all = await withoutStarter(await handedIn(), original);
  const language = languageOf(all, original);
  const exercise = language ? inLanguage(original, language) : original;
  const code = all
    .filter((file) => (language ? isCodeIn(language, file.path) : LEARNER_FILE.test(file.path)))
    .sort(byPath);
  const files = (await withoutNumbers(code, exercise)).toSorted(byPath);
  const paths = files.map((file) => file.path);
  const root = rootOf(paths, exercise);
  if (root === null) {
    const other = otherExerciseIn(await textsOf(files), exercise);
    throw new UserError(other ?? whatIsMissing(all.map((file) => file.path).sort(), exercise));
  }
  const sources = await textsOf(
    files.filter((file) => file.path.startsWith(root)),
    (file) => {
      const relative = file.slice(root.length);
      return exercise.files.find((name) => name.toLowerCase() === relative.toLowerCase()) ?? relative;
    },
  );
  const blank = sources.filter(({ text }) => text.trim() === '');
  if (blank.length === sources.length) {
    const names = `${blank.map(({ path }) => path).join(', ')} ${blank.length > 1 ? 'are' : 'is'}`;
    throw new UserError(`${names} empty.`, 'Hand in the file that holds your solution.');
  }
  const [only] = sources;
  const { entry } = exercise.request;
  // Some compilers require a certain file name.
  if (language)
    return { entry, language, sources: sources.length === 1 && only ? [{ ...only, path: entry }] : sources };
  const other = isStarter(sources, exercise) ? null : otherExerciseIn(sources, exercise);
  if (other !== null) throw new UserError(other);
  // If the exercise has one file and the learner handed in one, that is the answer, whatever its name.
  return { entry: exercise.files.length === 1 && sources.length === 1 && only ? only.path : entry, sources };
}

/** In Java, a public class needs a file of its own name. So the file named after an export can be the entry. */
function languageOf(files: readonly HandedFile[], { request }: Exercise): Language | undefined {
  const language = languageAmong(files.map((file) => file.path));
  if (language?.id !== java.id) return language;
  const names = files.map((file) => path.posix.basename(file.path).replace(NUMBER, ''));
  const entries = [java.entry, ...request.exports.map((name) => name + java.extension)];
  const entry = entries.find((name) => names.includes(name)) ?? java.entry;
  return { ...java, entry, build: java.build!.map((argument) => argument.replace(java.entry, entry)) };
}

/** Learners who work in another language leave the TypeScript starter unchanged. */
async function withoutStarter(files: readonly HandedFile[], exercise: Exercise): Promise<readonly HandedFile[]> {
  const inTypeScript = files.filter((file) => LEARNER_FILE.test(file.path));
  const others = files.filter((file) => !inTypeScript.includes(file));
  if (inTypeScript.length === 0 || !others.some((file) => isCode(file.path))) return files;
  return isStarter(await textsOf(inTypeScript), exercise) ? others : files;
}

function inLanguage(exercise: Exercise, { id, entry }: Language): Exercise {
  return { ...exercise, ...givenInLanguage(exercise, id), files: [entry], request: { ...exercise.request, entry } };
}

/** Layout doesn't count, because a learner's copy may be from an earlier release, or formatted by their editor. */
function isStarter(sources: readonly SourceFile[], { starter }: Exercise): boolean {
  const given = new Set(starter.map(({ path, text }) => withoutLayout(path, text)));
  return sources.every(({ path, text }) => given.has(withoutLayout(path, text)));
}

/** Platforms and browsers append a number if a name is taken: `index-1.ts`, `index (1).ts`. */
const NUMBER = /(?:-\d+| ?\(\d+\))(?=\.\w+$)/;

/**
 * Restores the names of such files, if there are others beside them.
 * @throws UserError if there are several versions of one
 */
async function withoutNumbers(
  files: readonly HandedFile[],
  { files: expected }: Exercise,
): Promise<readonly HandedFile[]> {
  const isExpected = (name: string): boolean =>
    expected.some((each) => `/${name}`.toLowerCase().endsWith(`/${each.toLowerCase()}`));
  if (files.length < 2 || !files.some((file) => NUMBER.test(file.path) && isExpected(file.path.replace(NUMBER, ''))))
    return files;
  const texts = new Map((await textsOf(files)).map(({ path, text }) => [path, text]));
  const versions = new Map<string, HandedFile[]>();
  for (const file of files) {
    const name = file.path.replace(NUMBER, '');
    const isImported = [...texts.values()].some((text) => text.includes(`/${path.parse(file.path).name}`));
    const key = isExpected(name) && !isImported ? name : file.path;
    versions.set(key, [...(versions.get(key) ?? []), file]);
  }
  return [...versions].map(([name, [first, ...others]]) => {
    if (others.some((other) => texts.get(other.path) !== texts.get(first!.path)))
      throw new UserError(severalSolutions([first!, ...others].map((file) => file.path)));
    return { ...first!, path: name };
  });
}

function severalSolutions(paths: readonly string[]): string {
  return `There are several solutions: ${paths.join(', ')}. Keep the one that counts.`;
}

function byPath(one: HandedFile, other: HandedFile): number {
  return one.path < other.path ? -1 : 1;
}

function textsOf(
  files: readonly HandedFile[],
  nameOf: (path: string) => string = (file) => file,
): Promise<readonly SourceFile[]> {
  return Promise.all(
    files.map(async (file) => ({ path: nameOf(file.path), text: decodeLeniently(await file.read(LARGEST_FILE)) })),
  );
}

/**
 * The folder with the code, ending in a slash; empty for the top. Null if there is none.
 * @throws UserError if there are several
 */
function rootOf(paths: readonly string[], { id, files, request: { entry } }: Exercise): string | null {
  const roots = paths
    .filter((file) => `/${file}`.toLowerCase().endsWith(`/${entry}`.toLowerCase()))
    .map((file) => file.slice(0, file.length - entry.length));
  const named = roots.filter((root) => root.endsWith(`${id}/`));
  const candidates = named.length > 0 ? named : roots;
  const depth = Math.min(...candidates.map(depthOf));
  const highest = candidates.filter((root) => depthOf(root) === depth);
  if (highest.length > 1) throw new UserError(severalSolutions(highest.map((root) => root + entry)));
  if (highest[0] !== undefined) return highest[0];
  const [only, ...others] = paths;
  return files.length === 1 && only !== undefined && others.length === 0
    ? only.slice(0, only.lastIndexOf('/') + 1)
    : null;
}

function depthOf(root: string): number {
  return root.split('/').length;
}

const OTHERS = listed(
  languages.map(({ title }) => title),
  'or',
);

/** Files that can't be a solution under any name, with a description of their content. */
const NO_SOLUTIONS: readonly (readonly [name: RegExp, what: string])[] = [
  [/(^|\/)(onlinetext|text)\.html$/i, 'holds text that was typed into the platform'],
  [/(^|\/)link\.html$/i, 'is the address of a website'],
  [/\.html?$/i, 'is a web page'],
  [/\.(docx?|odt|rtf|pages|pdf)$|(?<!readme)\.md$/i, 'is a document, not source code'],
  [/\.ipynb$/i, 'is a notebook'],
  [/\.(c|cc|cpp|cs|kt|php|rb|rs|scala|swift)$/i, 'is written in another language'],
];

function whatIsMissing(there: readonly string[], { request: { entry } }: Exercise): string {
  if (there.length === 0)
    return `There are no files here that count: hidden ones and node_modules don't. Hand in ${entry}.`;
  for (const file of there) {
    const [, what] = NO_SOLUTIONS.find(([name]) => name.test(file)) ?? [];
    if (what !== undefined) return `${file} ${what}. Hand in ${entry}, or code in ${OTHERS}.`;
  }
  return `There is no ${entry}, only ${there.slice(0, 5).join(', ')}${there.length > 5 ? ` and ${there.length - 5} more` : ''}: rename the file that holds the solution to ${entry}.`;
}
