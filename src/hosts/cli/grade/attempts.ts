/** Chooses among several attempts in one submission, and says which has counted. */
import { listed } from '../../../shared/util/text.ts';
import type { Exercise } from './exercise.ts';
import { pointsOf, type Grade } from './grades.ts';
import { isShown } from './release.ts';
import type { Attempt, Code } from './submissions.ts';

/** Each attempt costs a run of the visible cases. */
const MAX_TRIED = 3;

/**
 * Grades the attempt that earns the most points in the visible cases, or the first among equals. The other cases have
 * no say, so that more attempts don't mean more tries at them.
 * @param grade grades code on the cases with these ids
 */
export async function gradeBestAttempt(
  attempts: readonly Attempt[],
  { cases }: Pick<Exercise, 'cases'>,
  grade: (code: Code, cases: readonly string[]) => Promise<Grade>,
): Promise<{ readonly code: Code; readonly grade: Grade }> {
  const visible = cases.filter((each) => isShown(each, 'visible'));
  let best = { attempt: attempts[0]!, points: 0 };
  for (const attempt of visible.length > 0 ? attempts.slice(0, MAX_TRIED) : []) {
    const trial = await grade(attempt.code, idsOf(visible));
    // Without this attempt's result, the choice would be a guess.
    if (trial.isPending) return { code: attempt.code, grade: trial };
    const points = pointsOf(visible, trial);
    if (points > best.points) best = { attempt, points };
  }
  const { code, origin } = best.attempt;
  const others = attempts.filter((each) => each !== best.attempt).map((each) => each.origin);
  return { code, grade: { ...(await grade(code, idsOf(cases))), attempts: { counted: origin, others } } };
}

function idsOf(cases: Exercise['cases']): readonly string[] {
  return cases.map(({ id }) => id);
}

/** Says which attempt has counted. The list is empty if there was only one. */
export function describeAttempts({ attempts }: Grade): readonly string[] {
  if (!attempts) return [];
  return [`Of several attempts, ${attempts.counted} was graded, and not ${listed(attempts.others, 'or')}.`];
}
