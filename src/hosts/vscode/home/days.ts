/** Builds the plan's sections of Home: the heading, today's tasks, the days ahead, and the tasks that don't fit. */
import { isTopicTask, topicOf, type Task } from '../../../course/plan/task.ts';
import { interviewAhead } from '../../../course/practice/choose.ts';
import { DAYS_IN_LEAP_YEAR, daysLater, daysUntil } from '../../../course/practice/days.ts';
import { interviewGoal } from '../../../course/progress/preparation.ts';
import { countMinutesToday } from '../../../course/progress/time-spent.ts';
import { recordSkips } from '../../../course/progress/path.ts';
import { idOf, type ItemKey, type Progress } from '../../../course/progress/progress.ts';
import type { HomeLink, PlanState, PlanRow } from '../../../shared/contract/course/home.ts';
import { groupBy } from '../../../shared/util/group-by.ts';
import type { Agenda } from '../course/agenda.ts';
import { describeTask, describeTasks, groupBySubject, type PlanLine } from '../course/plan-lines.ts';
import type { VsCode } from '../host.ts';
import type { HomeActions } from './actions.ts';
import { listFinished } from './finished.ts';
import { explainLine, noteOnGap } from './gap.ts';
import type { HomeServices } from './services.ts';
import type { Candidate } from './standing-row.ts';

/** Home lists at most this many days, because the plan for later ones is bound to change. */
const MAX_DAYS = 60;

export function buildHeading({ l10n, env }: VsCode, { plan }: Agenda, progress: Progress, now: number) {
  const { current, total, module } = plan.position;
  const interview = interviewAhead(progress, now);
  if (interview === undefined) {
    const parts = [total > 1 && module?.title, l10n.t('About {0} minutes a day', plan.minutesPerDay)];
    return { title: l10n.t('Week {0} of {1}', current, total), about: parts.filter(Boolean).join(' · ') };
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
  candidate: Candidate,
  actions: HomeActions,
): Promise<PlanState['today']> {
  const { vscode } = services;
  const { l10n } = vscode;
  const { agenda } = candidate;
  const next = agenda.next();
  const command = await services.next.step();
  const ahead = command ? undefined : agenda.ahead;
  const isDayDone = next === undefined || !agenda.today.includes(next);
  const upcoming = command ?? ahead?.command;
  const upcomingText = upcoming ? l10n.t('Next: {0}', upcoming.title) : '';
  const listed = agenda.today.filter(({ task }) => !agenda.plan.doneAhead.includes(task));
  const rows = [
    ...listed.map((line) => ({
      ...buildRow(line, actions, line === next),
      reason: explainLine(vscode, candidate, line),
    })),
    ...agenda.today.filter((line) => !listed.includes(line)).map((line) => buildRow(line, actions, line === next)),
    ...listFinished(vscode, candidate).map((line) => buildRow({ ...line, minutes: 0, isDone: true }, actions, false)),
  ];
  return {
    title: isDayDone ? l10n.t("You're done for today") : l10n.t('Today'),
    detail: isDayDone ? upcomingText : formatTimeLeft(vscode, candidate, listed),
    rows: groupBySubject(rows),
    gap: actions.linkAll(noteOnGap(vscode, candidate)),
    next: command ? actions.command(command) : null,
    more: ahead?.command ? actions.command(ahead.command) : null,
    skips: next ? buildSkipLinks(services, agenda, next, actions) : [],
  };
}

export function buildDaysAhead({ l10n, env }: VsCode, agenda: Agenda, now: number, actions: HomeActions) {
  const dates = new Intl.DateTimeFormat(env.language, { weekday: 'short', month: 'short', day: 'numeric' });
  return agenda.days.slice(1, 1 + MAX_DAYS).map((lines, index) => ({
    label: index === 0 ? l10n.t('Tomorrow') : dates.format(daysLater(now, index + 1)),
    rows: lines.map((line) => buildRow(line, actions, false)),
  }));
}

/** Lists the tasks that the plan has no time for: those that it has dropped, and those that it never had. */
export function buildLeftOut(
  vscode: VsCode,
  { plan, scope: { dropped } }: Agenda,
  progress: Progress,
  actions: HomeActions,
): Pick<PlanState, 'dropped' | 'leftOut'> {
  const lines = plan.leftOut
    .filter((task) => !dropped.includes(task))
    .map((task) => describeTask(vscode, progress, task));
  // A topic has one row, which is its lesson if that is left out, and so do repeats of a task. Each exercise has its own.
  const keyOf = ({ task, label }: PlanLine) => (task.kind === 'build' ? task : (topicOf(task) ?? label));
  return {
    dropped: describeTasks(vscode, progress, dropped).map((line) => buildRow(line, actions, false)),
    leftOut: [...groupBy(lines, keyOf).values()].map((group) =>
      buildRow(group.find(({ task }) => task.kind === 'learn') ?? group[0]!, actions, false),
    ),
  };
}

function buildRow(
  { subject, label, minutes, isDone, command }: Omit<PlanLine, 'task' | 'skips'>,
  actions: HomeActions,
  isNext: boolean,
): PlanRow {
  const action = command ? actions.command(command) : null;
  return { subject, reason: '', label, minutes, action, state: isDone ? 'done' : isNext ? 'next' : 'open' };
}

/** Whatever the learner does on their own uses up the day's time, too. */
function formatTimeLeft({ l10n }: VsCode, candidate: Candidate, lines: readonly PlanLine[]): string {
  const { agenda, packs, now } = candidate;
  const open = sumMinutes(lines.filter(({ isDone }) => !isDone));
  const spent = countMinutesToday(candidate, packs, now);
  const time = Math.max(agenda.plan.minutesPerDay, sumMinutes(lines));
  const isEve = lines.some(({ task, isDone }) => task.kind === 'page' && !isDone);
  if (isEve && open > time - spent) return l10n.t('Time is short, so read what to remember first.');
  if (spent >= time) return l10n.t("You've put in today's time. The rest can wait.");
  if (open > time - spent)
    return l10n.t("About {0} min of today's time is left. The rest can wait.", Math.ceil(time - spent));
  const left = Math.ceil(open);
  if (spent === 0) return l10n.t('About {0} minutes', left);
  return left === 1 ? l10n.t('About a minute left') : l10n.t('About {0} minutes left', left);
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
