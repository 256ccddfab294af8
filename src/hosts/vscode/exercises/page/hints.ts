import type { ExerciseCase } from '../../../../course/pack/model.ts';
import type { FailedTest } from '../../testing/failing-runs.ts';
import { findHint, findUnaskedHint } from '../../testing/messages.ts';

/**
 * Lists the hints on offer, from the gentlest to the plainest, without the one that the failure shows anyway.
 * @param ids the cases that the learner is working on. Without them, the general hints come first
 */
export function listHints(
  cases: readonly ExerciseCase[],
  ids: readonly string[] | undefined,
  general: readonly string[],
  failed: FailedTest | undefined,
): readonly string[] {
  const ofCases = cases.filter(({ id }) => ids?.includes(id) ?? true).flatMap(({ hints = [] }) => hints);
  const own = failed && findHint(failed.copy, failed.result);
  const shown = failed && findUnaskedHint(failed.copy, failed.result);
  const hints = ids ? [...(own ? [own] : []), ...ofCases, ...general] : [...general, ...ofCases];
  return [...new Set(hints)].filter((hint) => hint !== shown);
}
