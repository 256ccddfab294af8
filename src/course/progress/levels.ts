/** Which levels a learner has solved, and which comes next. */
import type { CourseLevel, PuzzleLevel } from '../pack/levels.ts';
import type { DoneCount } from './mastery.ts';
import { idOf, itemProgress, itemState, setItemDone, type ItemKey, type Progress } from './progress.ts';

type PuzzleKey = ItemKey & { kind: 'simulation' };

export function levelKey(level: PuzzleLevel): PuzzleKey;
export function levelKey(level: CourseLevel): ItemKey;
export function levelKey(level: CourseLevel): ItemKey {
  const { packId, topicId } = level.topic;
  return level.kind === 'puzzle'
    ? { kind: 'simulation', packId, topicId, itemId: level.scene.simulationId }
    : { kind: 'question', packId, topicId, itemId: level.question.questionId };
}

/** Records that the learner solves a puzzle at par. A longer solution later on doesn't take that back. */
export function recordSolvedAtPar(progress: Progress, key: PuzzleKey, now: number): Progress {
  return setItemDone(setItemDone(progress, key, true, now), parKey(key), true, now);
}

export function resultOf(progress: Progress, key: ItemKey): 'unsolved' | 'solved' | 'at-par' {
  if (itemState(progress, key) !== 'done') return 'unsolved';
  return itemState(progress, parKey(key)) === 'done' ? 'at-par' : 'solved';
}

/** Par is an item of its own, because earlier versions keep unknown items, but drop unknown fields. */
function parKey<Key extends ItemKey>(key: Key): Key {
  return { ...key, itemId: `${key.itemId}/par` };
}

/** Records that an attempt at a puzzle fails, or the learner gives up and watches the solution. */
export function recordPuzzleFailure(progress: Progress, key: PuzzleKey, now: number): Progress {
  return setItemDone(progress, failureKey(key), false, now);
}

/** When an attempt failed. Undefined if none has, or if the puzzle is solved. */
export function failedAt(progress: Progress, key: PuzzleKey): number | undefined {
  return resultOf(progress, key) === 'unsolved' ? itemProgress(progress, failureKey(key))?.changedAt : undefined;
}

function failureKey(key: PuzzleKey): PuzzleKey {
  return { ...key, itemId: `${key.itemId}/failed` };
}

export function countSolved(progress: Progress, levels: readonly CourseLevel[]): DoneCount {
  return { done: levels.filter((level) => isSolved(progress, level)).length, of: levels.length };
}

/** The first unsolved level after this one, or else before it. Undefined if all others are solved. */
export function levelAfter(progress: Progress, levels: readonly CourseLevel[], key: ItemKey): CourseLevel | undefined {
  const index = levels.findIndex((level) => idOf(levelKey(level)) === idOf(key));
  const others = [...levels.slice(index + 1), ...levels.slice(0, Math.max(0, index))];
  return others.find((level) => !isSolved(progress, level));
}

/** Whether the progress has nothing but this level. */
export function hasOnlyPlayed({ items }: Progress, level: PuzzleLevel | undefined): boolean {
  const own = level ? [levelKey(level), parKey(levelKey(level)), failureKey(levelKey(level))].map(idOf) : [];
  return Object.keys(items).every((id) => own.includes(id));
}

function isSolved(progress: Progress, level: CourseLevel): boolean {
  return resultOf(progress, levelKey(level)) !== 'unsolved';
}
