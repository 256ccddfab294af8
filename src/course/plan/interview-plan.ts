/** Builds the plan toward an interview, by adding tasks to a calendar in the order of their priority. */
import type { Pack } from '../pack/model.ts';
import { DAYS_IN_LEAP_YEAR, daysUntil, startOfDay } from '../practice/days.ts';
import { withCompanyRounds } from '../practice/syllabus.ts';
import { readPreparation } from '../progress/preparation.ts';
import { countDaysBehind } from '../progress/time-spent.ts';
import { isGap, rankWeaknesses, type Learner } from '../progress/weaknesses.ts';
import { Calendar, findRehearsalDay, plannedMinutes } from './calendar.ts';
import { addDrills, listDrillTasks } from './drills.ts';
import { listEarlierWork, listWorkOn } from './misses.ts';
import { planMocks } from './mocks.ts';
import type { Plan } from './model.ts';
import { fillCalendar } from './placement.ts';
import { rankTasks } from './priorities.ts';
import { buildLaterReview, buildTodaysReview } from './review.ts';
import { deduplicate, findTasks, isDone, wasDoneBeforeToday, type Task } from './task.ts';
import { TopicTasks } from './topic-tasks.ts';

/** Earlier versions stored an interview date without asking for the learner's time. */
const DEFAULT_MINUTES_PER_DAY = 90;
/** These tasks belong to a day, and not to the path. */
const ROUTINE: readonly Task['kind'][] = ['review', 'revisit', 'drill', 'page', 'rest', 'brief'];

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
  const { progress } = learner;
  const stored = readPreparation(progress);
  const preparation = { ...stored, goal: withCompanyRounds(stored.goal, packs) };
  const { minutesPerDay = DEFAULT_MINUTES_PER_DAY, dateSetAt = now, pageReadAt = 0 } = preparation;
  const [elapsed, count] = [Math.max(0, daysUntil(now, dateSetAt)), daysUntil(interview, now)];
  const weaknesses = rankWeaknesses(learner, packs, now);
  const mocks = planMocks(learner, preparation, packs, now, interview);
  const priorities = rankTasks(learner, preparation, packs, mocks);
  const stories = priorities.basics.flat().filter((task) => task.kind === 'stories' && !isDone(task));
  const misses = weaknesses.map((each) =>
    each.topic ? listWorkOn(each, progress, packs, now) : stories.slice(0, isGap(each) ? 1 : 0),
  );
  const ranked = deduplicate([...misses, ...priorities.basics, ...priorities.further].flat());
  const drillPacks = preparation.goal.rounds.includes('design') ? packs : [];
  const drills = listDrillTasks(progress, drillPacks, now);
  const hasDrills = drills.length > 0;
  const review = buildTodaysReview(learner, packs, now, minutesPerDay);
  const isPageRead = count <= 1 && pageReadAt >= startOfDay(now);
  const page: Task = { id: 'page', kind: 'page', minutes: 10, doneAt: isPageRead ? pageReadAt : undefined };

  const daysBehind = countDaysBehind(learner, packs, dateSetAt, now, plannedMinutes(minutesPerDay));
  const days = { count, elapsed, first: todayIds ? 1 : 0, spacing: mocks.spacing, minutesPerDay, daysBehind };
  const begun = new Calendar({ ...days, hasDrills }, [...ranked, mocks.rehearsal].filter(isDone), now);
  const doneToday = begun.takeFromTop(ranked.filter((task) => !wasDoneBeforeToday(task, now))).filter(isDone);
  const listToday = (): Task[] => {
    if (!todayIds && count > 0) return doneToday.filter(({ doneAt }) => doneAt! >= dateSetAt);
    if (!todayIds) return [page, ...(ranked.some(isWrittenProject) ? [BRIEF] : [])];
    const known = [...listEarlierWork(todayIds, progress, packs, now), ...review, ...drills, ...ranked];
    return findTasks(todayIds, [...known, mocks.rehearsal, page, REST, BRIEF]);
  };
  begun.put(0, listToday());
  if (days.first < count) {
    if (!begun.has(mocks.rehearsal)) begun.put(findRehearsalDay(days), [mocks.rehearsal]);
    begun.put(count - 1, [page, REST]);
  }
  const calendar = fillCalendar(begun, misses, priorities, new TopicTasks(progress, packs), now);

  const finish = (tasks: readonly Task[]): Task[] =>
    tasks.map((task) => (task === mocks.rehearsal ? mocks.rehearsalAfter(calendar.tasks) : task));
  const filled = Array.from({ length: Math.max(1, Math.min(count, DAYS_IN_LEAP_YEAR)) }, (_, day) => {
    const tasks = finish(calendar.on(day));
    const withReview = [...(day === 0 ? review : [buildLaterReview(minutesPerDay)]), ...tasks];
    return day >= days.first && calendar.holds(day, withReview) ? withReview : tasks;
  });
  const [today = [], ...later] = addDrills(filled, learner, drillPacks, now, (day, drill) => {
    const isDue = day >= days.first && day < count && (drill.isReturn || calendar.hasNewDrill(day));
    return isDue && calendar.holds(day, [...filled[day]!, drill]);
  });
  const doneAhead = doneToday.filter((task) => !today.some(({ id }) => id === task.id));
  const leftOut = [...ranked, mocks.rehearsal]
    .filter((task) => !calendar.has(task) && !ROUTINE.includes(task.kind))
    .map(withoutScenario);
  return {
    path: finish(calendar.tasks).filter(({ kind }) => !ROUTINE.includes(kind)),
    days: [[...today, ...doneAhead], ...later].map(moveClosingLast),
    doneAhead,
    leftOut,
    minutesPerDay,
    weaknesses,
    daysBehind: leftOut.length > 0 ? Math.round(daysBehind) : 0,
    position: { unit: 'day', current: elapsed + 1, total: elapsed + count },
  };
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
