/** Stores a run's results, and tells whether they have completed a step or the exercise. */
import type { CaseResult } from '../../../course/grader/verdict.ts';
import { currentStep } from '../../../course/pack/exercise-steps.ts';
import { exerciseKey } from '../../../course/progress/exercises.ts';
import { itemState } from '../../../course/progress/progress.ts';
import type { ProgressService } from '../course/progress-service.ts';
import type { Rounds } from '../exercises/rounds.ts';
import type { VsCode } from '../host.ts';
import type { CaseStates, CopyResults } from './copy-results.ts';
import type { GradableCopy } from './items.ts';
import { recordRound } from './round-results.ts';

export interface AchievementServices {
  readonly vscode: VsCode;
  readonly progress: ProgressService;
  readonly copyResults: CopyResults;
  readonly rounds: Rounds;
}

export interface Achievement {
  /** A message that names the step that this run has completed. The last step has none. */
  readonly news?: string | undefined;
  /** Whether all tests pass for the first time. In a coding round, only the current part's tests count. */
  readonly isNewlySolved?: boolean;
}

export async function saveResults(
  services: AchievementServices,
  copy: GradableCopy,
  results: readonly CaseResult[],
): Promise<Achievement> {
  const achievement = await saveStates(services, copy, Object.fromEntries(results.map(({ id, state }) => [id, state])));
  return copy.found.exercise.round ? recordRound(services.vscode, services.rounds, copy, results) : achievement;
}

export async function saveStates(
  { vscode, progress, copyResults }: AchievementServices,
  copy: GradableCopy,
  states: CaseStates,
): Promise<Achievement> {
  const isDone = (): boolean => itemState(progress.current, exerciseKey(copy.found.exercise)) === 'done';
  const wasDone = isDone();
  const news = describeAdvance(vscode, copy, copyResults.of(copy), states);
  await copyResults.record(copy, states);
  return { news, isNewlySolved: isDone() && !wasDone };
}

/** Names the step that new results have completed, unless it is the last one. */
export function describeAdvance(
  { l10n }: VsCode,
  { found: { exercise } }: GradableCopy,
  before: CaseStates,
  added: CaseStates | undefined,
): string | undefined {
  const from = currentStep(exercise.cases, before)?.number ?? Infinity;
  const to = currentStep(exercise.cases, { ...before, ...added })?.number ?? 0;
  return to > from ? l10n.t('Step {0} is done.', to - 1) : undefined;
}
