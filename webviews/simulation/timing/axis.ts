/** Maps times to positions on an axis, and chooses its ticks. Times are in microseconds. */
import { roundStep } from '../../../src/shared/contract/round-step.ts';

export interface Axis {
  readonly ticks: readonly number[];
  /** The first and the last time on the axis. */
  readonly begin: number;
  readonly end: number;
  /** From 0 at the beginning to 1 at the end. */
  place(time: number): number;
  /** The label of a tick, in the same unit as all others. */
  format(time: number): string;
  readonly unit: 'ms' | 's';
}

/** The approximate number of ticks. */
const TICKS = 5;

/** Up to this time, labels are in milliseconds. */
const LONG = 10_000_000;

/**
 * A linear time axis with round ticks.
 * @param shortest a time that the axis must include
 * @param longest another such time
 */
export function linearAxis(shortest: number, longest: number): Axis {
  // Even if all times are nearly the same, the ticks must have different labels.
  const step = roundStep(Math.max(longest - shortest, longest / 10, 1_000) / TICKS);
  const first = Math.floor(shortest / step);
  const last = Math.max(first + 1, Math.ceil(longest / step));
  const ticks = Array.from({ length: last - first + 1 }, (_, position) => (first + position) * step);
  const [begin, end] = [first * step, last * step];
  return { ticks, begin, end, place: (time) => (time - begin) / (end - begin), ...written(end) };
}

/** A logarithmic time axis, on which equal factors have equal distances. */
export function logarithmicAxis(shortest: number, longest: number): Axis {
  const [low, high] = [Math.max(1, shortest), Math.max(2, longest)];
  const begin = roundTimes(low / 10, low).at(-1) ?? low;
  const end = roundTimes(high, high * 10).find((time) => time > begin) ?? high;
  const inside = roundTimes(begin, end);
  const decades = inside.filter((time) => Number.isInteger(Math.log10(time)));
  const ticks = inside.length > 2 * TICKS && decades.length > 1 ? decades : inside;
  const span = Math.log(end / begin);
  return { ticks, begin, end, place: (time) => Math.log(Math.max(time, 1) / begin) / span, ...written(end) };
}

/** 1, 2, 5, 10, 20 … as far as they are between two times, both included. */
function roundTimes(from: number, to: number): readonly number[] {
  const times: number[] = [];
  for (let unit = 1; unit <= to; unit *= 10)
    times.push(...[unit, 2 * unit, 5 * unit].filter((time) => time >= from && time <= to));
  return times;
}

function written(end: number): Pick<Axis, 'format' | 'unit'> {
  const unit = end > LONG ? 's' : 'ms';
  return { unit, format: (time) => String(Number((time / (unit === 's' ? 1_000_000 : 1_000)).toPrecision(4))) };
}
