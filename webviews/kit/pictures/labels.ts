/** Places labels. A picture lists the candidates for a label, each with a cost, and the cheapest free one wins. */
import { encloses, overlaps, type Rect, type Size } from './geometry.ts';

export interface LabelCandidate {
  /** What the label would cover. Most labels are one box, but a flag also has a pole. */
  readonly boxes: readonly Rect[];
  /** How much worse this place is than the ideal one. */
  readonly cost: number;
}

export interface LabelSurroundings {
  /** What a label must not cover, including the labels that were placed before it. */
  readonly taken: readonly Rect[];
  /** The minimum distance between a label and any occupied area. */
  readonly gap?: number;
  /** The picture that a label must not leave. */
  readonly room?: Size;
  /** The cost of covering things that had better stay visible. It is never negative. */
  readonly penalty?: (box: Rect) => number;
}

/**
 * Picks the cheapest free place for a label, or returns undefined if there is none. The earlier candidate wins a tie.
 * @param candidates in the order of their costs, so that the search can stop at the first one that can't win
 */
export function placeLabel<Chosen extends LabelCandidate>(
  candidates: Iterable<Chosen>,
  { taken, gap = 0, room, penalty = () => 0 }: LabelSurroundings,
): Chosen | undefined {
  const frame = room && { x: 0, y: 0, ...room };
  const isFree = (box: Rect): boolean =>
    (!frame || encloses(frame, box)) && !taken.some((other) => overlaps(box, other, gap));
  let [best, least]: [Chosen | undefined, number] = [undefined, Infinity];
  for (const candidate of candidates) {
    if (candidate.cost >= least) break;
    if (!candidate.boxes.every(isFree)) continue;
    const score = candidate.boxes.reduce((sum, box) => sum + penalty(box), candidate.cost);
    if (score < least) [best, least] = [candidate, score];
  }
  return best;
}

/** Moves a box sideways until it is inside a picture. One that is too wide stays at the left edge. */
export function keepInside(box: Rect, width: number): Rect {
  // Rounding down keeps the sum of the position and the width from exceeding the picture's by a rounding error.
  return { ...box, x: Math.max(0, Math.min(box.x, Math.floor(width - box.width))) };
}
