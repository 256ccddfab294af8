/** The wait from Run Tests after an edit to the result of the learner's current step, with a grader as in the editor. */
import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { inProject } from '#scripts/lib/project.ts';
import { readSources } from '#course/grader/exercise-files.ts';
import { languages } from '#course/grader/languages/language.ts';
import { findToolchainProblem } from '#course/grader/languages/toolchain.ts';
import type { CaseResult, Grader, GradeRequest, SourceFile } from '#course/grader/verdict.ts';
import { bonusOf } from '#course/pack/exercises/bonus.ts';
import { stepsOf } from '#course/pack/exercises/steps.ts';
import { nodeFiles } from '#course/pack/files/node-files.ts';
import type { PackExercise } from '../../course/grader/pack-exercises.ts';
import { stopwatch } from './rows.ts';

/** The titles of the languages, by their ids. */
export const LANGUAGES = { typescript: 'TypeScript', python: 'Python', java: 'Java', go: 'Go' };

/** What the tables call the exercises, by their ids. */
export const EXERCISES = {
  'circuit-breaker': 'circuit breaker',
  'idempotent-payments': 'payments',
  'saga-orchestrator': 'saga',
  'event-store': 'event store',
  projection: 'projection',
  'raft-election': 'Raft election',
  'raft-log': "Raft's log",
  'kv-service': 'key-value service',
  'kv-snapshots': 'its snapshots',
  'kv-shards': 'its shards',
};

/** The time allowed for the next processes to get ready, as they do while a learner types, in milliseconds. */
const PAUSE = 500;

/** Edits that make a Raft server compare only the lengths of logs, which only the last step notices. */
const LATE_BUGS = {
  typescript: ['lastLogTerm > own', 'logLength >= this.#log.length'],
  python: ['(request.last_log_term, request.log_length) >=', '(self._last_log_term, request.log_length) >='],
  java: ['request.lastLogTerm() > own', 'request.logLength() >= log.size()'],
  go: ['request.LastLogTerm > s.lastLogTerm()', 'request.LogLength >= len(s.log)'],
};

const LOCKS = /synchronized (\(this\) )?|^.*\.mu\.(Lock|Unlock)\(\)$/gm;

interface Situation {
  readonly title: string;
  readonly part: 'starter' | 'solution';
  readonly passes: boolean;
  /** Whether the learner has started the bonus step, whose tests search for data races. */
  readonly isBonus?: true;
  /** The only exercise that has this situation. */
  readonly exercise?: string;
  /** Returns a file's text in this situation, or undefined if the language doesn't have it. */
  readonly rewrite?: (file: SourceFile, language: string) => string | undefined;
}

export const SITUATIONS: Record<string, Situation> = {
  first: { title: 'the first step fails', part: 'starter', passes: false, exercise: 'circuit-breaker' },
  last: { title: 'the last step passes', part: 'solution', passes: true },
  failing: {
    title: 'the last step fails',
    part: 'solution',
    passes: false,
    exercise: 'raft-election',
    rewrite: ({ text }, language) => text.replace(LATE_BUGS[language][0], LATE_BUGS[language][1]),
  },
  bonus: { title: 'the search for data races finds none', part: 'solution', passes: true, isBonus: true },
  race: {
    title: 'the search finds a data race',
    part: 'solution',
    passes: false,
    isBonus: true,
    rewrite: ({ text }) => text.replaceAll(LOCKS, ''),
  },
  ordinary: {
    title: 'the last step passes, with a second solution',
    part: 'solution',
    passes: true,
    exercise: 'saga-orchestrator',
    rewrite(file) {
      const other = inProject(`test/bench/ordinary/${file.path}`);
      return existsSync(other) ? readFileSync(other, 'utf8') : undefined;
    },
  },
};

/** A version's grader, with its own exercises and languages. */
export interface Version {
  readonly grader: Grader;
  readonly exercises: readonly PackExercise[];
  readonly languages: typeof languages;
}

/** A grading that a learner has asked for, and the cases of the step that they wait for. */
export interface Trial {
  readonly request: GradeRequest;
  readonly stepIds: readonly string[];
  readonly passes: boolean;
}

/** The keys that `only` names, or all if it names none of them. */
export function chooseIds(all: object, only: readonly string[] = []): string[] {
  const ids = Object.keys(all);
  return ids.some((id) => only.includes(id)) ? ids.filter((id) => only.includes(id)) : ids;
}

/** Says what to install for a language. */
export async function findProblemWith(languageId: string): Promise<string | undefined> {
  const language = languages.find(({ id }) => id === languageId);
  return language && findToolchainProblem(language);
}

export const importFrom = (checkout: string, file: string) => import(pathToFileURL(path.join(checkout, file)).href);

/** Starts a checkout's grader, and lets it build what all solutions in a language share. */
export async function openVersion(
  checkout: string,
  languageId: string,
  cores = availableParallelism(),
): Promise<Version> {
  const { sourceGrader } = await importFrom(checkout, 'test/course/grader/support.ts');
  const version = {
    grader: sourceGrader({ warm: true, cores }),
    exercises: (await importFrom(checkout, 'test/course/grader/pack-exercises.ts')).packExercises,
    languages: (await importFrom(checkout, 'src/course/grader/languages/language.ts')).languages,
  };
  await waitForStep(version.grader, (await prepare(version, 'circuit-breaker', languageId, SITUATIONS['first']))!);
  return version;
}

/** Edits the code, and pauses. @returns undefined if the exercise doesn't have this situation in this language */
export async function prepare(
  version: Version,
  id: string,
  languageId: string,
  situation: Situation,
): Promise<Trial | undefined> {
  const { part, passes, isBonus, exercise: only = id, rewrite = ({ text }) => text } = situation;
  const exercise = version.exercises.find((each) => each.id === id)!;
  const { folder, entry, exports, limits } = exercise;
  const bonus = isBonus && bonusOf({ ...exercise, language: languageId });
  const cases = [...exercise.cases, ...(bonus?.cases ?? [])];
  const language = version.languages.find((each) => each.id === languageId);
  const home = language ? `languages/${languageId}/` : '';
  if (only !== id || (isBonus && !bonus) || !existsSync(path.join(folder, home))) return undefined;
  const sources: SourceFile[] = [];
  for (const file of await readSources(nodeFiles(folder), home + part, '', language?.extension)) {
    const text = rewrite(file, languageId);
    if (text === undefined) return undefined;
    // No cache may have the edited file.
    sources.push({ ...file, text: `${text}\n${languageId === 'python' ? '#' : '//'} ${crypto.randomUUID()}\n` });
  }
  const tests = await exercise.tests();
  const request = {
    exerciseId: id,
    entry,
    exports,
    limits,
    language,
    tests,
    sources,
    cases: cases.map((c) => c.id),
    independentRuns: cases.filter((c) => c.independentRuns).map((c) => c.id),
  };
  await setTimeout(PAUSE);
  const stepIds = bonus?.cases.map((c) => c.id) ?? stepsOf(cases).at(part === 'starter' ? 0 : -1)!.caseIds;
  return { request, stepIds, passes };
}

/** Asks for all cases, as the editor does, and cancels the rest once the step has its result. @returns the seconds */
export async function waitForStep(grader: Grader, { request, stepIds, passes }: Trial) {
  const states = new Map<string, CaseResult['state']>();
  const stop = new AbortController();
  const elapsed = stopwatch();
  let seconds: number | undefined;
  const findUnpassed = () => stepIds.find((id) => states.get(id) !== 'passed');
  const onResult = ({ id, state }: CaseResult): void => {
    if (seconds !== undefined) return;
    states.set(id, state);
    const unpassed = findUnpassed();
    if (unpassed !== undefined && !states.has(unpassed)) return;
    seconds = elapsed();
    stop.abort();
  };
  const { outcome } = await grader.grade(request, {
    signal: stop.signal,
    urgent: { cases: stepIds, onResult },
    onEvent: (event) => event.kind === 'case-ended' && onResult(event.result),
  });
  if (seconds === undefined || 'message' in outcome) throw new Error(`The grading ended ${JSON.stringify(outcome)}.`);
  if (passes !== (findUnpassed() === undefined))
    throw new Error(`The step of ${request.exerciseId} should ${passes ? 'pass' : 'fail'}: ${[...states].join(' ')}`);
  return seconds;
}
