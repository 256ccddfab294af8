/** Where a box's remarks go during a run, such as "scaled to 8" and "14k queued". */
import { cheapest, overlap, type Rect, type Size } from './geometry.ts';

export interface Badge extends Rect {
  readonly text: string;
}

export const BADGE_HEIGHT = 18;
/** How far a badge reaches into its own box. */
const INSET = 4;

export const badgeWidth = (text: string): number => Math.max(BADGE_HEIGHT, 10 + 6.6 * text.length);

/**
 * On one line below the box if that covers nothing. Otherwise each remark gets a line of its own, below or above it.
 * @param obstacles from the box's top left corner, like the result
 */
export function badgesOf(remarks: readonly string[], box: Size, obstacles: readonly Rect[]): readonly Badge[] {
  const line = (text: string, y: number): Badge => {
    const width = badgeWidth(text);
    return { text, x: (box.width - width) / 2, y, width, height: BADGE_HEIGHT };
  };
  const step = BADGE_HEIGHT - 2;
  const withAbove = (count: number): readonly Badge[] =>
    remarks.map((text, at) => line(text, (at < count ? INSET - 2 : box.height - INSET) + (at - count) * step));
  const options = [
    ...(remarks.length > 1 ? [[line(remarks.join(', '), box.height - INSET)]] : []),
    ...Array.from({ length: remarks.length + 1 }, (_, count) => withAbove(count)),
  ];
  return cheapest(options, (badges) =>
    badges.reduce((sum, badge) => sum + obstacles.reduce((area, rect) => area + overlap(badge, rect), 0), 0),
  )!;
}
