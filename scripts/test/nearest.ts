/** Chooses the tests that guard one file, as many as take under a minute. `--changed` finds all that can notice. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { inProject } from '../lib/project.ts';
import { countImportsBetween, dependsOn, listDefinitions, typeOf, usesHelper } from './dependencies.ts';
import { findPlayers, titlesOf } from './expected-output.ts';
import { browserTests, isInSecondHalf, isSweep, nodeTests, opensBrowser, testFiles } from './files.ts';
import { GUARDS } from './guards.ts';
import { LONG_JOB_SECONDS, savedTimes } from './times.ts';

/** A test file, or a part of one. */
export interface Guard {
  /** How it's listed, such as `test/transcripts/topics/raft.txt`. */
  readonly name: string;
  readonly file: string;
  /** A pattern for the titles of the tests to run; all of them by default. */
  readonly titles?: string;
  readonly seconds: number;
  /** Whether the test is the source file's own, which runs first, however long it takes. */
  readonly isOwn?: boolean;
}

/** The sum of the tests' times. On two cores, that leaves room in a minute for a build and for starting processes. */
const MAX_SECONDS = 75;
/** The usual times of files that are too short to be on record. */
const SECONDS_OF = { unitTest: 0.3, other: 2 };

const times = savedTimes();

/** @param source a path from the checkout's root, with forward slashes */
export function findNearestTests(source: string): { chosen: readonly Guard[]; leftOut: readonly Guard[] } {
  const importers = nodeTests()
    .filter((test) => usesHelper(test, source))
    .map(wholeFile);
  const listed = listNames(source).flatMap((name) => resolveName(name, source));
  const folder = path.posix.dirname(`test/${mirrorOf(source)}`);
  const isNear = (test: Guard): boolean => !isLong(test) || path.posix.dirname(test.file) === folder;
  const near = importers.filter(isNear).sort((a, b) => a.seconds - b.seconds);
  const guards = [...findOwnTests(source), ...near, ...listed, ...importers];
  const relevant = guards.filter(({ file }) => !isForOtherDriver(file, source));
  return fitIntoBudget(relevant, MAX_SECONDS);
}

/** The name of the place below `test/` that corresponds to a source file or folder. */
function mirrorOf(place: string): string {
  return place.replace(/^src\/|\.\w+$/g, '').replace(/^scripts\/(?:.*\/)?/, 'tooling/');
}

/** The test that is named after a source file, or else after its folder, or else the closest one in that folder. */
function findOwnTests(source: string): readonly Guard[] {
  const folder = mirrorOf(path.posix.dirname(source));
  const named = testFiles(`test/${mirrorOf(source)}.test.ts`).filter((test) => canRunFor(source).has(test));
  const inFolder = (pattern: string): readonly Guard[] =>
    rankByImports(
      testFiles(`test/${pattern}.test.ts`).filter((test) => !opensBrowser(test) && canRunFor(source).has(test)),
      source,
    );
  const own =
    named.map(wholeFile)[0] ?? inFolder(`${folder}/${path.posix.basename(folder)}`)[0] ?? inFolder(`${folder}/*`)[0];
  return own ? [{ ...own, isOwn: true }] : [];
}

/** The grader loads all drivers as one folder, so only a test's name tells that it runs another language's. */
function isForOtherDriver(test: string, source: string): boolean {
  const driver = /^src\/course\/grader\/languages\/(go|java|python)\//.exec(source)?.[1];
  const tested = /\/(go|java|python)\b[\w-]*\.test\.ts$/.exec(test)?.[1];
  return driver !== undefined && tested !== undefined && tested !== driver;
}

/** Takes the guards in their order, and skips each that no longer fits, or whose file is already taken in another form. */
export function fitIntoBudget(guards: readonly Guard[], seconds: number): { chosen: Guard[]; leftOut: Guard[] } {
  const chosen: Guard[] = [];
  const leftOut: Guard[] = [];
  let left = seconds;
  for (const guard of guards) {
    const repeats = ({ name, file, titles }: Guard): boolean =>
      name === guard.name || (file === guard.file && !(titles && guard.titles));
    if (chosen.some(repeats) || leftOut.some(({ name }) => name === guard.name)) continue;
    const fits = guard.seconds <= left || chosen.length === 0;
    (fits ? chosen : leftOut).push(guard);
    if (fits) left -= guard.seconds;
  }
  return { chosen, leftOut };
}

/**
 * The names of a file's guards, from the file itself out to its module: at each place those in guards.ts, and then the
 * tests in the same place below `test/`. Outside of all modules, any test that reads the file will do.
 */
export function listNames(source: string): readonly string[] {
  const places = source.split('/').map((_, up, parts) => parts.slice(0, parts.length - up).join('/'));
  const keysOf = (place: string): string[] => Object.keys(GUARDS).filter((key) => path.posix.matchesGlob(place, key));
  const outermost = places.findLastIndex((place) => keysOf(place).length > 0);
  if (outermost < 0) return ['**/*'];
  return places.slice(0, outermost + 1).flatMap((place) => {
    const named = keysOf(place).flatMap((key) => GUARDS[key]!.flatMap((name) => fillIn(name, place, source)));
    const mirror = mirrorOf(place);
    return [...named, mirror, ...(place === source ? [] : [`${mirror}/**/*`])];
  });
}

/** Repeats a name for each value of its variable. */
function fillIn(name: string, place: string, source: string): readonly string[] {
  const variable = /\$\w+/.exec(name)?.[0];
  if (variable === undefined) return [name];
  const values = variable === '$folder' ? [path.posix.basename(place)] : findSubjects(variable, place, source);
  return values.map((value) => name.replace(variable, value));
}

const SCENES: Readonly<Record<string, string>> = {
  $topic: 'exercises/core/topics/*/scenarios/*.dsim',
  $simulator: 'exercises/core/simulators/*/*.dsim',
};

function findSubjects(variable: string, place: string, source: string): readonly string[] {
  const all = listDefinitions();
  // A folder that is no simulation, such as `atomic-commitment`, is part of those that import from it.
  const own = all.filter((file) => path.posix.dirname(file) === place);
  const definitions = own.length > 0 ? own : all.filter((file) => dependsOn(file, [source]));
  const types = definitions.map(typeOf);
  const scenes = SCENES[variable];
  if (scenes === undefined) return types;
  const runsOne = (scene: string): boolean =>
    types.includes(/^\s*system\s+([\w-]+)/m.exec(readFileSync(inProject(scene), 'utf8'))?.[1] ?? '');
  return [...new Set(testFiles(scenes).flatMap((scene) => (runsOne(scene) ? scene.split('/')[3]! : [])))];
}

/** The files that a name in guards.ts matches: tests, and transcripts. */
export function matchName(name: string): readonly string[] {
  const pattern = `test/${name.replace(/: .*/, '')}`;
  const texts = name.startsWith('transcripts/') ? testFiles(`${pattern}.txt`) : [];
  return [...testFiles(`${pattern}.test.ts`), ...texts.filter((text) => text.split('/').length === 4)];
}

function resolveName(name: string, source: string): readonly Guard[] {
  const [, word] = name.split(': ');
  const files = matchName(name);
  const tests = files.filter((file) => file.endsWith('.test.ts') && canRunFor(source).has(file));
  const texts = files.filter((file) => file.endsWith('.txt')).map(transcript);
  if (word !== undefined) return tests.map((test) => testsAbout(word, test));
  return [...(name.includes('*') ? rankByImports(tests, source) : tests.map(wholeFile)), ...texts];
}

/** Leaves out the tests that can't load the file. The quick ones come first, and among them the closest. */
function rankByImports(tests: readonly string[], source: string): readonly Guard[] {
  return tests
    .map((test) => ({ ...wholeFile(test), distance: opensBrowser(test) ? 0 : countImportsBetween(test, source) }))
    .filter(({ distance }) => distance < Infinity)
    .sort((a, b) => Number(isLong(a)) - Number(isLong(b)) || a.distance - b.distance || a.seconds - b.seconds);
}

let runnable: { readonly inNode: ReadonlySet<string>; readonly all: ReadonlySet<string> } | undefined;

/** Only a panel's file is worth a build and a browser. */
function canRunFor(source: string): ReadonlySet<string> {
  runnable ??= { inNode: new Set(nodeTests()), all: new Set([...nodeTests(), ...browserTests()]) };
  return source.startsWith('webviews/') ? runnable.all : runnable.inNode;
}

function isLong({ seconds }: Guard): boolean {
  return seconds >= LONG_JOB_SECONDS;
}

function wholeFile(file: string): Guard {
  const usual = isSweep(file) || opensBrowser(file) ? SECONDS_OF.other : SECONDS_OF.unitTest;
  // A test is in the second half because it's long, so without a record it can't be assumed to fit.
  return { name: file, file, seconds: times[file] ?? (isInSecondHalf(file) ? Infinity : usual) };
}

/** A part takes its share of its file's time, and as long as a unit test to load. */
function partOf(file: string, parts: number, part: Pick<Guard, 'name' | 'titles'>): Guard {
  return { ...part, file, seconds: wholeFile(file).seconds / parts + SECONDS_OF.unitTest };
}

function transcript(text: string): Guard {
  const name = text.slice('test/transcripts/'.length, -'.txt'.length);
  const siblings = testFiles(`${path.posix.dirname(text)}/*.txt`);
  return partOf(findPlayers(name)[0]!, siblings.length, { name: text, titles: titlesOf([name]) });
}

function testsAbout(word: string, file: string): Guard {
  const titles = String.raw`(?<![\w-])${word}(?![\w-])`;
  return partOf(file, listDefinitions().length, { name: `${file} (${word})`, titles });
}
