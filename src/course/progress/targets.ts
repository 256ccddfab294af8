/** The course's targets, and the counts that they are compared with. */
import type { DistributedSystemsTopic, Question } from '../pack/model.ts';
import { firstTries } from '../practice/days.ts';
import type { DoneCount } from './mastery.ts';
import { questionKey, reviewsOf, type Progress } from './progress.ts';

/** The shares to exceed. An assessment brings its own. */
export const TARGETS = { module: 0.85, questions: 0.9, exercises: 0.8 } as const;
const RECENT_DAYS = 30;
/** Fewer answers say little about accuracy. */
export const MIN_ANSWERS = 10;

/** Whether a share exceeds its target. A perfect score meets any target. */
export function meetsTarget(share: number, target: number): boolean {
  return share > target || share === 1;
}

/** How many recent first tries were right, among the answers that code has checked. */
export function countRightAnswers(
  progress: Progress,
  topics: readonly DistributedSystemsTopic[],
  now: number,
): DoneCount {
  const since = now - RECENT_DAYS * 86_400_000;
  const isChecked = ({ kind }: Question): boolean => kind !== 'design' && kind !== 'short-answer';
  const keys = topics.flatMap((topic) => topic.questions.filter(isChecked).map((each) => questionKey(topic, each)));
  const tries = keys.flatMap((key) => firstTries(reviewsOf(progress, key))).filter(({ at }) => at > since);
  return { done: tries.filter(({ right }) => right).length, of: tries.length };
}
