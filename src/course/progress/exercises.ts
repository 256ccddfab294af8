/** Where a learner stands among the coding exercises, and which one comes next. */
import type { Exercise } from '../pack/model.ts';
import {
  interviewDate,
  isSameItem,
  itemProgress,
  itemState,
  lessonKey,
  type ItemKey,
  type Progress,
} from './progress.ts';

type ExerciseRef = Pick<Exercise, 'packId' | 'topicId' | 'exerciseId'>;

export function exerciseKey({ packId, topicId, exerciseId }: ExerciseRef): ItemKey & { kind: 'exercise' } {
  return { kind: 'exercise', packId, topicId, itemId: exerciseId };
}

export function nameOfExercise({ packId, topicId, exerciseId }: ExerciseRef): string {
  return `${packId}/${topicId}/${exerciseId}`;
}

/**
 * Finds the first unsolved exercise after another, and starts over at the end of the course. An exercise that builds on
 * an unsolved one has to wait, because its starter would give that one away.
 */
export function findNextExercise(
  exercises: readonly Exercise[],
  progress: Progress,
  after?: ExerciseRef,
): Exercise | undefined {
  const isSolved = (ref: ExerciseRef): boolean => itemState(progress, exerciseKey(ref)) === 'done';
  const index = after ? exercises.map(nameOfExercise).indexOf(nameOfExercise(after)) : -1;
  const others = index < 0 ? exercises : [...exercises.slice(index + 1), ...exercises.slice(0, index)];
  return others.find(
    (each) => !isSolved(each) && (!each.continues || isSolved({ packId: each.packId, ...each.continues })),
  );
}

/**
 * Suggests the unfinished exercise that the learner worked on last, or else the plan's next one, or else the one after
 * their latest solution. A newcomer gets a beginner's exercise, unless they follow a plan that has one for them: they
 * have an interview date, or have read the lesson of the planned exercise.
 */
export function suggestExercise(
  exercises: readonly Exercise[],
  progress: Progress,
  planned?: ItemKey,
): Exercise | undefined {
  const changedAt = (exercise: Exercise): number => itemProgress(progress, exerciseKey(exercise))?.changedAt ?? 0;
  const latestFirst = exercises.toSorted((one, other) => changedAt(other) - changedAt(one));
  const findLatest = (state: 'in-progress' | 'done'): Exercise | undefined =>
    latestFirst.find((each) => itemState(progress, exerciseKey(each)) === state);
  const solved = findLatest('done');
  const ofPlan = exercises.find((each) => planned && isSameItem(exerciseKey(each), planned));
  const followsPlan =
    ofPlan !== undefined &&
    (interviewDate(progress) !== undefined || itemState(progress, lessonKey(ofPlan)) === 'done');
  const forNewcomer =
    solved || followsPlan ? undefined : exercises.find((each) => each.difficulty === 'beginner' && !each.continues);
  return findLatest('in-progress') ?? forNewcomer ?? ofPlan ?? findNextExercise(exercises, progress, solved);
}
