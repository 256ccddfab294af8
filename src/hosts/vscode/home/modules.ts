/** A line of "Where you stand" for each module: how many of the plan's tasks in it are done. */
import { topicOf, type Task } from '../../../course/plan/task.ts';
import { isGap } from '../../../course/progress/weaknesses.ts';
import { shortTitle } from '../course/plan-lines.ts';
import type { VsCode } from '../host.ts';
import type { PathView } from './path.ts';
import { noteOnNext, type Candidate, type StandingRowData } from './standing-row.ts';

export function listModuleRows(vscode: VsCode, candidate: Candidate, path: PathView): StandingRowData[] {
  const { l10n } = vscode;
  const { packs, agenda } = candidate;
  const gaps = agenda.plan.weaknesses.filter(isGap).flatMap(({ topic }) => topic ?? []);
  return packs
    .flatMap(({ modules }) => modules)
    .flatMap((module) => {
      const tally = path.tally(module);
      if (tally.of === 0) return [];
      const revisit = gaps.find(
        (topic) => module.topics.includes(topic) && path.standingOf(topic).state === 'completed',
      );
      const isInModule = (task: Task): boolean =>
        task.kind !== 'say' && module.topics.some((topic) => topic === topicOf(task));
      return {
        title: { label: module.title },
        ...tally,
        note: revisit
          ? [`${l10n.t('Revisit')} `, { label: shortTitle(revisit), command: path.commandToRevisit(revisit) }]
          : agenda.hasDate
            ? noteOnNext(vscode, candidate, isInModule)
            : [],
      };
    });
}
