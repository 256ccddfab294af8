/** Leads arrows through the gutters. A route depends only on earlier steps, so that none moves as a request goes on. */
import type { Layout, Place } from './layout.ts';

export type Point = readonly [x: number, y: number];
export type Route = readonly Point[];

/** Wide enough for a step's number. */
const PORT = 19;
const LANE = 4;

export class Router {
  /** For each stretch of a gutter, the steps that use it. */
  private readonly users = new Map<string, number[]>();
  private readonly layout: Layout;

  constructor(layout: Layout) {
    this.layout = layout;
  }

  /** Undefined unless both ends are drawn. The arrows of one step share their way as far as they can. */
  route(sender: number, receiver: number, step: number): Route | undefined {
    const { places, pitch } = this.layout;
    const [from, to] = [places.get(sender), places.get(receiver)];
    if (!from || !to || from === to) return undefined;
    const [down, right] = [to.row - from.row, to.column - from.column];
    const isAlone = from.width > from.cell.width - 3 && to.width > to.cell.width - 3;
    if (isAlone && down === 0 && Math.abs(right) === 1)
      return [this.side(from, right > 0, step), this.side(to, right < 0, step)];
    // The gutter between two columns, on the receiver's side that faces the sender.
    const border = right > 0 ? to.column : to.column + 1;
    const lane = (): number => border * pitch - alternating(this.turnAt(`column ${border}`, step)) * LANE;
    if (isAlone && Math.abs(down) > 1 && Math.abs(right) <= 1) {
      const [start, end] = [this.side(from, right >= 0, step), this.side(to, right <= 0, step)];
      return [start, [lane(), start[1]], [lane(), end[1]], end];
    }
    const leavesBelow = down > 0 || (down === 0 && from.row === 0);
    const [start, out] = this.port(from, leavesBelow, Math.sign(right), step);
    const [end, into] = this.port(to, down === 0 ? leavesBelow : !leavesBelow, -Math.sign(right), step);
    if (Math.abs(down) <= 1) return [start, out, [into[0], out[1]], end];
    return [start, out, [lane(), out[1]], [lane(), into[1]], into, end];
  }

  /** Where an arrow touches the left or right side of a box. */
  private side({ row, column, cell }: Place, isRight: boolean, step: number): Point {
    const turn = this.turnAt(`side ${row} ${column + Number(isRight)}`, step);
    const shift = -alternating(turn) * Math.min(PORT, cell.height / 3);
    return [cell.left + (isRight ? cell.width : 0), cell.top + cell.height / 2 + shift];
  }

  /**
   * Where an arrow touches the top or bottom of a box, and where it turns in the gutter.
   * @param toward the side of its other end. It stays on that side of the straight arrows, so it needn't cross them
   */
  private port(
    { row, cell, left, width }: Place,
    isBelow: boolean,
    toward: number,
    step: number,
  ): readonly [Point, Point] {
    const gutter = isBelow ? row + 1 : row;
    const middle = left + width / 2;
    const turn = this.turnAt(`port ${gutter} ${Math.round(middle)} ${toward}`, step) % 2;
    const slot = toward === 0 ? turn - 0.5 : toward * (2.5 - turn);
    const x = middle + slot * Math.min(PORT, width / 6);
    const y = isBelow ? cell.top + cell.height : cell.top;
    const lane = toward === 0 ? 0 : (alternating(this.turnAt(`row ${gutter}`, step)) * this.layout.gutter) / 6;
    return [
      [x, y],
      [x, y + ((isBelow ? 1 : -1) * this.layout.gutter) / 2 + lane],
    ];
  }

  /** How many steps have used a stretch before this one. */
  private turnAt(stretch: string, step: number): number {
    const users = this.users.get(stretch) ?? [];
    this.users.set(stretch, users);
    if (!users.includes(step)) users.push(step);
    return users.indexOf(step);
  }
}

/** 0, -1, 1, and then again. */
const alternating = (turn: number): number => [0, -1, 1][turn % 3]!;

export function pointAt(route: Route, share: number): Point {
  const lengths = route.slice(1).map(([x, y], leg) => Math.hypot(x - route[leg]![0], y - route[leg]![1]));
  let left = share * lengths.reduce((sum, length) => sum + length, 0);
  for (const [leg, length] of lengths.entries()) {
    const [[x, y], [nextX, nextY]] = [route[leg]!, route[leg + 1]!];
    if (left < length) return [x + ((nextX - x) * left) / length, y + ((nextY - y) * left) / length];
    left -= length;
  }
  return route.at(-1)!;
}
