/** Where a learner stands in the topics of their path, and against its schedule. */
import { groupBy } from '../../shared/util/group-by.ts';
import type { DistributedSystemsTopic } from '../pack/model.ts';
import { startOfDay } from '../practice/days.ts';
import { masteryOf, missedQuestions, type Predictions } from '../progress/mastery.ts';
import { interviewSetAt, type Progress } from '../progress/progress.ts';
import type { Plan } from './model.ts';
import { isDone, topicOf, type Task } from './task.ts';

export interface Standing {
  /** A topic is `completed` once the path asks for nothing more, even if that was only a short visit. */
  readonly state: 'new' | 'in-progress' | 'skipped' | 'completed' | 'mastered';
  /** How many of its questions and predictions are still wrong. */
  readonly missed: number;
}

/** A spoken question alone doesn't put its topic on the path. */
export function tasksOn(tasks: readonly Task[], topic: DistributedSystemsTopic): Task[] {
  return tasks.filter((task) => task.kind !== 'say' && topicOf(task) === topic);
}

/** @param tasks what the path asks of the topic */
export function standingOn(
  tasks: readonly Task[],
  topic: DistributedSystemsTopic,
  progress: Progress,
  predictions: Predictions,
): Standing {
  const { state, missed } = masteryOf(progress, topic, predictions);
  if (state === 'done') return { state: 'mastered', missed };
  if (tasks.length === 0) return { state, missed };
  if (!tasks.every(isDone)) return { state: tasks.some(isDone) ? 'in-progress' : state, missed };
  const asked = [...topic.questions, ...predictions(topic)];
  return { state: 'completed', missed: missedQuestions(progress, topic, asked).length };
}

/** The plan's tasks fill about this share of a day. The rest is for the review and the drill. */
const WORK_SHARE = 0.85;
/** The plan's own days differ in length, so work within this share of a usual day's counts as exactly one day. */
const TOLERANCE = 0.4;

/** Estimates by how many days of work a candidate is behind. Nobody is behind while everything still fits. */
export function countDaysBehind({ path, leftOut, minutesPerDay, position }: Plan, progress: Progress): number {
  if (leftOut.length === 0) return 0;
  const start = startOfDay(interviewSetAt(progress) ?? 0);
  const done = path.filter(({ doneAt = -1 }) => doneAt >= start);
  const daysDone = [...groupBy(done, ({ doneAt }) => startOfDay(doneAt!)).values()]
    .map((tasks) => tasks.reduce((sum, { minutes }) => sum + Math.min(1, minutes / minutesPerDay / WORK_SHARE), 0))
    .reduce((sum, share) => sum + (Math.abs(share - 1) <= TOLERANCE ? 1 : share), 0);
  return Math.max(0, Math.round(position.current - 1 - daysDone));
}
