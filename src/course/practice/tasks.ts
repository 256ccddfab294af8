/** The tasks of which a plan is made, and how long they take. */
import { coreOf, deeperOf } from '../pack/core.ts';
import { isDrill } from '../pack/drills.ts';
import type { DistributedSystemsTopic } from '../pack/model.ts';
import { isOpen } from '../progress/path.ts';
import {
  itemProgress,
  itemsOf,
  lessonKey,
  questionKey,
  reviewsOf,
  type ItemKey,
  type Progress,
} from '../progress/progress.ts';
import { DRILL_MINUTES } from '../progress/steps.ts';
import { isPracticed, SET_SIZE } from './choose.ts';
import { INTERVIEW_MINUTES, type InterviewKind } from './interview.ts';
import type { TopicQuestion } from './topic-question.ts';

export type Task = { readonly minutes: number } & (
  | { readonly kind: 'check' | 'practice' | 'rest' }
  /** The page "Before the Interview". */
  | { readonly kind: 'page' }
  /** Time for whatever a mock interview that is still to come will show. */
  | { readonly kind: 'follow-up' }
  /** About the learner's own work: writing stories, telling them, a system that they built, and rereading its brief. */
  | { readonly kind: 'stories' | 'behavioral' | 'project' | 'brief' }
  /** With a company, it begins with behavioral questions, as the rounds of that company do. */
  | { readonly kind: 'mock'; readonly round: InterviewKind; readonly isRehearsal: boolean; readonly company?: string }
  | {
      readonly kind: 'learn';
      readonly topic: DistributedSystemsTopic;
      /** Undefined if only questions are left that the learner has seen before. */
      readonly next: ItemKey | undefined;
      /** Whether the last mock interview has put it into the plan. */
      readonly isWeak: boolean;
    }
);

/** How much of a topic there is time for, besides its lesson. */
export interface Depth {
  readonly simulations: number;
  readonly questions: number;
}

/** How long an item takes on average. Exercises are in no plan, because interviews don't ask for them. */
const MINUTES = { lesson: 15, simulation: 5, question: 1.5, exercise: 0 } as const satisfies Record<
  ItemKey['kind'],
  number
>;
/** A mock interview teaches little without going through its review. */
export const REVIEW_MINUTES = 15;
export const MOCK_MINUTES = INTERVIEW_MINUTES + REVIEW_MINUTES;
/** Practice gets at most this share of a day. */
const PRACTICE_SHARE = 0.3;
const QUESTIONS_OF_WEAK_TOPIC = 4;

export const REST: Task = { kind: 'rest', minutes: 0 };
export const PAGE: Task = { kind: 'page', minutes: 10 };
export const FOLLOW_UP: Task = { kind: 'follow-up', minutes: 20 };

export function questionsTask(kind: 'check' | 'practice', count: number): Task[] {
  return count > 0 ? [{ kind, minutes: Math.ceil(count * MINUTES.question) }] : [];
}

/** How long these questions take. A drill takes as long as it does on the path. */
export function minutesOfPractice(asked: readonly TopicQuestion[]): number {
  return Math.ceil(
    asked.reduce((sum, { question }) => sum + (isDrill(question) ? DRILL_MINUTES : MINUTES.question), 0),
  );
}

/**
 * The first questions, as far as they fit into a day's practice, but at least one.
 * @param limit the learner's minutes in a day, if they have said so
 */
export function oneDayOf<Asked extends TopicQuestion>(asked: readonly Asked[], limit = Infinity): Asked[] {
  const fits = (count: number): boolean =>
    count === 1 || minutesOfPractice(asked.slice(0, count)) <= limit * PRACTICE_SHARE;
  return asked.slice(0, SET_SIZE).filter((_, place) => fits(place + 1));
}

/** For a later day, whose questions aren't known yet. */
export function laterPractice(limit = Infinity): Task[] {
  return questionsTask('practice', Math.min(SET_SIZE, Math.floor((limit * PRACTICE_SHARE) / MINUTES.question)));
}

export function mockTask(round: InterviewKind, isRehearsal: boolean): Task {
  return { kind: 'mock', round, isRehearsal, minutes: MOCK_MINUTES };
}

/** The task of studying a topic to some depth; none if the learner has done that much of it. */
export function topicTask(progress: Progress, topic: DistributedSystemsTopic, depth: Depth): Task[] {
  const items = [coreOf(topic), deeperOf(topic)].flatMap((part) =>
    itemsOf({ ...part, questions: part.questions.filter(isPracticed) }),
  );
  const wanted = (kind: ItemKey['kind'], count: number): ItemKey[] => {
    const all = items.filter((key) => key.kind === kind);
    const open = all.filter((key) => isOpen(progress, key));
    return open.slice(0, Math.max(0, count - (all.length - open.length)));
  };
  const open = [
    ...wanted('lesson', 1),
    ...wanted('simulation', depth.simulations),
    ...wanted('question', depth.questions),
  ];
  const minutes = Math.ceil(minutesFor(open));
  return open.length === 0 ? [] : [{ kind: 'learn', topic, next: open[0], isWeak: false, minutes }];
}

/** The lesson, unless it is read, and a few answers after the mock interview, even to questions that were done. */
export function weakTopicTask(progress: Progress, topic: DistributedSystemsTopic, since: number): Task[] {
  const questions = topic.questions.filter(isPracticed).map((question) => questionKey(topic, question));
  const answered = questions.filter((key) => reviewsOf(progress, key).some(({ at }) => at > since));
  const missing = Math.max(0, Math.min(QUESTIONS_OF_WEAK_TOPIC, questions.length) - answered.length);
  const lesson = topic.lesson !== null && isOpen(progress, lessonKey(topic)) ? [lessonKey(topic)] : [];
  const minutes = Math.ceil(minutesFor(lesson) + missing * MINUTES.question);
  return minutes === 0 ? [] : [{ kind: 'learn', topic, next: lesson[0], isWeak: true, minutes }];
}

/** Whether the learner has read its lesson since then, and done the rest of its task. */
export function isFinishedSince(
  progress: Progress,
  topic: DistributedSystemsTopic,
  depth: Depth,
  time: number,
): boolean {
  return (
    (itemProgress(progress, lessonKey(topic))?.changedAt ?? 0) >= time && topicTask(progress, topic, depth).length === 0
  );
}

/** How long the learner has worked on lessons, simulations and questions since then. */
export function minutesSince(progress: Progress, topics: readonly DistributedSystemsTopic[], time: number): number {
  return minutesFor(
    topics.flatMap(itemsOf).filter((key) => {
      const item = itemProgress(progress, key);
      return item?.kind === 'question'
        ? item.reviews.some(({ at }) => at >= time)
        : item?.state === 'done' && item.changedAt >= time;
    }),
  );
}

function minutesFor(items: readonly ItemKey[]): number {
  return items.reduce((sum, { kind }) => sum + MINUTES[kind], 0);
}

export function minutesOf(tasks: readonly Task[]): number {
  return tasks.reduce((sum, { minutes }) => sum + minutes, 0);
}
