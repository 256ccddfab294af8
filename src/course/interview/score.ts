/** The points in the verdict that an interview of an earlier version still shows. */
import type { Decision } from '../../shared/contract/questions.ts';
import type { ScoredPoint } from './answers.ts';

/** The number of points that are met. A point that is partly met counts half. */
export function scoreOf(points: readonly ScoredPoint[]): number {
  return points.reduce((sum, { verdict }) => sum + { met: 1, partly: 0.5, missed: 0 }[verdict ?? 'missed'], 0);
}

/** The same verdict, with the points as they are marked now. */
export function withPoints(decision: Decision, points: readonly ScoredPoint[]): Decision {
  return { ...decision, points: points.some(({ verdict }) => verdict === null) ? null : scoreOf(points) };
}
