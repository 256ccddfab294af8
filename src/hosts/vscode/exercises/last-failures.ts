/** Keeps the failures of a copy's latest run, so that its page explains them after a window reload as it did before. */
import * as v from 'valibot';
import type { CaseResult } from '../../../course/grader/verdict.ts';
import { digestOf } from '../../../engine/sim/digest.ts';
import { PRODUCT_VERSION } from '../../../shared/util/version.ts';
import type { Kept } from '../course/kept-files.ts';
import type { VsCode } from '../host.ts';
import type { ExerciseTesting } from '../testing/controller.ts';
import { isFailure } from '../testing/copy-results.ts';
import type { GradableCopy } from '../testing/items.ts';
import { buildGradeRequest } from '../testing/request.ts';
import type { GradedRun } from '../testing/run.ts';
import { readTests } from './pack-content.ts';

interface Services {
  readonly vscode: VsCode;
  readonly testing: ExerciseTesting;
  readonly failures: Kept;
}

/** The most characters of JSON to keep for a copy. The failure that the page shows comes first. */
const LARGEST_RECORD = 2_000_000;

const Stored = v.object({
  /** The results have the grader's internal format, which another version may not share. */
  version: v.literal(PRODUCT_VERSION),
  /** The digest of the tests that have failed. */
  tests: v.string(),
  sources: v.array(v.object({ path: v.string(), text: v.string() })),
  more: v.optional(v.number()),
  failedId: v.optional(v.string()),
  isLoadError: v.optional(v.boolean(), false),
  stoppedAfter: v.optional(v.number()),
  failures: v.array(
    v.object({
      result: v.custom<CaseResult>((value) => v.is(v.object({ id: v.string(), message: v.string() }), value)),
      printed: v.array(v.string()),
    }),
  ),
});

export async function saveFailures({ testing, failures: store }: Services, graded: GradedRun): Promise<void> {
  const { copy, failedId, isLoadError, stoppedAfter, problem } = graded;
  if (problem !== undefined) return;
  const [shown] = testing.failingRuns.failedIn(copy, failedId);
  if (!shown) return forgetFailures(store, copy);
  const { sources, more } = shown;
  const others = testing.failingRuns.failedIn(copy).filter((each) => each !== shown && each.sources === sources);
  let room = LARGEST_RECORD - JSON.stringify(sources).length;
  const failures = [shown, ...others]
    .map(({ result, printed }) => ({ result, printed }))
    .filter((failure) => (room -= JSON.stringify(failure).length) >= 0);
  if (failures.length === 0) return forgetFailures(store, copy);
  const tests = digestOf(await readTests(copy.found));
  const record = { version: PRODUCT_VERSION, tests, sources, more, failedId, isLoadError, stoppedAfter, failures };
  await store.update(keyOf(copy), record);
}

export async function forgetFailures(store: Kept, copy: GradableCopy): Promise<void> {
  await store.update(keyOf(copy), undefined);
}

/**
 * Makes the kept failures known again, unless this window has newer ones.
 * @returns the end of their run, if it still describes the copy
 */
export async function restoreFailures(services: Services, copy: GradableCopy): Promise<GradedRun | undefined> {
  const { vscode, testing, failures: store } = services;
  const stored = v.safeParse(Stored, store.get(keyOf(copy)));
  if (!stored.success) return undefined;
  const { tests, sources, more, failedId, isLoadError, stoppedAfter } = stored.output;
  const current = await buildGradeRequest(vscode, copy, []).catch(() => undefined);
  if (!current || digestOf(current.tests) !== tests || testing.running.in(copy.folder)) return undefined;
  // Resetting the progress takes back a test's failure. An error in loading the code was never part of the progress.
  const states = testing.copyResults.of(copy);
  const failures = stored.output.failures.filter(({ result }) => isLoadError || isFailure(states[result.id]));
  if (failures.length === 0) return undefined;
  if (testing.failingRuns.failedIn(copy).length === 0) {
    const request = { ...current, sources, more };
    for (const { result, printed } of failures) testing.failingRuns.ended(copy, request, result, printed);
  }
  return { copy, failedId, isLoadError, stoppedAfter };
}

function keyOf({ folder }: GradableCopy): string {
  return folder.toString();
}
