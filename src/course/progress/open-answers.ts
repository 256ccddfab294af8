/**
 * Whether a solution was read, and who marked an open answer. Each is an item of its own, because earlier versions keep
 * unknown items, but drop unknown fields.
 */
import { recordAnswer, idOf, reviewsOf, type ItemKey, type Progress } from './progress.ts';

type QuestionKey = ItemKey & { kind: 'question' };
export type Marker = 'self' | 'model';

/** Records that the learner reads the solution. The question stays new for Practice. */
export function recordSolutionRead(progress: Progress, key: QuestionKey, now: number): Progress {
  return recordNote(progress, key, 'read', now);
}

/** When the learner last read the solution; undefined if they never did. */
export function solutionReadAt(progress: Progress, key: QuestionKey): number | undefined {
  return progress.items[`${idOf(key)}/read`]?.changedAt;
}

/** Records that an open answer is marked against its rubric. */
export function recordMarkedAnswer(
  progress: Progress,
  key: QuestionKey,
  right: boolean,
  by: Marker,
  now: number,
): Progress {
  return recordNote(recordAnswer(progress, key, right, now), key, by, now);
}

/** How the latest answer went. `by` is undefined if a check decided, or if an earlier version recorded it. */
export function lastResult(
  progress: Progress,
  key: QuestionKey,
): { readonly result: 'new' | 'read' | 'missed' | 'known'; readonly by?: Marker | undefined } {
  const notedAt = (note: string): number | undefined => progress.items[`${idOf(key)}/${note}`]?.changedAt;
  const latest = reviewsOf(progress, key).at(-1);
  if (!latest) return { result: solutionReadAt(progress, key) === undefined ? 'new' : 'read' };
  const by = (['self', 'model'] as const).find((marker) => notedAt(marker) === latest.at);
  return { result: latest.right ? 'known' : 'missed', by };
}

function recordNote(progress: Progress, key: QuestionKey, note: Marker | 'read', now: number): Progress {
  const item = { kind: 'lesson', state: 'done', changedAt: now } as const;
  return { ...progress, items: { ...progress.items, [`${idOf(key)}/${note}`]: item } };
}
