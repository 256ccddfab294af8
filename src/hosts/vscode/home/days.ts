/** Builds the plan's sections of Home: the heading, today's tasks, the days ahead, and the tasks that don't fit. */
import type { PastInterview } from '../../../course/interview/past.ts';
import { isTopicTask, topicOf, type Task } from '../../../course/plan/task.ts';
import { interviewAhead } from '../../../course/practice/choose.ts';
import { DAYS_IN_LEAP_YEAR, daysLater, daysUntil } from '../../../course/practice/days.ts';
import { interviewGoal } from '../../../course/progress/preparation.ts';
import { recordSkips } from '../../../course/progress/path.ts';
import { idOf, type ItemKey, type Progress } from '../../../course/progress/progress.ts';
import type { HomeLink, HomeState, PlanRow } from '../../../shared/contract/home.ts';
import { groupBy } from '../../../shared/util/group-by.ts';
import type { Agenda } from '../course/agenda.ts';
import { describeTask, describeTasks, type PlanLine } from '../course/plan-lines.ts';
import type { VsCode } from '../host.ts';
import type { HomeActions } from './actions.ts';
import { listFinished } from './finished.ts';
import type { HomeServices } from './services.ts';
import { motifOf, subjectsOf, type Subject } from './subjects.ts';

/** Home lists at most this many days, because the plan for later ones is bound to change. */
const MAX_DAYS = 60;
/** Today's title names two subjects if they fit into this many characters, and otherwise only the first. */
const MAX_TITLE_LENGTH = 42;

export function buildHeading({ l10n, env }: VsCode, { plan }: Agenda, progress: Progress, now: number) {
  const { current, total, module } = plan.position;
  const interview = interviewAhead(progress, now);
  if (interview === undefined) {
    const pace = l10n.t('About {0} minutes a day', plan.minutesPerDay);
    return {
      title: l10n.t('Week {0} of {1}', current, total),
      about: module && total > 1 ? `${module.title} · ${pace}` : pace,
    };
  }
  const { level, company } = interviewGoal(progress);
  const levels = { mid: l10n.t('Mid-level'), senior: l10n.t('Senior'), principal: l10n.t('Staff or principal') };
  const year = daysUntil(interview, now) > DAYS_IN_LEAP_YEAR ? 'numeric' : undefined;
  const date = new Date(interview).toLocaleDateString(env.language, { year, month: 'long', day: 'numeric' });
  return {
    title: current > total ? l10n.t('Interview today') : l10n.t('Day {0} of {1}', current, total),
    about: `${[company, levels[level]].filter(Boolean).join(', ')} · ${date}`,
  };
}

/** Builds today's section. Its `next` is the action behind Continue, and its `more` the one behind Keep going. */
export async function buildToday(
  services: HomeServices,
  agenda: Agenda,
  past: readonly PastInterview[],
  actions: HomeActions,
): Promise<HomeState['today']> {
  const { vscode, course, progress } = services;
  const { l10n } = vscode;
  const lines = agenda.today;
  const subjects = subjectsOf(lines);
  const next = agenda.next();
  const command = await services.next.step();
  const ahead = command ? undefined : agenda.ahead;
  const isDayDone = next === undefined || !lines.includes(next);
  const upcoming = command ?? ahead?.command;
  const upcomingText = upcoming ? l10n.t('Next: {0}', upcoming.title) : '';
  const day = { packs: course.current.packs, progress: progress.current, past, now: progress.clock() };
  const finished = listFinished(vscode, { ...day, planned: agenda.plan.days[0] ?? [] }).map((line) =>
    buildRow({ ...line, minutes: 0, isDone: true }, actions, false),
  );
  const isExtra = (line: PlanLine): boolean => line.isDone && agenda.plan.doneAhead.includes(line.task);
  const listed = lines.filter((line) => !isExtra(line));
  const rows = lines
    .toSorted((one, other) => Number(isExtra(one)) - Number(isExtra(other)))
    .map((line) => buildRow(line, actions, line === next));
  return {
    title: isDayDone ? l10n.t("You're done for today") : formatTodayTitle(vscode, subjects),
    detail: isDayDone ? upcomingText : formatTimeLeft(vscode, listed),
    motif: motifOf(subjects[0], day.packs),
    rows: [...rows, ...finished],
    next: command ? actions.command(command) : null,
    more: ahead?.command ? actions.command(ahead.command) : null,
    skips: next ? buildSkipLinks(services, agenda, next, actions) : [],
  };
}

export function buildDaysAhead({ l10n, env }: VsCode, agenda: Agenda, now: number, actions: HomeActions) {
  const formatDate = (day: number): string =>
    new Date(daysLater(now, day)).toLocaleDateString(env.language, {
      weekday: 'short',
      month: 'short',
      day: 'numeric',
    });
  return agenda.days.slice(1, 1 + MAX_DAYS).map((lines, index) => ({
    label: index === 0 ? l10n.t('Tomorrow') : formatDate(index + 1),
    rows: lines.map((line) => buildRow(line, actions, false)),
  }));
}

/** Lists the tasks that the plan has no time for: those that it has dropped, and those that it never had. */
export function buildLeftOut(
  vscode: VsCode,
  { plan, scope }: Agenda,
  progress: Progress,
  actions: HomeActions,
): Pick<HomeState, 'dropped' | 'leftOut'> {
  const lines = plan.leftOut
    .filter((task) => !scope.dropped.includes(task))
    .map((task) => describeTask(vscode, progress, task));
  // A topic's tasks share one row, as do repeats of a task. Each exercise has its own.
  const keyOf = ({ task, label }: PlanLine) => (task.kind === 'build' ? task : (topicOf(task) ?? label));
  return {
    dropped: describeTasks(vscode, progress, scope.dropped).map((line) => buildRow(line, actions, false)),
    leftOut: [...groupBy(lines, keyOf).values()].map((group) => ({
      ...buildRow(group[0]!, actions, false),
      minutes: topicOf(group[0]!.task) ? sumMinutes(group) : group[0]!.minutes,
    })),
  };
}

function buildRow(
  { verb, label, minutes, isDone, command }: Omit<PlanLine, 'task' | 'skips'>,
  actions: HomeActions,
  isNext: boolean,
): PlanRow {
  const action = command ? actions.command(command) : null;
  return { verb, label, minutes, action, state: isDone ? 'done' : isNext ? 'next' : 'open' };
}

function formatTimeLeft({ l10n }: VsCode, lines: readonly PlanLine[]): string {
  const [left, all] = [sumMinutes(lines.filter(({ isDone }) => !isDone)), sumMinutes(lines)];
  return left === all ? l10n.t('{0} minutes', all) : l10n.t('{0} of {1} minutes left', left, all);
}

function formatTodayTitle({ l10n }: VsCode, subjects: readonly Subject[]): string {
  const main = subjects.slice(0, 2).map(({ name }) => name);
  const both = main.join(' · ');
  if (main.length === 0) return l10n.t('Today');
  return l10n.t('Today: {0}', both.length <= MAX_TITLE_LENGTH ? both : main[0]!);
}

function buildSkipLinks(
  { vscode, progress }: HomeServices,
  agenda: Agenda,
  next: PlanLine,
  actions: HomeActions,
): HomeLink[] {
  const { l10n } = vscode;
  const skip = (label: string, keys: readonly ItemKey[]): HomeLink => ({
    label,
    detail: '',
    action: actions.offer(`skip ${keys.map(idOf).join(' ')}`, () =>
      progress.update((before, at) => recordSkips(before, keys, at)),
    ),
  });
  const topic = next.task.kind === 'say' ? undefined : topicOf(next.task);
  const isOpenInTopic = (task: Task): boolean => topicOf(task) === topic && task.doneAt === undefined;
  const rest = topic ? agenda.plan.path.filter(isTopicTask).filter(isOpenInTopic) : [];
  return [
    ...(next.skips.length > 0 ? [skip(l10n.t('Skip'), next.skips)] : []),
    ...(rest.length > 1
      ? [
          skip(
            l10n.t('Skip topic'),
            rest.flatMap(({ items }) => items),
          ),
        ]
      : []),
  ];
}

function sumMinutes(lines: readonly PlanLine[]): number {
  return lines.reduce((sum, { minutes }) => sum + minutes, 0);
}
