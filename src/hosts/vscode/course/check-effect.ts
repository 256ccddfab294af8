/** Tells a learner what their answers in the Quick Check mean for the plan. */
import { listCheckMisses } from '../../../course/mistakes/record.ts';
import type { Pack } from '../../../course/pack/model.ts';
import type { Plan } from '../../../course/plan/model.ts';
import type { Progress } from '../../../course/progress/progress.ts';
import type { VsCode } from '../host.ts';
import { shortTitle } from './plan-lines.ts';

export function describeCheckEffect(
  { l10n }: VsCode,
  { path }: Plan,
  progress: Progress,
  packs: readonly Pack[],
): string[] {
  const missed = [...new Set(listCheckMisses(progress, packs).map(({ topic }) => topic))];
  const describe = (isPlanned: boolean, sentence: (titles: string) => string): string[] => {
    const named = missed.filter(
      (topic) => path.some((task) => task.kind === 'learn' && task.topic === topic) === isPlanned,
    );
    return named.length === 0 ? [] : [sentence(named.map(shortTitle).join('; '))];
  };
  const lines = [
    ...describe(true, (titles) => l10n.t('Lessons in your plan for what you missed: {0}.', titles)),
    ...describe(false, (titles) => l10n.t('Not in your plan: {0}.', titles)),
  ];
  return lines.length > 0 ? lines : [l10n.t('The lessons in your plan stay the same.')];
}
