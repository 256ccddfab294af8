/** The card "Where you stand": whether the learner keeps up, and how far they are in each round and module. */
import { topicOf, type Task } from '../../../course/plan/task.ts';
import type { PlanState, StandingRow } from '../../../shared/contract/course/home.ts';
import type { VsCode } from '../host.ts';
import type { HomeActions } from './actions.ts';
import { listModuleRows } from './modules.ts';
import type { PathView } from './path.ts';
import { listRoundRows } from './rounds.ts';
import type { Candidate, StandingRowData } from './standing-row.ts';

/** Returns null while the card would only show zeros. */
export function buildStanding(
  vscode: VsCode,
  candidate: Candidate,
  path: PathView,
  actions: HomeActions,
): PlanState['standing'] {
  const { l10n } = vscode;
  const { hasDate, plan, scope } = candidate.agenda;
  const [rounds, modules] = [listRoundRows(vscode, candidate), listModuleRows(vscode, candidate, path)];
  const hasNews = ({ done, note }: StandingRowData): boolean =>
    done > 0 || note.some((part) => typeof part !== 'string');
  const hasCompletedTopic = candidate.packs
    .flatMap(({ modules }) => modules)
    .flatMap((module) => path.topicsOf(module))
    .some((topic) => ['completed', 'mastered'].includes(path.standingOf(topic).state));
  if (plan.daysBehind + scope.dropped.length === 0 && !rounds.some(hasNews) && !hasCompletedTopic) return null;
  // Without a date, the modules lead, unless they would be a line of zeros above the practice that has been done.
  const [rows, folded] = hasDate || !hasCompletedTopic ? [rounds, modules] : [modules, rounds];
  const link = ({ title, note, ...row }: StandingRowData): StandingRow => ({
    ...row,
    title: actions.link(title),
    note: actions.linkAll(note),
  });
  const paces = [l10n.t('On schedule'), l10n.t('About a day behind')];
  const pace = paces[plan.daysBehind] ?? l10n.t('About {0} days behind', plan.daysBehind);
  const without = describeDropped(vscode, scope.dropped);
  return {
    pace: hasDate ? (without ? l10n.t('{0}, without {1}', pace, without) : pace) : '',
    rows: rows.map(link),
    folded: { title: folded === modules ? l10n.t('Modules') : l10n.t('Practice'), rows: folded.map(link) },
  };
}

/** A lesson stands for its experiment and its question, too. */
function describeDropped({ l10n }: VsCode, dropped: readonly Task[]): string {
  const lessons = dropped.filter(({ kind }) => kind === 'learn').map(topicOf);
  const { length: others } = dropped.filter((task) => !lessons.includes(topicOf(task)));
  const tasks = others === 1 ? l10n.t('1 task') : l10n.t('{0} tasks', others);
  if (lessons.length === 0) return others === 0 ? '' : tasks;
  const read = lessons.length === 1 ? l10n.t('1 lesson') : l10n.t('{0} lessons', lessons.length);
  if (others === 0) return read;
  return others === 1 ? l10n.t('{0} and 1 other task', read) : l10n.t('{0} and {1} other tasks', read, others);
}
