/**
 * Defines a plan, with or without an interview date. A plan is rebuilt after every change, so it is always made from
 * the tasks that were open this morning. That keeps today's list the same while its tasks get ticked.
 */
import type { CourseModule, DistributedSystemsTopic } from '../pack/model.ts';
import { startOfDay } from '../practice/days.ts';
import { skippedAt } from '../progress/path.ts';
import type { Progress } from '../progress/progress.ts';
import { isDone, listSkipKeys, type Task } from './task.ts';

export interface Plan {
  /** All tasks of the plan, including those that were done on earlier days. */
  readonly path: readonly Task[];
  /**
   * The tasks of each day, beginning with today. Only today's list contains finished tasks. The days may end before an
   * interview that is more than a year away.
   */
  readonly days: readonly (readonly Task[])[];
  /** The tasks of later days that the learner has done today. */
  readonly doneAhead: readonly Task[];
  /** The tasks that the plan has no time for, the most useful first. */
  readonly leftOut: readonly Task[];
  /**
   * How the Quick Check, a placement quiz, has changed the plan. It is only set on the day when the learner finishes
   * it.
   */
  readonly checkEffect?: CheckEffect;
  readonly minutesPerDay: number;
  /** Where today is in the plan, as in "Day 3 of 21" or "Week 2 of 5". The count starts at 1. */
  readonly position: {
    readonly unit: 'day' | 'week';
    readonly current: number;
    readonly total: number;
    /** The module of the current week, if that week has only one. */
    readonly module?: CourseModule;
  };
}

/** The topics whose lessons the Quick Check has moved into or out of the plan. */
export interface CheckEffect {
  /** The learner missed these topics, and their lessons are in the plan. */
  readonly missed: readonly DistributedSystemsTopic[];
  /** The learner missed these too, but the plan has no time for their lessons. */
  readonly unplanned: readonly DistributedSystemsTopic[];
  /** The learner knew these topics, so their lessons have left the plan. */
  readonly known: readonly DistributedSystemsTopic[];
  /** These lessons fill the time that the check has freed. */
  readonly added: readonly DistributedSystemsTopic[];
  /** These lessons have made room for others. */
  readonly displaced: readonly DistributedSystemsTopic[];
}

export function wasOpenThisMorning({ doneAt }: Task, now: number): boolean {
  return doneAt === undefined || doneAt >= startOfDay(now);
}

export function isSkipped(progress: Progress, task: Task): boolean {
  return !isDone(task) && listSkipKeys(task).every((key) => skippedAt(progress, key) !== undefined);
}

/**
 * Moves the tasks that the learner has finished ahead of their day into today's list.
 * @param tasks all tasks that were open this morning
 */
export function moveDoneWorkToToday([today = [], ...later]: Plan['days'], tasks: readonly Task[]) {
  const doneAhead = tasks.filter((task) => isDone(task) && !today.some(({ id }) => id === task.id));
  return {
    doneAhead,
    days: [
      today.toSpliced(today.at(-1)?.kind === 'rest' ? -1 : today.length, 0, ...doneAhead),
      ...later.map((day) => day.filter((task) => !isDone(task))),
    ],
  };
}
