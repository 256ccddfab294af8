/**
 * The days until an interview, filled first-fit: each task goes on the first day that its order allows and that has
 * room, and never moves again. Callers add the most important tasks first, so whatever is already in the calendar
 * outranks the task that is being added, and can't be displaced by it.
 *
 * Days are numbered from today, which is day 0. The last day is the one before the interview.
 */
import { DESIGN_DRILL_MINUTES } from '../pack/design-drills/drill.ts';
import type { DistributedSystemsTopic } from '../pack/model.ts';
import { DAYS_IN_LEAP_YEAR, daysUntil } from '../practice/days.ts';
import { idOf, lessonKey } from '../progress/progress.ts';
import { REHEARSAL_DAY } from './mocks.ts';
import type { Unit } from './priorities.ts';
import { reviewMinutes } from './review.ts';
import { deduplicate, isDone, isExperienceTask, isRound, isStudy, sumTaskMinutes, topicOf, type Task } from './task.ts';

/** A plan fills this share of the learner's time, because its minutes are estimates, and days get lost. */
const PLANNED_SHARE = 5 / 6;
/**
 * A learner who has lost a day works their full time for this many days. The spare sixths of five days would make up
 * for it, but a day with a round has no time to spare.
 */
const DAYS_TO_CATCH_UP = 7;
/** Each visit (see `TopicTasks.visit`) opens a new topic, and a learner can take in only a few of those in a day. */
const MAX_VISITS_PER_DAY = 2;
/** Two rounds of a kind are at least this many days apart, so that the candidate can act on the first one's review. */
const MIN_DAYS_BETWEEN_ROUNDS = 2;
/**
 * A study task comes at most this many days before a more important lesson. Without that limit, a four-minute
 * experiment from the end of the ranking would fill the spare minutes of the first day.
 */
const MAX_DAYS_AHEAD = 4;
/** A day with more tasks of one kind would be monotonous. */
const MAX_PER_DAY: Partial<Record<Task['kind'], number>> = { say: 6, quiz: 3, revisit: 2, solution: 1 };

/** The days that a calendar covers, and how much time each has. */
interface Period {
  /** The number of days from today through the day before the interview. It's 0 on the day of the interview. */
  readonly count: number;
  /** The first day that takes new tasks. It's 1 once today's list has been chosen, and 0 before that. */
  readonly first: number;
  /** How many days apart two rounds of a kind should be. If a round doesn't fit that way, it may come closer. */
  readonly spacing: number;
  /** The number of days since the plan began. It's 0 on the day on which the learner set their date. */
  readonly elapsed: number;
  /** The time that the learner has, of which a day usually plans only `PLANNED_SHARE`. */
  readonly minutesPerDay: number;
  /** By how many days the learner's work lags, which may be a fraction. */
  readonly daysBehind: number;
  /** Whether the days reserve time for a design drill. */
  readonly hasDrills: boolean;
}

/** A task with its day. The day is negative if the task was finished before today. */
interface Placed {
  readonly task: Task;
  readonly day: number;
}

export function plannedMinutes(minutesPerDay: number): number {
  return Math.round(minutesPerDay * PLANNED_SHARE);
}

export class Calendar {
  private readonly period: Period;
  private readonly placed = new Map<string, Placed>();
  private readonly byDay = new Map<number, readonly Task[]>();

  /** @param done the finished tasks, which take no room, but which later rounds keep their distance from */
  constructor(period: Period, done: readonly Task[], now: number) {
    this.period = period;
    for (const task of done) this.placed.set(task.id, { task, day: Math.min(0, daysUntil(task.doneAt!, now)) });
  }

  get tasks(): Task[] {
    return [...this.placed.values()].map(({ task }) => task);
  }

  copy(): Calendar {
    const copy = new Calendar(this.period, [], 0);
    for (const [id, placed] of this.placed) copy.placed.set(id, placed);
    for (const [day, tasks] of this.byDay) copy.byDay.set(day, tasks);
    return copy;
  }

  on(day: number): readonly Task[] {
    return this.byDay.get(day) ?? [];
  }

  has({ id }: Task): boolean {
    return this.placed.has(id);
  }

  /** Whether a day is long enough for these tasks, regardless of what is on it. */
  isLongEnough(day: number, tasks: readonly Task[]): boolean {
    return sumTaskMinutes(tasks) <= this.lengthOf(day);
  }

  /** The plan's first day has taught nothing to drill yet, and its last day introduces nothing new. */
  hasNewDrill(day: number): boolean {
    const { hasDrills, elapsed, count } = this.period;
    return hasDrills && elapsed + day > 0 && day < count - 1;
  }

  /**
   * Estimates which of the ranked tasks will fit, by taking them from the top until the minutes of all days but the
   * last are used up. A task that is longer than a day costs only that day.
   */
  estimateFitting(ranked: readonly Task[]): Task[] {
    const rooms = Array.from({ length: Math.min(this.period.count - 1, DAYS_IN_LEAP_YEAR) }, (_, day) =>
      this.roomOn(day),
    );
    let left = rooms.reduce((sum, room) => sum + room, 0);
    return ranked.filter((task) => (left -= Math.min(task.minutes, rooms.at(-1) ?? Infinity)) >= 0);
  }

  /** Puts tasks on a day, whether or not it has room. */
  put(day: number, tasks: readonly Task[]): void {
    for (const task of tasks) this.placed.set(task.id, { task, day });
    this.byDay.set(day, [...this.on(day), ...tasks]);
  }

  /** Finds a day for each task of the unit, or else for none. */
  add(unit: Unit): void {
    const open = deduplicate(unit).filter((task) => !this.has(task));
    for (const task of open) {
      const day = this.findDay(task, this.period.spacing) ?? this.findDay(task, MIN_DAYS_BETWEEN_ROUNDS);
      if (day === undefined) return this.remove(open);
      this.put(day, [task]);
    }
  }

  /**
   * Spreads mocks evenly between the latest regular mock and the dress rehearsal. For example, with a mock on day 4 and
   * the rehearsal on day 19, two more go on days 9 and 14. This does nothing until the first mock is in the calendar,
   * because that one's day depends on the lessons before it.
   */
  spread(mocks: readonly Task[]): void {
    const open = mocks.filter((mock) => !this.has(mock));
    for (const [index, mock] of open.entries()) {
      const before = [...this.placed.values()].filter(
        ({ task }) => isSameKindOfRound(mock, task) && !isRehearsal(task),
      );
      if (before.length === 0) return;
      const daysLeft = findRehearsalDay(this.period) - Math.max(...before.map(({ day }) => day));
      const day = this.findDay(mock, Math.round(daysLeft / (open.length - index + 1)));
      if (day !== undefined) this.put(day, [mock]);
    }
  }

  /**
   * The minutes to plan for a day. The spare share is kept for catching up, so it's used while the learner is behind,
   * and on the last day, after which it would be lost.
   */
  private lengthOf(day: number): number {
    const { minutesPerDay, daysBehind, count } = this.period;
    return day === count - 1 || day < daysBehind * DAYS_TO_CATCH_UP ? minutesPerDay : plannedMinutes(minutesPerDay);
  }

  /**
   * A day's room is its length without the time reserved for its review and its drill. An experience task may take the
   * drill's time too, because it's long and can't be split, whereas another drill comes the next day.
   */
  private roomOn(day: number, task?: Task): number {
    const review = this.period.elapsed + day > 0 ? reviewMinutes(this.period.minutesPerDay) : 0;
    const drill = this.hasNewDrill(day) && !(task && isExperienceTask(task)) ? DESIGN_DRILL_MINUTES : 0;
    return this.lengthOf(day) - review - drill;
  }

  private remove(tasks: readonly Task[]): void {
    for (const task of tasks.filter((each) => this.has(each))) {
      const { day } = this.placed.get(task.id)!;
      this.byDay.set(day, this.on(day).toSpliced(this.on(day).indexOf(task), 1));
      this.placed.delete(task.id);
    }
  }

  /** Finds the first day that has room for the task, and that keeps it in order with every task in the calendar. */
  private findDay(task: Task, spacing: number): number | undefined {
    const lastDay = this.period.count - 1;
    // The project is rehearsed on the last day, so that it's fresh in the interview.
    let earliest = task.kind === 'project-rehearsal' ? Math.max(lastDay, this.period.first) : this.period.first;
    // The last day has no new topic, and no round that could show a gap, because no time is left to close it.
    let latest = isStudy(task) || task.kind === 'mock' || task.kind === 'coding' ? lastDay - 1 : lastDay;
    for (const other of this.placed.values()) {
      earliest = Math.max(earliest, findEarliestDay(task, other, spacing));
      latest = Math.min(latest, this.findLatestDay(task, other));
    }
    for (let day = earliest; day <= latest; day++) if (this.hasRoom(day, task)) return day;
    return undefined;
  }

  /** The latest day that another task allows for this one, or `Infinity` if it sets no limit. */
  private findLatestDay(task: Task, { task: other, day }: Placed): number {
    if (isRehearsal(other) && isSameKindOfRound(task, other)) return day - MIN_DAYS_BETWEEN_ROUNDS;
    // A lesson comes before its practice. But practice that is done, or on today's fixed list, can't wait any more, and
    // mustn't keep the lesson out of the plan.
    const isPending = day >= this.period.first && !isDone(other);
    return task.kind === 'learn' && isPending && practices(other, task.topic) ? day - 1 : Infinity;
  }

  private hasRoom(day: number, task: Task): boolean {
    const tasks = this.on(day);
    const isWriting = (each: Task): boolean => each.kind === 'stories' || each.kind === 'project';
    // Rounds and writing are tiring, so a day has at most one of each.
    if ([isRound, isWriting].some((is) => is(task) && tasks.some(is))) return false;
    if (tasks.filter(({ kind }) => kind === task.kind).length >= (MAX_PER_DAY[task.kind] ?? Infinity)) return false;
    if (this.isVisit(task) && tasks.filter((each) => this.isVisit(each)).length >= MAX_VISITS_PER_DAY) return false;
    // An empty day takes a task of any length, or else a long one would never fit. The questions on a gap don't count
    // here, because they return every day until it closes.
    return tasks.every(({ kind }) => kind === 'revisit') || sumTaskMinutes([...tasks, task]) <= this.roomOn(day, task);
  }

  /** An experiment, a puzzle or a scene is a visit if the calendar doesn't have its topic's lesson. */
  private isVisit(task: Task): boolean {
    return (task.kind === 'break' || task.kind === 'watch') && !this.placed.has(idOf(lessonKey(task.topic)));
  }
}

/** Finds the day of the dress rehearsal. If its usual day is past or fixed, it moves to the first day that is open. */
export function findRehearsalDay({ count, first }: Pick<Period, 'count' | 'first'>): number {
  return Math.max(first, count - REHEARSAL_DAY);
}

/** Whether the task practices what a topic teaches. */
export function practices(task: Task, topic: DistributedSystemsTopic): boolean {
  if (task.kind === 'assessment') return task.module.topics.includes(topic);
  if (task.kind === 'coding') return task.items[0]!.packId === topic.packId && task.items[0]!.topicId === topic.topicId;
  return topicOf(task) === topic;
}

/** The earliest day that another task allows for this one, or `-Infinity` if it sets no limit. */
function findEarliestDay(task: Task, { task: other, day }: Placed, spacing: number): number {
  if (isSameKindOfRound(task, other))
    return isRehearsal(other) ? -Infinity : day + Math.max(spacing, MIN_DAYS_BETWEEN_ROUNDS);
  if (buildsOn(task, other)) return day;
  return isStudy(task) && other.kind === 'learn' ? day - MAX_DAYS_AHEAD : -Infinity;
}

/** Two design mocks are the same kind of round, whereas a design mock and a technical one aren't. */
function isSameKindOfRound(task: Task, other: Task): boolean {
  if (task.kind === 'mock' && other.kind === 'mock') return task.round === other.round;
  return isRound(task) && task.kind === other.kind;
}

function isRehearsal(task: Task): boolean {
  return task.kind === 'mock' && task.isRehearsal;
}

/**
 * Whether a task builds on one that is already in the calendar, and so mustn't come on an earlier day.
 *
 * - A mock builds on all study that outranks it, and on the stories if it opens with them.
 * - Stories are written in order, and before they are told.
 * - Lessons are read in the order of their rank.
 * - Practice builds on the study of its own topic, and other study also on that of the topic's prerequisites.
 */
function buildsOn(task: Task, other: Task): boolean {
  if (task.kind === 'mock') return isStudy(other) || (other.kind === 'stories' && task.company !== undefined);
  if (task.kind === 'stories' || task.kind === 'behavioral') return other.kind === 'stories';
  const topic = topicOf(other);
  if (!topic || !isStudy(other)) return false;
  if (task.kind === 'learn') return other.kind === 'learn';
  return practices(task, topic) || (isStudy(task) && topicOf(task)!.prerequisites.includes(topic.topicId));
}
