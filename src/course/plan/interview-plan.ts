/** Builds the plan toward an interview, by adding tasks to a calendar in the order of their priority. */
import { DESIGN_DRILL_MINUTES } from '../pack/design-drills/drill.ts';
import type { Pack } from '../pack/model.ts';
import { DAYS_IN_LEAP_YEAR, daysUntil, startOfDay } from '../practice/days.ts';
import { topicsOf } from '../practice/syllabus.ts';
import { readPreparation } from '../progress/preparation.ts';
import { Calendar, findRehearsalDay, practices } from './calendar.ts';
import { addDrills, listDrillTasks } from './drills.ts';
import { planMocks } from './mocks.ts';
import type { Learner, Plan } from './model.ts';
import { rankTasks, type Unit } from './priorities.ts';
import { buildLaterReview, buildTodaysReview, reviewMinutes } from './review.ts';
import { withCompanyRounds } from './rounds.ts';
import {
  deduplicate,
  findTasks,
  isDone,
  isOwnWork,
  sumTaskMinutes,
  topicOf,
  wasDoneBeforeToday,
  type Task,
} from './task.ts';
import { TopicTasks } from './topic-tasks.ts';

/** Earlier versions stored an interview date without asking for the learner's time. */
const DEFAULT_MINUTES_PER_DAY = 90;
/** A day may run over by this much, because a task's minutes are only an estimate. */
const OVERRUN_MINUTES = 5;
/** Tasks never fill their days exactly, so this share of the minutes decides what a plan has time for. */
const USABLE_SHARE = 0.95;

const REST: Task = { id: 'rest', kind: 'rest', minutes: 0, doneAt: undefined };
const BRIEF: Task = { id: 'brief', kind: 'brief', minutes: 0, doneAt: undefined };

/**
 * @param interview any time on the day of the interview, which must be today or later
 * @param todayIds the IDs of today's tasks, if they have been chosen
 */
export function buildInterviewPlan(
  learner: Learner,
  packs: readonly Pack[],
  now: number,
  interview: number,
  todayIds?: readonly string[],
): Plan {
  const stored = readPreparation(learner.progress);
  const preparation = { ...stored, goal: withCompanyRounds(stored.goal, packs) };
  const { minutesPerDay = DEFAULT_MINUTES_PER_DAY, dateSetAt = now, pageReadAt = 0 } = preparation;
  const [elapsed, count] = [Math.max(0, daysUntil(now, dateSetAt)), daysUntil(interview, now)];
  const mocks = planMocks(learner, preparation, packs, now, interview);
  const units = rankTasks(learner, preparation, packs, mocks, now);
  const ranked = deduplicate(units.flat());
  const drillPacks = preparation.goal.rounds.includes('design') ? packs : [];
  const drills = listDrillTasks(learner.progress, drillPacks, now);
  const review = buildTodaysReview(learner, packs, now, minutesPerDay);
  const isPageRead = count <= 1 && pageReadAt >= startOfDay(now);
  const page: Task = { id: 'page', kind: 'page', minutes: 10, doneAt: isPageRead ? pageReadAt : undefined };

  // The plan's first day has nothing to review or drill yet, and its last day has no new drill.
  const longest = minutesPerDay + OVERRUN_MINUTES;
  const hasNewDrill = (day: number): boolean => drills.length > 0 && elapsed + day > 0 && day < count - 1;
  // The candidate's own work takes the drill's place if that makes it fit.
  const roomOn = (day: number, task: Task): number =>
    elapsed + day === 0
      ? minutesPerDay
      : longest - reviewMinutes(minutesPerDay) - (hasNewDrill(day) && !isOwnWork(task) ? DESIGN_DRILL_MINUTES : 0);
  const days = { count, first: todayIds ? 1 : 0, spacing: mocks.spacing, roomOn };
  const usualRoom = longest - reviewMinutes(minutesPerDay) - DESIGN_DRILL_MINUTES;
  const chosen = takeFromTop(ranked, (count - 1) * usualRoom * USABLE_SHARE, usualRoom, now);
  const doneToday = chosen.filter((task) => isDone(task) && !wasDoneBeforeToday(task, now));

  const calendar = new Calendar(days, [...ranked, mocks.rehearsal].filter(isDone), now);
  const topicTasks = new TopicTasks(learner.progress, packs);
  if (todayIds) {
    // The Quick Check may have taken a lesson out of the ranking since the list was stored.
    const studies = topicsOf(packs).flatMap((topic) => topicTasks.study(topic));
    calendar.put(
      0,
      findTasks(todayIds, [...review, ...drills, ...ranked, ...studies, mocks.rehearsal, page, REST, BRIEF]),
    );
  } else if (count === 0) calendar.put(0, [page, ...(ranked.some(isWrittenProject) ? [BRIEF] : [])]);
  else
    calendar.put(
      0,
      doneToday.filter(({ doneAt }) => doneAt! >= dateSetAt),
    );
  if (days.first < count) {
    if (!calendar.has(mocks.rehearsal)) calendar.put(findRehearsalDay(days), [mocks.rehearsal]);
    calendar.put(count - 1, [page, REST]);
  }
  const preparatory = chosen.filter(({ kind }) => kind === 'check' || kind === 'learn');
  // The Quick Check is of no use as a filler, so it only gets in as preparation.
  for (const unit of units.filter(([task]) => task?.kind !== 'check')) {
    const open = preparatory.filter((task) => !calendar.has(task));
    for (const each of [...listPreparation(unit, open, topicTasks), unit]) calendar.add(each);
  }

  const finish = (tasks: readonly Task[]): Task[] =>
    tasks.map((task) => (task === mocks.rehearsal ? mocks.rehearsalAfter(calendar.tasks) : task));
  const filled = Array.from({ length: Math.max(1, Math.min(count, DAYS_IN_LEAP_YEAR)) }, (_, day) => {
    const tasks = finish(calendar.on(day));
    const daily = day === 0 ? review : [buildLaterReview(minutesPerDay)];
    return day >= days.first && sumTaskMinutes([...daily, ...tasks]) <= longest ? [...daily, ...tasks] : tasks;
  });
  const [today = [], ...later] = addDrills(filled, learner, drillPacks, now, (day, { isReturn }) => {
    const isDue = day >= days.first && day < count && (isReturn || hasNewDrill(day));
    return isDue && sumTaskMinutes(filled[day]!) + DESIGN_DRILL_MINUTES <= longest;
  });
  const doneAhead = doneToday.filter((task) => !today.includes(task));
  return {
    path: finish(calendar.tasks).filter(({ kind }) => !['review', 'drill', 'page', 'rest', 'brief'].includes(kind)),
    days: [[...today, ...doneAhead], ...later].map(moveClosingLast),
    doneAhead,
    leftOut: ranked.filter((task) => !calendar.has(task)).map(withoutScenario),
    minutesPerDay,
    position: { unit: 'day', current: elapsed + 1, total: elapsed + count },
  };
}

/** Takes the most important tasks that were open this morning, until their minutes are used up. */
function takeFromTop(ranked: readonly Task[], minutes: number, longestTask: number, now: number): Task[] {
  let left = minutes;
  return ranked.filter((task) => !wasDoneBeforeToday(task, now) && (left -= Math.min(task.minutes, longestTask)) >= 0);
}

/** If the plan has time for them, the Quick Check comes before everything, and a lesson before all work on its topic. */
function listPreparation(unit: Unit, chosen: readonly Task[], tasks: TopicTasks): Unit[] {
  if (unit.some(({ kind }) => kind === 'revisit')) return [];
  return chosen.flatMap((first): Unit[] => {
    if (first.kind === 'check') return unit.length > 0 ? [[first]] : [];
    const topic = first.kind === 'learn' && !unit.some(({ id }) => id === first.id) ? topicOf(first) : undefined;
    return topic && unit.some((task) => practices(task, topic)) ? [tasks.study(topic)] : [];
  });
}

function isWrittenProject(task: Task): boolean {
  return task.kind === 'project' && isDone(task);
}

function moveClosingLast(tasks: readonly Task[]): Task[] {
  const rankOf = ({ id }: Task): number => ['rehearsal', 'page', 'brief', 'rest'].indexOf(id);
  return tasks.toSorted((one, other) => rankOf(one) - rankOf(other));
}

/** A left-out mock names no scenario, because the dress rehearsal takes the next one. */
function withoutScenario(task: Task): Task {
  return task.kind === 'mock' ? { ...task, scenario: undefined } : task;
}
