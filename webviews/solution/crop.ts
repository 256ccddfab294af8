/** Chooses the part of a large drawing that a review shows. */
import { boundsOf, centerOf, type Rect, type Size } from '../kit/pictures/geometry.ts';

const LEGIBLE_ZOOM = 0.65;
/** Room for a number on either side of the marked boxes. */
const MARGINS = 52;

/**
 * The most of a drawing that is legible in a room: around all marked boxes if they fit, and else around the first.
 * Undefined if the whole drawing is legible, or has no marks.
 */
export function cropAround(marked: readonly Rect[], whole: Rect, room: Size): Rect | undefined {
  const width = Math.min(whole.width, room.width / LEGIBLE_ZOOM);
  const height = Math.min(whole.height, room.height / LEGIBLE_ZOOM);
  if (marked.length === 0 || (width === whole.width && height === whole.height)) return undefined;
  const all = boundsOf(marked);
  const fits =
    Math.min(all.width + MARGINS, whole.width) <= width && Math.min(all.height + MARGINS, whole.height) <= height;
  const { x, y } = centerOf(fits ? all : marked[0]!);
  return {
    x: Math.max(whole.x, Math.min(x - width / 2, whole.x + whole.width - width)),
    y: Math.max(whole.y, Math.min(y - height / 2, whole.y + whole.height - height)),
    width,
    height,
  };
}
