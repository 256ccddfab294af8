/** What a plan consists of. */
import type { CourseModule } from '../pack/model.ts';
import type { Weakness } from '../progress/weaknesses.ts';
import type { Task } from './task.ts';

export interface Plan {
  /** All tasks of the plan, including the finished ones, but without each day's review and drill. */
  readonly path: readonly Task[];
  /** The tasks of each day, beginning with today, for at most a year. Only today's list contains finished tasks. */
  readonly days: readonly (readonly Task[])[];
  /** The tasks of later days that the learner has done today. They end today's list. */
  readonly doneAhead: readonly Task[];
  /** The tasks that the plan has no time for, the most useful first. */
  readonly leftOut: readonly Task[];
  readonly minutesPerDay: number;
  /** The learner's weaknesses, the biggest first. */
  readonly weaknesses: readonly Weakness[];
  /** Nobody is behind without a date, or while everything still fits. */
  readonly daysBehind: number;
  /** Where today is in the plan, as in "Day 3 of 21" or "Week 2 of 5". The count starts at 1. */
  readonly position: {
    readonly unit: 'day' | 'week';
    readonly current: number;
    readonly total: number;
    /** The module of the current week, if that week has only one. */
    readonly module?: CourseModule;
  };
}
