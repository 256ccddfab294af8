/** A line of "Where you stand" for each module: how many of the plan's topics are completed, and what to do next. */
import { topicOf, type Task } from '../../../course/plan/task.ts';
import { isCompleted } from '../../../course/progress/path.ts';
import { lessonKey } from '../../../course/progress/progress.ts';
import { shortTitle } from '../course/plan-lines.ts';
import type { VsCode } from '../host.ts';
import type { PathView } from './path.ts';
import { noteOn, noteOnNext, type Candidate, type Row } from './standing-row.ts';

export function listModuleRows(vscode: VsCode, candidate: Candidate, path: PathView): Row[] {
  const { l10n } = vscode;
  const { packs, progress, agenda } = candidate;
  return packs
    .flatMap(({ modules }) => modules)
    .flatMap((module) => {
      const topics = path.topicsOf(module, agenda.scope.counted).map((topic) => ({ topic, ...path.standingOf(topic) }));
      const [done, of] = [
        topics.filter(({ state }) => state === 'completed' || state === 'mastered').length,
        topics.length,
      ];
      if (of === 0) return [];
      // A mock or the Quick Check can leave a miss in a topic that the learner has yet to study.
      const missed = topics
        .filter((each) => each.missed > 0)
        .filter(({ topic }) => topic.lesson === null || isCompleted(progress, lessonKey(topic)))
        .map(({ topic }) => ({ label: shortTitle(topic), command: path.commandToRevisit(topic) }));
      const isInModule = (task: Task): boolean =>
        task.kind !== 'say' && module.topics.some((topic) => topic === topicOf(task));
      return {
        title: { label: module.title },
        done,
        of,
        count: of === 1 ? l10n.t('{0} of 1 topic', done) : l10n.t('{0} of {1} topics', done, of),
        note:
          noteOn(vscode, l10n.t('Revisit'), missed) ??
          noteOnNext(vscode, candidate, isInModule, (task) => shortTitle(topicOf(task)!)) ??
          [],
      };
    });
}
