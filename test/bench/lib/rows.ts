/** The benchmarks' measuring functions, and the rows of their results. */
import { execFile, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';
import { inProject, root } from '#scripts/lib/project.ts';

export interface Row {
  readonly name: string;
  /** The unit of both measurements, if it isn't "per second". `ratio` is above 1 if ours is better. */
  readonly unit?: string;
  readonly ours: number;
  readonly floor: number;
  /** What the floor is. The page on performance lists the rows that say so. */
  readonly floorIs?: string;
  readonly ratio: number;
  /** Lowest and highest of our measurements. */
  readonly spread: readonly [number, number];
}

export const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

/** Builds the row for a rate per second, where more is better. */
export function rateRow(name: string, rates: readonly number[], floor: number): Row {
  const ours = median(rates);
  return { name, ours, floor, ratio: ours / floor, spread: [Math.min(...rates), Math.max(...rates)] };
}

/** Builds the row for a cost, where less is better. */
export function costRow(name: string, costs: readonly number[], floor: number, unit = 'ms'): Row {
  return { ...rateRow(name, costs, floor), unit, ratio: floor / median(costs) };
}

/** @returns a function that tells the seconds that have passed since this call */
export function stopwatch(): () => number {
  const begin = process.hrtime.bigint();
  return () => Number(process.hrtime.bigint() - begin) / 1e9;
}

export function secondsOf(work: () => unknown): number {
  const seconds = stopwatch();
  work();
  return seconds();
}

/** Runs a program in `floors/`, and returns its output. */
export async function runFloor(name: string, ...args: string[]): Promise<string> {
  return (await promisify(execFile)(process.execPath, [inProject(`test/bench/floors/${name}`), ...args])).stdout;
}

export function build(...parts: string[]): void {
  buildIn(root, parts);
}

export function buildIn(checkout: string, parts: readonly string[]): void {
  const command = ['scripts/build.ts', '--production', ...parts];
  const { status } = spawnSync(process.execPath, command, { cwd: checkout, stdio: 'inherit' });
  if (status !== 0) throw new Error(`Could not build ${parts.join(', ')}.`);
}
