/** The steps of a started exercise, as a checklist above its instructions. */
import { stepsOf } from '../../../course/pack/exercise-steps.ts';
import { caseStates } from '../../../course/progress/progress.ts';
import type { FoundExercise } from '../course/catalog.ts';
import type { ProgressService } from '../course/progress-service.ts';
import type { VsCode } from '../host.ts';
import { escapeHtml } from '../panels/shell.ts';
import { wordingFor } from './pack-content.ts';

/** Safe HTML in which the first step that doesn't pass has its task; empty if there are no steps. */
export async function renderSteps(
  { l10n }: VsCode,
  found: FoundExercise,
  progress: ProgressService['current'],
): Promise<string> {
  const { packId, topicId, exerciseId: itemId, cases } = found.exercise;
  const steps = stepsOf(cases);
  if (steps.length === 0) return '';
  const states = caseStates(progress, { kind: 'exercise', packId, topicId, itemId });
  const passes = (id: string): boolean => states[id] === 'passed';
  const current = steps.find(({ caseIds }) => !caseIds.every(passes))?.number ?? Infinity;
  const wording = await wordingFor(found);
  const items = steps.map(({ number, title, task, caseIds }) => {
    if (number !== current) return `<li>${escapeHtml(title)}${number < current ? ' ✓' : ''}</li>`;
    const count = l10n.t('{0} of {1} tests pass', caseIds.filter(passes).length, caseIds.length);
    return `<li aria-current="step"><b>${escapeHtml(title)}</b> · ${escapeHtml(count)}<br>${escapeHtml(wording(task))}</li>`;
  });
  return `<ol class="instructions-steps" aria-label="${escapeHtml(l10n.t('Steps'))}">${items.join('')}</ol>`;
}
