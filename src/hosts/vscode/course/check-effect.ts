/** Tells a learner what their answers in the Quick Check mean for the plan. */
import type { DistributedSystemsTopic, Pack } from '../../../course/pack/model.ts';
import type { Plan } from '../../../course/plan/model.ts';
import { readQuickCheck } from '../../../course/plan/quick-check.ts';
import { isOpen } from '../../../course/progress/path.ts';
import { lessonKey, type Progress } from '../../../course/progress/progress.ts';
import type { VsCode } from '../host.ts';
import { shortTitle } from './plan-lines.ts';

export function describeCheckEffect(
  { l10n }: VsCode,
  { path }: Plan,
  progress: Progress,
  packs: readonly Pack[],
): string[] {
  const { known, missed } = readQuickCheck(progress, packs);
  const describe = (
    topics: readonly DistributedSystemsTopic[],
    isPlanned: boolean,
    sentence: (titles: string) => string,
  ) => {
    const named = topics
      .filter((topic) => topic.lesson !== null && isOpen(progress, lessonKey(topic)))
      .filter((topic) => path.some((task) => task.kind === 'learn' && task.topic === topic) === isPlanned);
    return named.length === 0 ? [] : [sentence(named.map(shortTitle).join('; '))];
  };
  const lines = [
    ...describe(missed, true, (titles) => l10n.t('Lessons in your plan for what you missed: {0}.', titles)),
    ...describe(missed, false, (titles) =>
      l10n.t('Lessons for what you missed that your plan has no time for: {0}.', titles),
    ),
    ...describe(known, false, (titles) =>
      l10n.t('Lessons that your plan skips, because you answered right: {0}.', titles),
    ),
  ];
  return lines.length > 0 ? lines : [l10n.t('The lessons in your plan stay the same.')];
}
