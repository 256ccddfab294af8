/** Turns a plan's tasks into lines, each with a label and the command that opens it. */
import type * as vscode from 'vscode';
import { refOf } from '../../../course/pack/design-drills/drill.ts';
import {
  isDone,
  sumTaskMinutes,
  listSkipKeys,
  type MockTask,
  type Task,
  type TopicTask,
} from '../../../course/plan/task.ts';
import { titleOf } from '../../../course/practice/interview.ts';
import { isOpen } from '../../../course/progress/path.ts';
import type { ItemKey, Progress } from '../../../course/progress/progress.ts';
import { stepWith } from '../../../course/progress/steps.ts';
import { commandOf } from '../commands.ts';
import type { VsCode } from '../host.ts';
import { commandTo } from './item-commands.ts';

export interface PlanLine extends TaskLabel {
  /** The task behind this line. If the line stands for a day's spoken questions, this is the first open one. */
  readonly task: Task;
  readonly minutes: number;
  readonly isDone: boolean;
  /** The items to mark as skipped in order to skip this line. The list is empty if it can't be skipped. */
  readonly skips: readonly ItemKey[];
}

interface TaskLabel {
  /** The word before the label, such as "Learn" or "Break". */
  readonly verb: string;
  readonly label: string;
  readonly command?: vscode.Command;
  /** The item that the command opens, if it belongs to a topic. */
  readonly item?: ItemKey;
}

/**
 * Describes a day's tasks. All questions to answer aloud share one line, which follows the lessons that prepare them.
 */
export function describeTasks(vscode: VsCode, progress: Progress, tasks: readonly Task[]): PlanLine[] {
  const spoken = tasks.filter((task): task is TopicTask => task.kind === 'say');
  const lines = tasks.filter(({ kind }) => kind !== 'say').map((task) => describeTask(vscode, progress, task));
  if (spoken.length === 0) return lines;
  const closingIndex = lines.findIndex(
    ({ task }) => task.kind === 'page' || (task.kind === 'mock' && task.isRehearsal),
  );
  return lines.toSpliced(closingIndex === -1 ? lines.length : closingIndex, 0, describeSpokenTasks(vscode, spoken));
}

export function describeTask(vscode: VsCode, progress: Progress, task: Task): PlanLine {
  const canSkip = 'items' in task || task.kind === 'check' || task.kind === 'assessment' || task.id === 'mock/course';
  const skips = canSkip ? listSkipKeys(task) : [];
  return { ...labelTask(vscode, progress, task), task, minutes: task.minutes, isDone: isDone(task), skips };
}

/** Returns a topic's title without its subtitle. */
export function shortTitle({ title }: { readonly title: string }): string {
  return title.split(': ')[0]!;
}

function describeSpokenTasks({ l10n }: VsCode, tasks: readonly TopicTask[]): PlanLine {
  const open = tasks.filter((task) => !isDone(task));
  const asked = open.length > 0 ? open : tasks;
  const { title } = tasks[0]!;
  const keys = asked.flatMap(({ items }) => items);
  const questions = keys.map(({ packId, topicId, itemId }) => `${packId}/${topicId}/${itemId}`);
  return {
    verb: l10n.t('Say'),
    label: tasks.length === 1 ? title : l10n.t('{0} (and {1} more)', title, tasks.length - 1),
    command: commandOf('practice', l10n.t('Answer aloud'), { questions }),
    task: asked[0]!,
    minutes: sumTaskMinutes(tasks),
    isDone: open.length === 0,
    skips: keys,
  };
}

function labelTask(vscode: VsCode, progress: Progress, task: Task): TaskLabel {
  const { l10n } = vscode;
  const line = (verb: string, command: vscode.Command): TaskLabel => ({ verb, label: command.title, command });
  switch (task.kind) {
    case 'check':
      return line(l10n.t('Check'), commandOf('practice', l10n.t('Quick Check'), { check: true }));
    case 'review':
      return {
        ...line(l10n.t('Review'), commandOf('practice', l10n.t('Review questions'))),
        label: l10n.t('What you missed, and what is due'),
      };
    case 'revisit': {
      const { title, packId, topicId } = task.topic;
      return line(
        l10n.t('Review'),
        commandOf('practice', l10n.t('Questions on {0}, from your mock', title), { packId, topicId }),
      );
    }
    case 'assessment': {
      const { packId, module } = task;
      const title = l10n.t('Assessment: {0}', module.title);
      return line(l10n.t('Check'), commandOf('takeAssessment', title, { packId, moduleId: module.moduleId }));
    }
    case 'stories':
      return line(l10n.t('Write'), commandOf('openStoryBank', l10n.t('Two stories from your work')));
    case 'behavioral':
      return line(l10n.t('Mock'), commandOf('behavioralRound', l10n.t('Behavioral round')));
    case 'project':
      return line(l10n.t('Write'), commandOf('openProject', l10n.t('A system that you built'), { step: 'story' }));
    case 'project-rehearsal':
      return line(l10n.t('Say'), commandOf('openProject', l10n.t('Your project deep dive'), { step: 'rehearsal' }));
    case 'brief':
      return line(l10n.t('Read'), commandOf('openProject', l10n.t("Your project's brief"), { step: 'brief' }));
    case 'page':
      return line(l10n.t('Read'), commandOf('beforeTheInterview', l10n.t('Before the Interview')));
    case 'rest':
      return { verb: l10n.t('Rest'), label: l10n.t('No new topics, and an early night') };
    case 'coding': {
      const { packId, topicId, itemId } = task.items[0]!;
      return line(l10n.t('Build'), commandOf('openExercise', task.title, { packId, topicId, itemId }));
    }
    case 'drill': {
      const { problem, title } = task.drill;
      const label = task.isReturn
        ? l10n.t('{0}: {1} (you missed this problem)', problem, title)
        : `${problem}: ${title}`;
      return line(l10n.t('Drill'), commandOf('designDrills', label, refOf(task.drill)));
    }
    case 'mock':
      return line(l10n.t('Mock'), buildMockCommand(vscode, task));
    case 'say':
      return describeSpokenTasks(vscode, [task]);
    default:
      return labelTopicTask(vscode, progress, task);
  }
}

function labelTopicTask(
  vscode: VsCode,
  progress: Progress,
  { kind, topic, title, items, experiment }: TopicTask,
): TaskLabel {
  const { l10n } = vscode;
  const verbs = { learn: l10n.t('Learn'), watch: l10n.t('Watch'), break: l10n.t('Break'), build: l10n.t('Build') };
  const verb = kind === 'quiz' || kind === 'say' ? l10n.t('Check') : verbs[kind];
  const label = l10n.t('{0}: {1}', shortTitle(topic), title);
  if (experiment) {
    const subject = { freePlay: experiment.simulator, experiment: experiment.id };
    return { verb, label, command: commandOf('openSimulation', title, subject) };
  }
  const item = items.find((key) => isOpen(progress, key)) ?? items[0]!;
  const command = commandTo(vscode, topic, item);
  if (stepWith(topic, item)?.kind === 'flow-question')
    return { verb, label: l10n.t('Find the Race: {0}', title), command, item };
  // A mock can answer a design too, so a quiz with nothing else is named for that design.
  const only =
    kind === 'quiz' && items.length === 1
      ? topic.questions.find(({ questionId }) => questionId === item.itemId)
      : undefined;
  if (only?.kind === 'design') return { verb, label: titleOf(only), command, item };
  return {
    verb,
    label: kind === 'learn' || kind === 'build' ? title : kind === 'quiz' ? command.title : label,
    command,
    item,
  };
}

function buildMockCommand({ l10n }: VsCode, { round, scenario, company, isRehearsal }: MockTask): vscode.Command {
  const generic = round === 'design' ? l10n.t('Design round') : l10n.t('Technical round');
  const subject = scenario ? titleOf(scenario.question) : generic;
  const name = company === undefined ? subject : l10n.t('{0}, after two stories, as at {1}', subject, company);
  const title = isRehearsal ? l10n.t('Dress rehearsal: {0}', name) : name;
  if (company !== undefined) return commandOf('behavioralRound', title, { withDesign: true });
  const ref = scenario && {
    packId: scenario.topic.packId,
    topicId: scenario.topic.topicId,
    questionId: scenario.question.questionId,
  };
  return commandOf('mockInterview', title, ref ?? { round });
}
