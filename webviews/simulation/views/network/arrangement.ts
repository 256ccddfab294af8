/** Arranges the nodes of one region: in rows, in a ring, in an arc, or in a grid where no ring fits. */
import { centerRectAt, overlaps, type Rect, type Size } from '../../../kit/pictures/geometry.ts';

/** The room that a node needs, with all its texts. */
export interface NodeFootprint extends Size {
  readonly node: number;
  /** A card takes more width where there is some. */
  readonly widest: number;
}

export interface Slot extends Rect {
  readonly node: number;
  /** Whether the caption is above the node, as it is in the upper part of a ring, where messages arrive from below. */
  readonly isCaptionAbove?: boolean;
}

const GAP = 8;
/** Cards that stand further apart than this leave room for a quorum's frame between them. */
const ROOMY_PITCH = 160;
/** The gap between two rows that exchange messages, whose capsules need the room. */
const TIER_GAP = { least: 52, most: 230 };
/** A ring's radius, in heights of its nodes. A larger ring would only have longer arrows. */
const MAX_RADIUS = 2.3;
/** Where a ring's upper part begins, between -1 at its top and 1 at its bottom. */
const UPPER = -0.1;
/** The step by which a ring gives up height for the clients' corners. */
const FLATTER = 20;

/**
 * Arranges nodes in rows. Returns undefined if the rows need more height. An empty tier keeps its place, so rows align
 * across groups.
 */
export function arrangeInRows(
  tiers: readonly (readonly NodeFootprint[])[],
  heights: readonly number[],
  area: Rect,
): Slot[] | undefined {
  const wrapped = tiers.map((tier) => wrap(tier, area.width));
  const needed = wrapped.reduce((sum, rows, tier) => sum + Math.max(1, rows.length) * (heights[tier]! + GAP) - GAP, 0);
  const between = Math.max(1, tiers.length - 1);
  const gap = tiers.length > 1 ? Math.min(TIER_GAP.most, (area.height - needed) / between) : 0;
  if (needed > area.height || (tiers.length > 1 && gap < TIER_GAP.least)) return undefined;
  let y = area.y + (area.height - needed - gap * between) / 2;
  return wrapped.flatMap((rows, tier) => {
    const top = y;
    y += Math.max(1, rows.length) * (heights[tier]! + GAP) - GAP + gap;
    return rows.flatMap((row, line) => spread(row, area, top + line * (heights[tier]! + GAP)));
  });
}

/** The clients take the ring's upper corners if those are free, or else a row above it. */
export function arrangeInRing(
  servers: readonly NodeFootprint[],
  clients: readonly NodeFootprint[],
  area: Rect,
): Slot[] | undefined {
  const corners = clients.map((client, index): Slot => ({
    ...client,
    x: index === 0 ? area.x : area.x + area.width - client.width,
    y: area.y,
  }));
  // A ring of full height may reach into the corners where a flatter one doesn't.
  const lowered = (by: number) =>
    apart([...corners, ...ring(servers, { ...area, y: area.y + by, height: area.height - by })], area);
  const whole = clients.length <= 2 ? (lowered(0) ?? lowered(FLATTER) ?? lowered(2 * FLATTER)) : undefined;
  return whole ?? belowClients(clients, area, (rest) => apart(ring(servers, rest), rest));
}

/**
 * Arranges servers in half of a ring, from top to bottom. Two that face each other make a whole one, so no message
 * between them passes through a node.
 * @param facing 1 if the other half is on the right, and -1 if it's on the left
 */
export function arrangeInArc(servers: readonly NodeFootprint[], area: Rect, facing: number): Slot[] | undefined {
  const slots = servers.map((server, index): Slot => {
    const share = index / (servers.length - 1);
    const bulge = Math.sin(Math.PI * share);
    return {
      ...server,
      x: area.x + (area.width - server.width) * (0.5 + facing * (0.42 - 0.92 * bulge)),
      // The first caption is above its disc and the others are below theirs, so the discs' middle is lower.
      y: area.y + (area.height - server.height) * share + (bulge * server.height) / 4,
      isCaptionAbove: index === 0,
    };
  });
  return servers.length > 2 ? apart(slots, area) : undefined;
}

export function inGrid(
  servers: readonly NodeFootprint[],
  clients: readonly NodeFootprint[],
  area: Rect,
): Slot[] | undefined {
  return belowClients(clients, area, (rest) => {
    const rows = wrap(servers, rest.width);
    const pitch = rest.height / Math.max(1, rows.length);
    const slots = rows.flatMap((row, line) => spread(row, rest, rest.y + line * pitch + (pitch - row[0]!.height) / 2));
    return servers.every(({ height }) => height <= pitch) ? slots : undefined;
  });
}

function belowClients(
  clients: readonly NodeFootprint[],
  area: Rect,
  arrange: (rest: Rect) => Slot[] | undefined,
): Slot[] | undefined {
  const rows = wrap(clients, area.width);
  const pitch = (clients[0]?.height ?? 0) + GAP;
  const taken = rows.length * pitch;
  const others =
    taken <= area.height ? arrange({ ...area, y: area.y + taken, height: area.height - taken }) : undefined;
  return others && [...rows.flatMap((row, line) => spread(row, area, area.y + line * pitch)), ...others];
}

/**
 * Returns the angles of a ring's nodes, clockwise from the top. An even number of nodes has a pair at the top, which
 * wastes less height.
 */
function anglesOf(count: number): number[] {
  const first = -Math.PI / 2 - (count % 2 === 0 ? Math.PI / count : 0);
  return Array.from({ length: count }, (_, index) => first + (2 * Math.PI * index) / count);
}

function ring(nodes: readonly NodeFootprint[], area: Rect): Slot[] {
  if (nodes.length === 0) return [];
  const { width, height } = nodes[0]!;
  const angles = anglesOf(nodes.length);
  const [xs, ys] = [normalizeRange(angles.map(Math.cos)), normalizeRange(angles.map(Math.sin))];
  const most = height * Math.max(MAX_RADIUS, nodes.length / 4);
  const across = Math.min((area.width - width) / 2, most);
  const down = Math.min((area.height - height) / 2, most * 0.9, across * 1.2 + height * 0.5);
  // A caption above a disc pushes it down, which would leave the nodes on the sides too close to those below.
  const liftOf = (y: number): number => (y < UPPER && down > height ? 0.28 * height * (1 + y) : 0);
  return nodes.map(({ node }, index) => ({
    ...centerRectAt(
      {
        x: area.x + area.width / 2 + across * xs[index]!,
        y: area.y + area.height / 2 + down * ys[index]! - liftOf(ys[index]!),
      },
      { width, height },
    ),
    node,
    isCaptionAbove: ys[index]! < UPPER,
  }));
}

/** The same values, scaled to reach from -1 to 1. */
function normalizeRange(values: readonly number[]): number[] {
  const [least, most] = [Math.min(...values), Math.max(...values)];
  return values.map((value) => (most - least < 0.01 ? 0 : (2 * (value - least)) / (most - least) - 1));
}

function apart(slots: Slot[], area: Rect): Slot[] | undefined {
  const fits = slots.every(
    (slot, index) =>
      slot.height <= area.height && slots.slice(index + 1).every((other) => !overlaps(slot, other, GAP / 2)),
  );
  return fits ? slots : undefined;
}

/** Splits nodes into rows of about the same length. */
function wrap(nodes: readonly NodeFootprint[], width: number): NodeFootprint[][] {
  const most = Math.max(1, Math.floor((width + GAP) / ((nodes[0]?.width ?? 1) + GAP)));
  const count = Math.ceil(nodes.length / most);
  const length = Math.ceil(nodes.length / count);
  return Array.from({ length: count }, (_, row) => nodes.slice(row * length, (row + 1) * length)).filter(
    (row) => row.length > 0,
  );
}

function spread(row: readonly NodeFootprint[], area: Rect, y: number): Slot[] {
  const pitch = Math.min((area.width + GAP) / row.length, row[0]!.widest * 1.7);
  const left = area.x + (area.width - pitch * row.length) / 2;
  return row.map(({ node, height, width: least, widest }, index) => {
    const width = Math.max(least, Math.min(widest, pitch - (pitch > ROOMY_PITCH ? 2 : 1) * GAP));
    return { node, x: left + pitch * (index + 0.5) - width / 2, y, width, height };
  });
}
