/** The days until an interview. Each task goes on the first day that suits it and has room, and never moves again. */
import type { DistributedSystemsTopic } from '../pack/model.ts';
import { daysUntil } from '../practice/days.ts';
import { REHEARSAL_DAY } from './mocks.ts';
import type { Unit } from './priorities.ts';
import { deduplicate, isDone, isRound, isStudy, sumTaskMinutes, topicOf, type Task } from './task.ts';

/** Two rounds of a kind are at least this many days apart, so that the candidate can act on the first one's review. */
const MIN_DAYS_BETWEEN_ROUNDS = 2;
/** To fill a gap, a visit or a quiz comes at most this many days before a more important lesson. */
const MAX_DAYS_AHEAD = 4;
/** A day with more tasks of one kind would be monotonous. */
const MAX_PER_DAY: Partial<Record<Task['kind'], number>> = { say: 6, quiz: 3 };

interface Days {
  /** The number of days from today, which is day 0, through the day before the interview. */
  readonly count: number;
  /** The first day that takes new tasks. */
  readonly first: number;
  /** How many days apart two rounds of a kind should be. */
  readonly spacing: number;
  /** The minutes that a day's tasks may take together, if this one is among them. */
  roomOn(day: number, task: Task): number;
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

  on(day: number): readonly Task[] {
    return this.byDay.get(day) ?? [];
  }

  has({ id }: Task): boolean {
    return this.placed.has(id);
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
        if (!isDone(other) && isLessonFor(task, other)) last = Math.min(last, day - 1);
      } else if (other.kind === 'mock' && other.isRehearsal) last = Math.min(last, day - MIN_DAYS_BETWEEN_ROUNDS);
      else first = Math.max(first, day + Math.max(spacing, MIN_DAYS_BETWEEN_ROUNDS));
    }
    for (let day = first; day <= last; day++) if (this.hasRoom(day, task)) return day;
    return undefined;
  }

  /** A task that is longer than a day gets a day of its own. */
  private hasRoom(day: number, task: Task): boolean {
    const tasks = this.on(day);
    const isWriting = (each: Task): boolean => each.kind === 'stories' || each.kind === 'project';
    if ([isRound, isWriting].some((is) => is(task) && tasks.some(is))) return false;
    if (tasks.filter(({ kind }) => kind === task.kind).length >= (MAX_PER_DAY[task.kind] ?? Infinity)) return false;
    return tasks.length === 0 || sumTaskMinutes(tasks) + task.minutes <= this.days.roomOn(day, task);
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

/** A short visit may come before its topic's lesson, but these tasks may not. */
function isLessonFor(task: Task, other: Task): boolean {
  return (
    task.kind === 'learn' && ['coding', 'build', 'assessment'].includes(other.kind) && practices(other, task.topic)
  );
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
