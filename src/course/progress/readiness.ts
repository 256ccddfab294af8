/** Which of a candidate's mocks count. It never declares them ready. */
import { isIncomplete, scenarioOf, type PastInterview } from '../interview/past.ts';
import { daysUntil } from '../practice/days.ts';
import { solutionReadAt } from './open-answers.ts';
import type { Progress } from './progress.ts';

/** This many stories cover four interviewers with two questions each. */
export const ENOUGH_STORIES = 8;
/** An earlier repeat shows only that the candidate remembers the answer. */
export const MIN_DAYS_BETWEEN = 2;

/**
 * Finds why a mock counts toward neither the plan nor the learner's results. Returns undefined if it counts.
 * @param past the finished interviews, the oldest first
 */
export function findWhyNotCounted(
  mock: PastInterview,
  past: readonly PastInterview[],
  progress: Progress,
): 'guided' | 'not defended' | 'mostly skipped' | 'solution just read' | undefined {
  if (mock.kind !== 'design') return undefined;
  if (mock.isGuided) return 'guided';
  if (mock.isDefended === false) return 'not defended';
  if (isIncomplete(mock)) return 'mostly skipped';
  const ref = scenarioOf(mock);
  const readAt = ref && solutionReadAt(progress, { ...ref, kind: 'question', itemId: ref.questionId });
  const hasJustRead = readAt !== undefined && readAt < mock.at && daysUntil(mock.at, readAt) < MIN_DAYS_BETWEEN;
  return hasJustRead || isRepeat(mock, past) ? 'solution just read' : undefined;
}

function isRepeat(mock: PastInterview, past: readonly PastInterview[]): boolean {
  return past
    .slice(0, past.indexOf(mock))
    .some((before) => daysUntil(mock.at, before.at) < MIN_DAYS_BETWEEN && subjectKey(before) === subjectKey(mock));
}

/** A question of the candidate's own has no scenario, so its title identifies it. */
function subjectKey(mock: PastInterview): string {
  const ref = scenarioOf(mock);
  return ref ? [ref.packId, ref.topicId, ref.questionId].join('/') : mock.title;
}
