/** Builds the plan toward an interview, by adding tasks to a calendar in the order of their priority. */
import type { Pack } from '../pack/model.ts';
import { DAYS_IN_LEAP_YEAR, daysUntil, startOfDay } from '../practice/days.ts';
import { withCompanyRounds } from '../practice/syllabus.ts';
import { readPreparation } from '../progress/preparation.ts';
import { countDaysBehind } from '../progress/time-spent.ts';
import { isGap, rankWeaknesses, type Learner } from '../progress/weaknesses.ts';
import { Calendar, findRehearsalDay, plannedMinutes } from './calendar.ts';
import { addDrills, listDrillTasks } from './drills.ts';
import { planMocks } from './mocks.ts';
import type { Plan } from './model.ts';
import { fillCalendar } from './placement.ts';
import { rankTasks } from './priorities.ts';
import { listStoredRemedialTasks, listRemedialTasks } from './remedial.ts';
import { buildLaterReview, buildTodaysReview } from './review.ts';
import { deduplicate, findTasks, isDone, wasDoneBeforeToday, type Task } from './task.ts';
import { TopicTasks } from './topic-tasks.ts';

/** Earlier versions stored an interview date without asking for the learner's time. */
const DEFAULT_MINUTES_PER_DAY = 90;
/** A routine task belongs to its day. It isn't on the path, and isn't reported as left out if it doesn't fit. */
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
  // The one weakness without a topic is the stories that are still missing, and its remedy is to write the next two.
  const remedial = weaknesses.map((each) =>
    each.topic ? listRemedialTasks(each, progress, packs, now) : stories.slice(0, isGap(each) ? 1 : 0),
  );
  const ranked = deduplicate([...remedial, ...priorities.basics, ...priorities.further].flat());
  const drillPacks = preparation.goal.rounds.includes('design') ? packs : [];
  const drills = listDrillTasks(progress, drillPacks, now);
  const hasDrills = drills.length > 0;
  const review = buildTodaysReview(learner, packs, now, minutesPerDay);
  const isPageRead = count <= 1 && pageReadAt >= startOfDay(now);
  const page: Task = { id: 'page', kind: 'page', minutes: 10, doneAt: isPageRead ? pageReadAt : undefined };

  const daysBehind = countDaysBehind(learner, packs, dateSetAt, now, plannedMinutes(minutesPerDay));
  const period = { count, elapsed, first: todayIds ? 1 : 0, spacing: mocks.spacing, minutesPerDay, daysBehind };
  const fixed = new Calendar({ ...period, hasDrills }, [...ranked, mocks.rehearsal].filter(isDone), now);
  const doneToday = fixed.estimateFitting(ranked.filter((task) => !wasDoneBeforeToday(task, now))).filter(isDone);
  // A new list begins with the planned work that is already done today, which uses up the day's time. On the day of the
  // interview, it has only the last things to read.
  const listToday = (): Task[] => {
    if (!todayIds && count > 0) return doneToday.filter(({ doneAt }) => doneAt! >= dateSetAt);
    if (!todayIds) return [page, ...(ranked.some(isWrittenProject) ? [BRIEF] : [])];
    const known = [...listStoredRemedialTasks(todayIds, progress, packs, now), ...review, ...drills, ...ranked];
    return findTasks(todayIds, [...known, mocks.rehearsal, page, REST, BRIEF]);
  };
  fixed.put(0, listToday());
  if (period.first < count) {
    if (!fixed.has(mocks.rehearsal)) fixed.put(findRehearsalDay(period), [mocks.rehearsal]);
    fixed.put(count - 1, [page, REST]);
  }
  const calendar = fillCalendar(fixed, remedial, priorities, new TopicTasks(progress, packs), now);

  // The rehearsal takes the scenario after those of the mocks that fit, so it's only known now.
  const withRehearsalScenario = (tasks: readonly Task[]): Task[] =>
    tasks.map((task) => (task === mocks.rehearsal ? mocks.rehearsalAfter(calendar.tasks) : task));
  const filled = Array.from({ length: Math.max(1, Math.min(count, DAYS_IN_LEAP_YEAR)) }, (_, day) => {
    const tasks = withRehearsalScenario(calendar.on(day));
    const withReview = [...(day === 0 ? review : [buildLaterReview(minutesPerDay)]), ...tasks];
    return day >= period.first && calendar.isLongEnough(day, withReview) ? withReview : tasks;
  });
  const [today = [], ...later] = addDrills(filled, learner, drillPacks, now, (day, drill) => {
    const isDue = day >= period.first && day < count && (drill.isReturn || calendar.hasNewDrill(day));
    return isDue && calendar.isLongEnough(day, [...filled[day]!, drill]);
  });
  const doneAhead = doneToday.filter((task) => !today.some(({ id }) => id === task.id));
  const leftOut = [...ranked, mocks.rehearsal]
    .filter((task) => !calendar.has(task) && !ROUTINE.includes(task.kind))
    .map(withoutScenario);
  return {
    path: withRehearsalScenario(calendar.tasks).filter(({ kind }) => !ROUTINE.includes(kind)),
    days: [[...today, ...doneAhead], ...later].map(moveClosingTasksLast),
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

/** The dress rehearsal, the last things to read and the advice to rest end their day, in that order. */
function moveClosingTasksLast(tasks: readonly Task[]): Task[] {
  const rankOf = ({ id }: Task): number => ['rehearsal', 'page', 'brief', 'rest'].indexOf(id);
  return tasks.toSorted((one, other) => rankOf(one) - rankOf(other));
}

/** A left-out mock names no scenario, because the dress rehearsal takes the next one. */
function withoutScenario(task: Task): Task {
  return task.kind === 'mock' ? { ...task, scenario: undefined } : task;
}
