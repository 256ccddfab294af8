/**
 * Finds tests whose checks rely on a fault or a command that shrinking removes. Learners would open a failing run that
 * no program can pass, and look there for a bug.
 */
import type { Schedule } from '../../engine/sim/schedule.ts';
import { failsCheck } from '../../course/grader/story.ts';
import type { CaseResult, GradeOptions, GradeRequest, SourceFile, Verdict } from '../../course/grader/verdict.ts';

type Grade = (
  request: Pick<GradeRequest, 'sources'> & Partial<GradeRequest>,
  onEvent?: GradeOptions['onEvent'],
) => Promise<Verdict>;

/**
 * Shrinks the run in which a wrong program fails, and lets the solution take it.
 * @returns the solution's failure, if it fails the shrunk run but not the whole one
 */
export async function findFailureInShrunkRun(
  failure: CaseResult,
  wrong: readonly SourceFile[],
  solution: readonly SourceFile[],
  grade: Grade,
): Promise<CaseResult | undefined> {
  // A run in which the code throws shows its bug, however little else happens.
  if (!failure.hasRun || !failsCheck(failure)) return undefined;
  const request = { cases: [failure.id], seed: failure.seed };
  const runs: { readonly simulation: number; readonly schedule: Schedule }[] = [];
  await grade({ ...request, sources: wrong, record: { schedule: null } }, (event) => {
    if (event.kind === 'recorded') runs.push({ simulation: event.simulation, schedule: event.run.schedule });
  });
  const [whole, shrunk] = runs;
  if (!whole || !shrunk) return undefined;
  const runSolution = async (replay: typeof whole): Promise<CaseResult | undefined> =>
    (await grade({ ...request, sources: solution, replay, untilFailure: true })).cases[0];
  const result = await runSolution(shrunk);
  // A test may aim its faults at what a program did before. Then even the whole run doesn't fit the solution.
  return result?.state === 'failed' && (await runSolution(whole))?.state === 'passed' ? result : undefined;
}
