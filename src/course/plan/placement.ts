/** Fills a calendar with ranked tasks, so that lessons come before their practice, but give way to what ranks higher. */
import { practices, type Calendar } from './calendar.ts';
import { TECHNICAL_MOCK } from './mocks.ts';
import type { Priorities, Unit } from './priorities.ts';
import { deduplicate, isDone, isRound, topicOf, wasDoneBeforeToday, type Task } from './task.ts';
import type { TopicTasks } from './topic-tasks.ts';

/**
 * The work on open mistakes comes first. If that costs a round, a story or a lesson on method, then the visits and the
 * other lessons give way. If that isn't enough, the lessons on the lightest mistakes wait until the rounds have their days.
 * @param begun has the tasks whose days are fixed
 * @param misses the work on each weakness, the biggest first
 */
export function fillCalendar(
  begun: Calendar,
  misses: readonly Unit[],
  { methods, basics, further }: Priorities,
  tasks: TopicTasks,
  now: number,
): Calendar {
  /** @param last units that only get the room that is left, and whose lessons are never moved up */
  const place = (first: readonly Unit[], next: readonly Unit[], last: readonly Unit[] = []): Calendar => {
    const open = deduplicate([...first, ...next].flat()).filter((task) => !wasDoneBeforeToday(task, now));
    const opening = begun.copy();
    for (const unit of first) opening.add(unit);
    return placeUnits(opening, [...next, ...last], begun.takeFromTop(open), tasks);
  };
  const units = [...basics, ...further];
  let calendar = place(misses, units);
  const isFirm = (task: Task): boolean => !topicOf(task) || (task.kind !== 'say' && methods.flat().includes(task));
  const lessons = misses.filter(([task]) => task?.kind === 'learn');
  if (lessons.length === 0 || basics.flat().every((task) => !isFirm(task) || calendar.has(task))) return calendar;
  const usual = place([], units);
  const firm = basics.map((unit) => unit.filter((task) => isFirm(task) && usual.has(task)));
  // Each attempt fills a whole calendar, so the number of early lessons is halved, and not counted down.
  for (let early = lessons.length; !firm.flat().every((task) => calendar.has(task)); early = Math.floor(early / 2)) {
    const late = lessons.slice(early);
    calendar = place(
      misses.filter((unit) => !late.includes(unit)),
      [...firm, ...late],
      units,
    );
    if (early === 0) break;
  }
  return calendar;
}

/** @param chosen the tasks that are expected to fit, the most important first */
function placeUnits(begun: Calendar, units: readonly Unit[], chosen: readonly Task[], tasks: TopicTasks): Calendar {
  const calendar = begun.copy();
  const mocks = chosen.filter(({ kind, id }) => kind === 'mock' && id !== TECHNICAL_MOCK);
  const topics = chosen.flatMap((task) => (task.kind === 'learn' ? task.topic : []));
  calendar.spread(mocks);
  // The Quick Check comes first, or not at all.
  calendar.add(chosen.filter(({ kind }) => kind === 'check'));
  for (const unit of units.filter(([task]) => task?.kind !== 'check')) {
    const work = [...mocks.filter((mock) => calendar.has(mock)), ...unit].filter(
      (task) => !isDone(task) && task.kind !== 'learn',
    );
    const practiced = topics.filter((topic) =>
      work.some((task) => (task.kind === 'mock' ? task.needs.includes(topic) : practices(task, topic))),
    );
    for (const each of [...practiced.map((topic) => tasks.study(topic)), unit]) calendar.add(each);
    calendar.spread(mocks);
  }
  // If an early lesson has pushed out a round, a story or a visit, the plan does without the least important lesson.
  const last = chosen.findLastIndex((task) => task.kind === 'learn' && !begun.has(task));
  const above = chosen.slice(0, Math.max(0, last));
  const hasToStay = (task: Task): boolean =>
    isRound(task) || task.kind === 'stories' || (task.kind === 'break' && !topics.includes(task.topic));
  return above.some((task) => hasToStay(task) && !calendar.has(task))
    ? placeUnits(begun, units, above, tasks)
    : calendar;
}
