import type { GradeRequest } from '../../../course/grader/verdict.ts';
import { wordsOf } from '../../../course/pack/exercise-words.ts';
import { requireComputer } from '../computer.ts';
import { languageOf } from '../exercises/languages.ts';
import { readTests } from '../exercises/pack-content.ts';
import { readSources } from '../exercises/sources.ts';
import type { VsCode } from '../host.ts';
import { readSetting } from '../settings.ts';
import type { GradableCopy } from './items.ts';

/** Builds a request to grade some cases of a learner's exercise, with its files as they are now. */
export async function buildGradeRequest(
  vscode: VsCode,
  { folder, found }: GradableCopy,
  cases: readonly string[],
): Promise<GradeRequest> {
  const { readOwnLanguage } = await import('../exercises/own-language.ts');
  const language = (await readOwnLanguage(vscode, folder)) ?? languageOf(found.exercise);
  if (language) requireComputer(vscode, language.title);
  const [sources, tests] = await Promise.all([readSources(vscode, folder, language), readTests(found)]);
  const { exerciseId, entry, exports, limits } = found.exercise;
  return {
    exerciseId,
    entry,
    exports,
    language,
    sources,
    tests,
    words: wordsOf(found.exercise),
    cases,
    limits: { ...limits, seconds: limits.seconds * readSetting(vscode, 'timeLimitFactor') },
  };
}
