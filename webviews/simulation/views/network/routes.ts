/** Draws each message's line between two nodes, and finds a free place on it for its capsule. */
import type { Flight } from '../../../../src/shared/contract/views/network.ts';
import type { Measure } from '../measure.ts';
import type { Figure } from './figures.ts';
import {
  along,
  boxAround,
  centerOf,
  exitFrom,
  overlap,
  stretchIn,
  type Box,
  type Point,
  type Size,
} from './geometry.ts';

export interface Line {
  readonly start: Point;
  readonly end: Point;
  /** The control point of a line that curves around the cards between its ends. */
  readonly bend?: Point;
}

export interface Route extends Line {
  readonly flight: Flight;
  /** With its sign, if it's lost or held up. */
  readonly text: string;
  /** Null for a routine message, and where there is no room. */
  readonly capsule: Box | null;
}

const CAPSULE_HEIGHT = 22;
const CAPSULE_PADDING = 20;
/** The two directions of a link run this far from its middle. */
const LANE = 6;
const MARGIN = 7;
const HEAD_ROOM = 16;
/** A line is short if a capsule would leave less than this of it. */
const SHORT = 40;

/** The places to try, from the best: shares of the way, and then distances from the line. */
const SHARES = [0.5, 0.62, 0.38, 0.72, 0.28, 0.82, 0.18];
const ASIDES = [0, 13, -13, 26, -26];
/** The step's own message is labeled even if that takes it further from its line. */
const FAR_ASIDES = Array.from({ length: 45 }, (_, place) => Math.ceil(place / 2) * (place % 2 === 0 ? -13 : 13));

/** With more messages than this, those of earlier steps recede further, and share a label if they say the same. */
const MAX_LABELS = 5;

const ORDER = { current: 0, normal: 1, routine: 2 };

/** How far an arc between two cards of one row rises: at least, and for each pixel between its ends. */
const ARC = { least: 50, perPixel: 0.24 };

export function areCrowded(flights: readonly Flight[]): boolean {
  return flights.filter(({ weight }) => weight !== 'routine').length > MAX_LABELS;
}

/** @param aside how far to the right of the line, looking from its start */
export function pointOn({ start, end, bend }: Line, share: number, aside = 0): Point {
  if (!bend) return along(start, end, share, aside);
  return along(along(start, bend, share), along(bend, end, share), share, aside);
}

/** Cards of one row are too close for a line between them, so it rises toward the middle of the picture. */
function arcBetween(from: Figure, to: Figure, { height }: Size): Line | undefined {
  if (from.isDisc || to.isDisc || from.body.y !== to.body.y) return undefined;
  const [one, other] = [centerOf(from.body), centerOf(to.body)];
  const up = one.y > height / 2 ? -1 : 1;
  const edgeOf = ({ body }: Figure): number => (up < 0 ? body.y : body.y + body.height) + (up * MARGIN) / 2;
  // The two directions of a link are arcs of different heights.
  const inset = Math.sign(other.x - one.x) * (one.x < other.x ? LANE : 4 * LANE);
  const start = { x: one.x + inset, y: edgeOf(from) };
  const end = { x: other.x - inset, y: edgeOf(to) };
  const rise = ARC.least + ARC.perPixel * Math.abs(end.x - start.x) * (one.x < other.x ? 1.4 : 0.4);
  return { start, end, bend: { x: (start.x + end.x) / 2, y: start.y + up * rise } };
}

/** From the outline of one node to that of the other. */
export function lineBetween(from: Figure, to: Figure, aside = LANE): Line {
  const [one, other] = [anchorOf(from, to), anchorOf(to, from)];
  const [start, end] = [along(one, other, 0, aside), along(one, other, 1, aside)];
  return { start: leaving(from, start, end), end: leaving(to, end, start) };
}

/** A card's lines begin toward their other ends, so that they fan out and leave room for their capsules. */
function anchorOf({ body, isDisc }: Figure, other: Figure): Point {
  const { x, y } = centerOf(body);
  if (isDisc) return { x, y };
  const toward = centerOf(other.body);
  const within = (distance: number, most: number): number => Math.max(-most, Math.min(most, distance * 0.25));
  return { x: x + within(toward.x - x, body.width * 0.3), y: y + within(toward.y - y, body.height * 0.45) };
}

/** The point at which a line from a node's middle has passed its body and its label. */
function leaving({ body, label, isDisc }: Figure, start: Point, end: Point): Point {
  const pastLabel = label ? (stretchIn(label, start, end, 2)?.[1] ?? 0) : 0;
  return along(start, end, Math.min(0.5, Math.max(exitFrom(body, isDisc, start, end, MARGIN), pastLabel)));
}

/**
 * @param obstacles besides the nodes, such as headings
 * @param dividers the lines of a partition, at which a message that it blocks ends
 * @param hasRows whether the nodes stand in rows, and not in a ring
 */
export function routesOf(
  flights: readonly Flight[],
  figures: ReadonlyMap<number, Figure>,
  obstacles: readonly Box[],
  dividers: readonly Line[],
  room: Size,
  measure: Measure,
  hasRows = false,
): Route[] {
  const taken = [...obstacles, ...[...figures.values()].flatMap(({ body, label }) => (label ? [body, label] : body))];
  const lineOf = (flight: Flight): Line => {
    const [from, to] = [figures.get(flight.from)!, figures.get(flight.to)!];
    return (hasRows ? arcBetween(from, to, room) : undefined) ?? lineBetween(from, to);
  };
  return routesAlong(flights, lineOf, taken, dividers, room, measure);
}

/** The step's own messages choose first. */
export function routesAlong(
  flights: readonly Flight[],
  lineOf: (flight: Flight) => Line,
  obstacles: readonly Box[],
  dividers: readonly Line[],
  room: Size,
  measure: Measure,
): Route[] {
  const taken = [...obstacles];
  const lines = new Map(flights.map((flight) => [flight, lineOf(flight)]));
  const stopped = new Set<string>();
  const named = new Set<string>();
  const isCrowded = areCrowded(flights);
  let isLabeled = false;
  return flights
    .toSorted((one, other) => ORDER[one.weight] - ORDER[other.weight] || one.id - other.id)
    .map(function routeOf(flight): Route {
      const whole = lines.get(flight) ?? lineOf(flight);
      const line = flight.fate === 'lost' ? dividers.reduce(stoppedAt, whole) : whole;
      const text = `${flight.fate === 'lost' ? 'lost: ' : flight.isDelayed ? '‖ ' : ''}${flight.label}`;
      // The copies of a broadcast that end at one partition share a label.
      const key = `${flight.from} ${text}`;
      const isRepeated =
        (line.end !== whole.end && stopped.has(key)) || (isCrowded && flight.weight === 'normal' && named.has(text));
      if (line.end !== whole.end) stopped.add(key);
      const asides = { current: isLabeled ? FAR_ASIDES.slice(0, 9) : FAR_ASIDES, normal: ASIDES, routine: [] }[
        flight.fate === 'arrived' ? 'current' : flight.weight
      ];
      if (asides.length === 0 && flight.shortLabel === undefined) return { ...line, flight, text, capsule: null };
      const width = measure(text) + CAPSULE_PADDING;
      const others = flights
        .filter((each) => each.weight !== 'routine' && !isSameLink(each, flight))
        .map((each) => lines.get(each)!);
      // On a short line, a capsule would hide the line, so it stands beside it if it can.
      const isShort =
        Math.abs(line.end.x - line.start.x) < width + SHORT &&
        Math.abs(line.end.y - line.start.y) < CAPSULE_HEIGHT + SHORT / 2;
      // A message that has arrived and its answer each stand beside their own arrow.
      const isAnswered = flights.some(
        (other) =>
          other.from === flight.to &&
          other.to === flight.from &&
          other.weight !== 'routine' &&
          [other, flight].some(({ fate }) => fate === 'arrived'),
      );
      const near = isShort && flight.weight === 'current' ? [26, -26, 39, -39] : asides.slice(0, 5);
      const first = isAnswered && flight.weight !== 'routine' ? [besideOf(line, width)] : near;
      // A capsule had better not hide its own arrowhead, or a partition.
      const avoided = [...taken, boxAround(line.end, HEAD_ROOM, HEAD_ROOM), ...dividers.map(boxOf)];
      const capsule = isRepeated
        ? null
        : (freePlace(line, width, first, avoided, room, others) ??
          freePlace(line, width, asides.slice(0, 7), avoided, room, others) ??
          freePlace(line, width, asides, avoided, room) ??
          freePlace(line, width, asides, taken, room));
      const { shortLabel, ...rest } = flight;
      if (!capsule && shortLabel) return routeOf({ ...rest, label: shortLabel });
      if (capsule) {
        taken.push(capsule);
        named.add(text);
      }
      isLabeled ||= capsule !== null;
      return { ...line, flight, text, capsule };
    });
}

/** How far from a line a capsule has to stand to clear it. */
function besideOf({ start, end }: Line, width: number): number {
  const angle = Math.atan2(end.y - start.y, end.x - start.x);
  return (Math.abs(Math.sin(angle)) * width + Math.abs(Math.cos(angle)) * CAPSULE_HEIGHT) / 2 + 2;
}

/** @param divider is upright or level */
function stoppedAt(line: Line, divider: Line): Line {
  const { start, end, bend } = line;
  const axis = divider.start.x === divider.end.x ? 'x' : 'y';
  const share = (divider.start[axis] - start[axis]) / (end[axis] - start[axis]);
  if (!(share > 0 && share < 1)) return line;
  return { start, end: pointOn(line, share), ...(bend && { bend: along(start, bend, share) }) };
}

function boxOf({ start, end }: Line): Box {
  return { ...start, width: end.x - start.x, height: end.y - start.y };
}

function isSameLink(one: Flight, other: Flight): boolean {
  return [one.from, one.to].every((node) => node === other.from || node === other.to);
}

/** @param lines those that it should keep clear of, too */
export function freePlace(
  own: Line,
  width: number,
  asides: readonly number[],
  taken: readonly Box[],
  room: Size,
  lines: readonly Line[] = [],
): Box | null {
  // Neighboring places are mostly blocked by the same box, so that one is checked first.
  let blocker: Box | undefined;
  for (const aside of asides)
    for (const share of SHARES) {
      const center = pointOn(own, share, aside);
      const x = Math.max(0, Math.min(center.x - width / 2, room.width - width));
      const box = { x, y: center.y - CAPSULE_HEIGHT / 2, width, height: CAPSULE_HEIGHT };
      if (box.y < 0 || box.y + box.height > room.height || (blocker && overlap(box, blocker, 2))) continue;
      blocker = taken.find((other) => overlap(box, other, 2));
      if (!blocker && !lines.some((line) => !line.bend && stretchIn(box, line.start, line.end))) return box;
    }
  return null;
}
