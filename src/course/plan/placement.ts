/**
 * Decides in which order the tasks are added to the calendar. That is the order of their rank, with two exceptions:
 * remedial work goes before everything else, and a lesson is moved up to precede its practice. Either exception can
 * push a more important task out of a short plan. If it does, the calendar is filled again with less of that exception.
 */
import { practices, type Calendar } from './calendar.ts';
import { TECHNICAL_MOCK } from './mocks.ts';
import type { Priorities, Unit } from './priorities.ts';
import { deduplicate, isDone, isRound, topicOf, wasDoneBeforeToday, type Task } from './task.ts';
import type { TopicTasks } from './topic-tasks.ts';

/**
 * Fills the calendar with the remedial work, and then with the ranked units.
 *
 * Remedial lessons mustn't displace a protected task (see `isProtected`) that a learner without mistakes would get.
 * Suppose a candidate with five days misses six questions of the Quick Check. Their six lessons could fill every day,
 * and leave none for the stories. So this tries up to three orders, and takes the first that keeps the protected tasks:
 *
 * 1. The remedial work, and then all units by rank.
 * 2. The remedial work, the protected tasks, and then the rest. Visits and other lessons only get the room that is
 * left.
 * 3. Like 2, but the lessons on the smallest weaknesses follow the protected tasks: first half of them, and finally
 * all.
 *
 * @param fixed has the tasks whose days are already decided, such as today's list and the dress rehearsal
 * @param remedial the work on each weakness, the biggest weakness first
 */
export function fillCalendar(
  fixed: Calendar,
  remedial: readonly Unit[],
  { methodLessons, basics, further }: Priorities,
  tasks: TopicTasks,
  now: number,
): Calendar {
  /** @param last units that only get the room that is left, and whose lessons are never moved up */
  const fill = (first: readonly Unit[], next: readonly Unit[], last: readonly Unit[] = []): Calendar => {
    const open = deduplicate([...first, ...next].flat()).filter((task) => !wasDoneBeforeToday(task, now));
    const start = fixed.copy();
    for (const unit of first) start.add(unit);
    return placeUnits(start, [...next, ...last], fixed.estimateFitting(open), tasks);
  };
  const units = [...basics, ...further];
  let calendar = fill(remedial, units);
  const lessons = remedial.filter(([task]) => task?.kind === 'learn');
  const protectedUnits = basics.map((unit) => unit.filter((task) => isProtected(task, methodLessons)));
  if (lessons.length === 0 || hasAll(calendar, protectedUnits)) return calendar;
  const withoutMistakes = fill([], units);
  const required = protectedUnits.map((unit) => unit.filter((task) => withoutMistakes.has(task)));
  // Each attempt fills a whole calendar, so the number of early lessons is halved, and not counted down.
  for (let early = lessons.length; !hasAll(calendar, required); early = Math.floor(early / 2)) {
    const late = lessons.slice(early);
    calendar = fill(
      remedial.filter((unit) => !late.includes(unit)),
      [...required, ...late],
      units,
    );
    if (early === 0) break;
  }
  return calendar;
}

/**
 * A task of the basics is protected if the candidate needs it whichever topics come up. These are the tasks without a
 * topic, such as rounds and stories, and the method lessons, apart from their spoken questions.
 */
function isProtected(task: Task, methodLessons: readonly Unit[]): boolean {
  return !topicOf(task) || (task.kind !== 'say' && methodLessons.flat().includes(task));
}

function hasAll(calendar: Calendar, units: readonly Unit[]): boolean {
  return units.flat().every((task) => calendar.has(task));
}

/**
 * Adds the units in order, but moves a lesson up to just before the first task that practices or needs its topic.
 *
 * For example, the visit to Raft ranks far above Raft's lesson. In a long plan, the lesson would then have to come
 * after its own experiment, which the calendar refuses. In a short plan, however, the visit is all that the learner
 * gets of Raft. So only a lesson that is expected to fit is moved up.
 *
 * @param expected the tasks that are expected to fit, the most important first
 */
function placeUnits(start: Calendar, units: readonly Unit[], expected: readonly Task[], tasks: TopicTasks): Calendar {
  const calendar = start.copy();
  const mocks = expected.filter(({ kind, id }) => kind === 'mock' && id !== TECHNICAL_MOCK);
  const taught = expected.flatMap((task) => (task.kind === 'learn' ? task.topic : []));
  // The mocks get their days as soon as they can be spread, before less important tasks fill those days.
  calendar.spread(mocks);
  // The Quick Check comes first or not at all, because its result shapes the days after it.
  calendar.add(expected.filter(({ kind }) => kind === 'check'));
  for (const unit of units.filter(([task]) => task?.kind !== 'check')) {
    const practice = [...mocks.filter((mock) => calendar.has(mock)), ...unit].filter(
      (task) => !isDone(task) && task.kind !== 'learn',
    );
    const movedUp = taught.filter((topic) =>
      practice.some((task) => (task.kind === 'mock' ? task.needs.includes(topic) : practices(task, topic))),
    );
    for (const each of [...movedUp.map((topic) => tasks.study(topic)), unit]) calendar.add(each);
    calendar.spread(mocks);
  }
  // The estimate may have been too generous, so that the lessons have displaced a round, a story or a visit that
  // outranks the least important of them. The next attempt expects only the tasks that rank above that lesson.
  const lastLesson = expected.findLastIndex((task) => task.kind === 'learn' && !start.has(task));
  const above = expected.slice(0, Math.max(0, lastLesson));
  const isVisit = (task: Task): boolean => task.kind === 'break' && !taught.includes(task.topic);
  const wasDisplaced = (task: Task): boolean =>
    (isRound(task) || task.kind === 'stories' || isVisit(task)) && !calendar.has(task);
  return above.some(wasDisplaced) ? placeUnits(start, units, above, tasks) : calendar;
}
