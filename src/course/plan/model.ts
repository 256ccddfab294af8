/** The planner's result. It's computed anew from the learner's progress after every change. */
import type { CourseModule } from '../pack/model.ts';
import type { Task } from './task.ts';

export interface Plan {
  /**
   * The path is the work that the learner has to get through once, whether it's finished or open: lessons, mocks,
   * stories and so on. Routine tasks, such as each day's review, aren't on it, because they expire with their day.
   */
  readonly path: readonly Task[];
  /** The tasks of each day, beginning with today, for at most a year. Only today's list contains finished tasks. */
  readonly days: readonly (readonly Task[])[];
  /** The themes of each day. A plan without a date has none. */
  readonly themes: readonly (readonly string[])[];
  /** The tasks of later days that the learner has done today. They end today's list. */
  readonly doneAhead: readonly Task[];
  /** The tasks that no longer fit because the learner has fallen behind, the most important first. */
  readonly dropped: readonly Task[];
  /** The tasks that the plan never had time for, the most important first. */
  readonly leftOut: readonly Task[];
  readonly skipped: readonly Task[];
  /** Whether a task of an earlier day is still open. Without a date, none is. */
  readonly isBehind: boolean;
  readonly minutesPerDay: number;
  /**
   * Where today is in the plan, as in "Day 3 of 21" or "Week 2 of 5". The count starts at 1, and passes the total on the
   * day of the interview.
   */
  readonly position: {
    readonly unit: 'day' | 'week';
    readonly current: number;
    readonly total: number;
    /** The module of the current week, if that week has only one. */
    readonly module?: CourseModule;
  };
}
