/**
 * Lays boxes out in a grid that fills the room. Layers along the arrows read best, but a long pipeline has so many that
 * nothing is legible. Simulated annealing finds cells for which the arrows are short and cross little.
 */
import type { Connector, Figure, Figures } from './figures.ts';
import { centerRectAt, distance, crossProduct, type Point, type Rects, type Size } from '../kit/pictures/geometry.ts';

/** The gap between cells has room for an arrow, and below a box for two lines of a badge. */
const GAP: Size = { width: 30, height: 36 };
/** What shows of an arrow beside its label. */
const BESIDE_LABEL = 26;
/** An arrow costs this for each cell that it is longer than one, each box in its way, and so on. */
const COST = { cell: 2, box: 7, crossing: 4, upward: 1.5, leftward: 0.4, labelPixel: 0.05, start: 1.5 };
const STEPS = 8_000;
const HOTTEST = 4;

interface Link extends Pick<Connector, 'label'> {
  /** The indexes of the two figures that the link connects. */
  readonly from: number;
  readonly to: number;
}

/** Lays a drawing out in a grid. The same drawing always gets the same grid. It must have no frames. */
export function layOutGrid({ figures, connectors }: Figures, room: Size): Rects {
  const indexOf = (id: string): number => figures.findIndex((figure) => figure.id === id);
  const links = connectors.map(({ from, to, label }) => ({ from: indexOf(from), to: indexOf(to), label }));
  const cells = anneal(cellsFor(figures, room), (order) => computeCost(order.slice(0, figures.length), links));
  const [xs, ys] = [computeCenters('x', figures, cells, links), computeCenters('y', figures, cells, links)];
  return new Map(figures.map((figure, at) => [figure.id, centerRectAt({ x: xs[at]!, y: ys[at]! }, figure)]));
}

/** Lists all cells that fit at the largest zoom that leaves one for each figure, in rows that run back and forth. */
function cellsFor(figures: readonly Figure[], room: Size): readonly Point[] {
  const countAt = (zoom: number, side: keyof Size): number => {
    const mean = figures.reduce((sum, figure) => sum + figure[side], 0) / figures.length;
    return Math.floor((room[side] / zoom + GAP[side]) / (mean + GAP[side]));
  };
  let zoom = 0.9;
  while (countAt(zoom, 'width') * countAt(zoom, 'height') < figures.length) zoom *= 0.98;
  const columns = countAt(zoom, 'width');
  return Array.from({ length: columns * countAt(zoom, 'height') }, (_, at) => {
    const [column, y] = [at % columns, Math.floor(at / columns)];
    return { x: y % 2 === 0 ? column : columns - 1 - column, y };
  });
}

/** The cheapest order that swapping pairs finds. Early on, it also takes swaps that cost more. */
function anneal<Item>(items: readonly Item[], priceOf: (order: readonly Item[]) => number): readonly Item[] {
  let seed = 1;
  const random = (): number => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
  let current = { order: items, cost: priceOf(items) };
  let best = current;
  for (let step = 0; step < STEPS; step++) {
    const [one, other] = [Math.floor(random() * items.length), Math.floor(random() * items.length)];
    const order = current.order.with(one, current.order[other]!).with(other, current.order[one]!);
    const cost = priceOf(order);
    if (cost - current.cost < -HOTTEST * (1 - step / STEPS) * Math.log(random())) current = { order, cost };
    if (current.cost < best.cost) best = current;
  }
  return best.order;
}

/** @param cells of each figure. The first belongs in the top left corner, where people begin to read. */
function computeCost(cells: readonly Point[], links: readonly Link[]): number {
  let cost = COST.start * (cells[0]!.x + cells[0]!.y);
  for (const [at, { from, to, label }] of links.entries()) {
    const [start, end] = [cells[from]!, cells[to]!];
    const [dx, dy] = [end.x - start.x, end.y - start.y];
    const length = Math.abs(dx) + Math.abs(dy);
    cost += COST.cell * (length - 1) + (dy < 0 ? COST.upward : 0) + (dx < 0 ? COST.leftward : 0);
    if (dy === 0) cost += COST.labelPixel * label.width;
    if (length === 1) continue;
    for (const cell of cells) if (isInTheWay(cell, start, end)) cost += COST.box;
    for (const other of links.slice(at + 1))
      if (cross(start, end, cells[other.from]!, cells[other.to]!)) cost += COST.crossing;
  }
  return cost;
}

function isInTheWay(cell: Point, start: Point, end: Point): boolean {
  const isBetween = (cell.x - start.x) * (cell.x - end.x) + (cell.y - start.y) * (cell.y - end.y) < 0;
  return isBetween && Math.abs(crossProduct(start, end, cell)) < distance(start, end) / 2;
}

function cross(a: Point, b: Point, c: Point, d: Point): boolean {
  return crossProduct(a, b, c) * crossProduct(a, b, d) < 0 && crossProduct(c, d, a) * crossProduct(c, d, b) < 0;
}

/**
 * Returns each figure's center on an axis. A column is as wide as its widest box, and a gap has room for the labels
 * that go straight across.
 */
function computeCenters(
  axis: keyof Point,
  figures: readonly Figure[],
  cells: readonly Point[],
  links: readonly Link[],
) {
  const [side, other] = axis === 'x' ? (['width', 'y'] as const) : (['height', 'x'] as const);
  const lines = figures.map((_, at) => cells[at]![axis]);
  const centers = new Map<number, number>();
  let edge = 0;
  for (const line of [...new Set(lines)].toSorted((one, next) => one - next)) {
    const extent = Math.max(...figures.map((figure, at) => (lines[at] === line ? figure[side] : 0)));
    const labels = links.flatMap(({ from, to, label }) =>
      cells[from]![other] === cells[to]![other] && lines[from]! + lines[to]! === 2 * line + 1 ? label[side] : [],
    );
    centers.set(line, edge + extent / 2);
    edge += extent + Math.max(GAP[side], ...labels.map((length) => length + BESIDE_LABEL));
  }
  return lines.map((line) => centers.get(line)!);
}
