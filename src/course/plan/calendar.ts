/** The days until an interview. Each task goes on the first day that suits it and has room, and never moves again. */
import { DESIGN_DRILL_MINUTES } from '../pack/design-drills/drill.ts';
import type { DistributedSystemsTopic } from '../pack/model.ts';
import { DAYS_IN_LEAP_YEAR, daysUntil } from '../practice/days.ts';
import { idOf, lessonKey } from '../progress/progress.ts';
import { REHEARSAL_DAY } from './mocks.ts';
import type { Unit } from './priorities.ts';
import { reviewMinutes } from './review.ts';
import { deduplicate, isDone, isOwnWork, isRound, isStudy, sumTaskMinutes, topicOf, type Task } from './task.ts';

/** A plan fills this share of the learner's time, because its minutes are estimates, and days get lost. */
const PLANNED_SHARE = 5 / 6;
/** The spare time of this many days makes up for a lost one. Rounds leave none, so it's more than five. */
const DAYS_TO_CATCH_UP = 7;
const MAX_VISITS_PER_DAY = 2;
/** Two rounds of a kind are at least this many days apart, so that the candidate can act on the first one's review. */
const MIN_DAYS_BETWEEN_ROUNDS = 2;
/** To fill a day, a visit or a quiz comes at most this many days before a more important lesson. */
const MAX_DAYS_AHEAD = 4;
/** A day with more tasks of one kind would be monotonous. */
const MAX_PER_DAY: Partial<Record<Task['kind'], number>> = { say: 6, quiz: 3, revisit: 2, solution: 1 };

interface Days {
  /** The number of days from today, which is day 0, through the day before the interview. */
  readonly count: number;
  /** The first day that takes new tasks. */
  readonly first: number;
  /** How many days apart two rounds of a kind should be. */
  readonly spacing: number;
  /** The number of days since the plan began. */
  readonly elapsed: number;
  readonly minutesPerDay: number;
  readonly daysBehind: number;
  readonly hasDrills: boolean;
}

export function plannedMinutes(minutesPerDay: number): number {
  return Math.round(minutesPerDay * PLANNED_SHARE);
}

export class Calendar {
  private readonly days: Days;
  private readonly placed = new Map<string, { readonly task: Task; readonly day: number }>();
  private readonly byDay = new Map<number, readonly Task[]>();

  /** @param done the finished tasks, which take no room, but which later rounds keep their distance from */
  constructor(days: Days, done: readonly Task[], now: number) {
    this.days = days;
    for (const task of done) this.placed.set(task.id, { task, day: Math.min(0, daysUntil(task.doneAt!, now)) });
  }

  get tasks(): Task[] {
    return [...this.placed.values()].map(({ task }) => task);
  }

  copy(): Calendar {
    const copy = new Calendar(this.days, [], 0);
    for (const [id, place] of this.placed) copy.placed.set(id, place);
    for (const [day, tasks] of this.byDay) copy.byDay.set(day, tasks);
    return copy;
  }

  on(day: number): readonly Task[] {
    return this.byDay.get(day) ?? [];
  }

  has({ id }: Task): boolean {
    return this.placed.has(id);
  }

  /** Whether a day has room for all of these tasks. */
  holds(day: number, tasks: readonly Task[]): boolean {
    return sumTaskMinutes(tasks) <= this.lengthOf(day);
  }

  /** The plan's first day has nothing to drill yet, and its last day has no new drill. */
  hasNewDrill(day: number): boolean {
    const { hasDrills, elapsed, count } = this.days;
    return hasDrills && elapsed + day > 0 && day < count - 1;
  }

  /** Estimates which of the tasks will find a day, taking them in order. */
  takeFromTop(ranked: readonly Task[]): Task[] {
    const rooms = Array.from({ length: Math.min(this.days.count - 1, DAYS_IN_LEAP_YEAR) }, (_, day) =>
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
      const day = this.findDay(task, this.days.spacing) ?? this.findDay(task, MIN_DAYS_BETWEEN_ROUNDS);
      if (day === undefined) return this.remove(open);
      this.put(day, [task]);
    }
  }

  /** Once the calendar has a regular mock, this spreads the others evenly between it and the dress rehearsal. */
  spread(mocks: readonly Task[]): void {
    const open = mocks.filter((mock) => !this.has(mock));
    for (const [index, mock] of open.entries()) {
      const before = [...this.placed.values()].filter(({ task }) => isSameRound(mock, task) && !isRehearsal(task));
      if (before.length === 0) return;
      const daysLeft = findRehearsalDay(this.days) - Math.max(...before.map(({ day }) => day));
      const day = this.findDay(mock, Math.round(daysLeft / (open.length - index + 1)));
      if (day !== undefined) this.put(day, [mock]);
    }
  }

  /** A learner who is behind gets their whole time for a while, and so does the last day, which nothing can follow. */
  private lengthOf(day: number): number {
    const { minutesPerDay, daysBehind, count } = this.days;
    return day === count - 1 || day < daysBehind * DAYS_TO_CATCH_UP ? minutesPerDay : plannedMinutes(minutesPerDay);
  }

  /** The minutes that a day has beside its review and its drill. The candidate's own work may take the drill's place. */
  private roomOn(day: number, task?: Task): number {
    const review = this.days.elapsed + day > 0 ? reviewMinutes(this.days.minutesPerDay) : 0;
    const drill = this.hasNewDrill(day) && !(task && isOwnWork(task)) ? DESIGN_DRILL_MINUTES : 0;
    return this.lengthOf(day) - review - drill;
  }

  private remove(tasks: readonly Task[]): void {
    for (const task of tasks.filter((each) => this.has(each))) {
      const { day } = this.placed.get(task.id)!;
      this.byDay.set(day, this.on(day).toSpliced(this.on(day).indexOf(task), 1));
      this.placed.delete(task.id);
    }
  }

  private findDay(task: Task, spacing: number): number | undefined {
    const eve = this.days.count - 1;
    let first = task.kind === 'project-rehearsal' ? Math.max(eve, this.days.first) : this.days.first;
    // The day before the interview has no new topic, and no round that could show a new gap.
    let last = isStudy(task) || task.kind === 'mock' || task.kind === 'coding' ? eve - 1 : eve;
    for (const { task: other, day } of this.placed.values()) {
      if (!isSameRound(task, other)) {
        if (buildsOn(task, other)) first = Math.max(first, day);
        if (isStudy(task) && other.kind === 'learn') first = Math.max(first, day - MAX_DAYS_AHEAD);
        // Practice on a day whose list is fixed can't wait for a lesson any more.
        const isPending = day >= this.days.first && !isDone(other);
        if (task.kind === 'learn' && isPending && practices(other, task.topic)) last = Math.min(last, day - 1);
      } else if (isRehearsal(other)) last = Math.min(last, day - MIN_DAYS_BETWEEN_ROUNDS);
      else first = Math.max(first, day + Math.max(spacing, MIN_DAYS_BETWEEN_ROUNDS));
    }
    for (let day = first; day <= last; day++) if (this.hasRoom(day, task)) return day;
    return undefined;
  }

  /** A task that is longer than a day gets a day of its own, apart from the questions on a gap, which may last for days. */
  private hasRoom(day: number, task: Task): boolean {
    const tasks = this.on(day);
    const isWriting = (each: Task): boolean => each.kind === 'stories' || each.kind === 'project';
    if ([isRound, isWriting].some((is) => is(task) && tasks.some(is))) return false;
    if (tasks.filter(({ kind }) => kind === task.kind).length >= (MAX_PER_DAY[task.kind] ?? Infinity)) return false;
    if (this.isVisit(task) && tasks.filter((each) => this.isVisit(each)).length >= MAX_VISITS_PER_DAY) return false;
    return tasks.every(({ kind }) => kind === 'revisit') || sumTaskMinutes([...tasks, task]) <= this.roomOn(day, task);
  }

  /** Whether the task is a look into a topic whose lesson the plan doesn't have. */
  private isVisit(task: Task): boolean {
    return (task.kind === 'break' || task.kind === 'watch') && !this.placed.has(idOf(lessonKey(task.topic)));
  }
}

/** The day of the dress rehearsal. One that was missed moves to the last day. */
export function findRehearsalDay({ count, first }: Pick<Days, 'count' | 'first'>): number {
  return Math.max(first, count - REHEARSAL_DAY);
}

/** Whether the task practices what a topic teaches. */
export function practices(task: Task, topic: DistributedSystemsTopic): boolean {
  if (task.kind === 'assessment') return task.module.topics.includes(topic);
  if (task.kind === 'coding') return task.items[0]!.packId === topic.packId && task.items[0]!.topicId === topic.topicId;
  return topicOf(task) === topic;
}

function isSameRound(task: Task, other: Task): boolean {
  if (task.kind === 'mock' && other.kind === 'mock') return task.round === other.round;
  return isRound(task) && task.kind === other.kind;
}

function isRehearsal(task: Task): boolean {
  return task.kind === 'mock' && task.isRehearsal;
}

/** Whether a task must not come before a more important one. */
function buildsOn(task: Task, other: Task): boolean {
  if (task.kind === 'mock') return isStudy(other) || (other.kind === 'stories' && task.company !== undefined);
  if (task.kind === 'stories' || task.kind === 'behavioral') return other.kind === 'stories';
  const topic = topicOf(other);
  if (!topic || !isStudy(other)) return false;
  if (task.kind === 'learn') return other.kind === 'learn';
  return practices(task, topic) || (isStudy(task) && topicOf(task)!.prerequisites.includes(topic.topicId));
}
