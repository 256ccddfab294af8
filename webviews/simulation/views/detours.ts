/** Leads an arrow through the gutters of a grid where a straight one would cross a card, or be too short to be seen. */
import { listLegs, measureLine, type ArrowLine } from '../../kit/pictures/arrows.ts';
import {
  centerOf,
  crossProduct,
  findCheapest,
  overlaps,
  clipSegment,
  type Rect,
  type Size,
} from '../../kit/pictures/geometry.ts';

/** The gap in pixels between a card and the end of an arrow. */
const MARGIN = 3;
/** A straight line may graze a card's corner by this much. */
const GRAZE = 4;
const SHORTEST_STRAIGHT = 12;
/** The distances at which a detour passes cards, from the best. An answer takes the outer lane, beside its request. */
const CLEARANCES = { request: [14, 7], answer: [22, 11] };
/** A request leaves and enters a card this share of its width from the middle, toward its other end. */
const PORT = { request: 0.36, answer: 0.24 };
/** The penalties for a route's flaws. Each is the number of pixels of extra length that would be equally bad. */
const COST = { crossing: 2000, arrow: 150, corner: 20, tightness: 40 };

export type PortRole = keyof typeof PORT;

interface Obstacles {
  readonly cards: readonly Rect[];
  /** The straight ways of the picture's arrows. */
  readonly arrows: readonly ArrowLine[];
  readonly room: Size;
}

const separates = ({ start, end }: ArrowLine, other: ArrowLine): boolean =>
  crossProduct(start, end, other.start) * crossProduct(start, end, other.end) < 0;

export function leadAround(
  straight: ArrowLine,
  from: Rect,
  to: Rect,
  { cards, arrows, room }: Obstacles,
  role: PortRole,
): ArrowLine {
  // The cards around an end, or inside it, are not in the way.
  const others = cards.filter((card) => !overlaps(card, from, -1) && !overlaps(card, to, -1));
  const countCrossings = (line: ArrowLine): number =>
    others.filter((card) =>
      listLegs(line).some(({ start, end }) => clipSegment(card, start, end, line.corners ? 0 : -GRAZE)),
    ).length;
  const isVisible = from.y !== to.y || measureLine(straight) >= SHORTEST_STRAIGHT;
  if (isVisible && countCrossings(straight) === 0) return straight;
  const isInside = ({ corners = [] }: ArrowLine): boolean =>
    corners.every(({ x, y }) => x >= -GRAZE && x <= room.width + GRAZE && y >= 0 && y <= room.height);
  const options = CLEARANCES[role].flatMap((clearance, tightness) =>
    listDetours(from, to, others, clearance, PORT[role])
      .filter(isInside)
      .map((line) => ({ line, tightness })),
  );
  const countArrows = (line: ArrowLine): number =>
    arrows.filter((arrow) => listLegs(line).some((leg) => separates(leg, arrow) && separates(arrow, leg))).length;
  const best = findCheapest(
    [...(isVisible ? [{ line: straight, tightness: 0 }] : []), ...options],
    ({ line, tightness }) =>
      COST.crossing * countCrossings(line) +
      COST.arrow * countArrows(line) +
      COST.corner * (line.corners?.length ?? 0) +
      COST.tightness * tightness +
      measureLine(line),
  );
  return best?.line ?? straight;
}

/** Within a row, a detour runs below or above it. Between rows, it runs along the side of a card in between. */
function listDetours(from: Rect, to: Rect, others: readonly Rect[], clearance: number, port: number): ArrowLine[] {
  const toward = Math.sign(centerOf(to).x - centerOf(from).x);
  const [startX, endX] = [
    centerOf(from).x + (toward || 1) * port * from.width,
    centerOf(to).x - (toward || -1) * port * to.width,
  ];
  const outside = ({ y, height }: Rect, side: number, distance: number): number =>
    side > 0 ? y + height + distance : y - distance;
  const join = (leaving: number, entering: number, channel?: number): ArrowLine => {
    const [out, into] = [outside(from, leaving, clearance), outside(to, entering, clearance)];
    const between = channel === undefined ? [] : [out, into].map((y) => ({ x: channel, y }));
    return {
      start: { x: startX, y: outside(from, leaving, MARGIN) },
      corners: [{ x: startX, y: out }, ...between, { x: endX, y: channel === undefined ? out : into }],
      end: { x: endX, y: outside(to, entering, MARGIN) },
    };
  };
  if (from.y < to.y + to.height && to.y < from.y + from.height) return [join(1, 1), join(-1, -1)];
  const down = Math.sign(to.y - from.y);
  const passed = others.filter(({ y, height }) => y + height > Math.min(from.y, to.y) && y < Math.max(from.y, to.y));
  const sides = passed.flatMap(({ x, width }) => [x - clearance / 2, x + width + clearance / 2]);
  return [...new Set([startX, endX, ...sides])].map((channel) => join(down, -down, channel));
}
