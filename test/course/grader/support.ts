/** Helpers for the grader's tests, which create a grader and build requests from short texts. */
import { labChild } from '#scripts/lib/lab-child.ts';
import { createGrader, type GraderOptions } from '#course/grader/grader.ts';
import type { Language } from '#course/grader/languages/language.ts';
import type { CaseResult, Grader, GradeRequest, SourceFile, Verdict } from '#course/grader/verdict.ts';

export const childScript = labChild();

/** A grader that reuses its children serves many tests, so it also keeps Java's compiler running, as the editor's does. */
export function sourceGrader(options: Partial<GraderOptions> = {}): Grader {
  return createGrader({ childScript, warm: options.reuse ?? false, ...options });
}

/**
 * The grader confirms a compiler's error with an empty cache, for which Go compiles its standard library again. This
 * spares that half minute to tests of the error's message. machine-faults.test.ts tests the confirmation itself.
 */
export function withUsualCache({ cacheVariable: _, ...language }: Language): Language {
  return language;
}

/** A time limit that only endless code reaches, however slow the machine is. */
export const PATIENT = 100;

/** @param learner text of the learner's index.ts @param cases the properties of the object that `cases` takes */
export function request(learner: string, cases: string, more: Partial<GradeRequest> = {}): GradeRequest {
  return {
    exerciseId: 'sample',
    entry: 'index.ts',
    exports: [],
    sources: [file('index.ts', learner)],
    tests: [file('tests/index.ts', `import { cases } from 'dsim/grading';\nexport default cases({ ${cases} });`)],
    cases: [...cases.matchAll(/^\s*'?([\w-]+)'?: \(t\)/gm)].map(([, id]) => id ?? ''),
    limits: { seconds: PATIENT, memory: 128 },
    ...more,
  };
}

export function file(path: string, text: string): SourceFile {
  return { path, text };
}

export function resultOf(verdict: Verdict, id: string): CaseResult {
  const result = verdict.cases.find((candidate) => candidate.id === id);
  if (!result) throw new Error(`There is no result of ${id}: ${JSON.stringify(verdict)}`);
  return result;
}

/** Calls `f` of the learner's class `A`, in one case for each argument. */
export function calling(learner: string, names: readonly string[]): GradeRequest {
  const cases = names.map(
    (name) => `${name}: (t) => t.expect.equal(t.learner.create('A', t.learner.store).call('f', '${name}'), 1, 'f'),`,
  );
  return request(learner, cases.join('\n'), { limits: { seconds: PATIENT, memory: 32 } });
}

export function timeless<Value>(value: Value): Value {
  return JSON.parse(JSON.stringify(value, (key, item: unknown) => (key === 'durationMs' ? 0 : item))) as Value;
}
