/** Axes, which map values to positions and have ticks at round values. */
import { scaleLinear, scaleLog } from 'd3-scale';
import { roundStep, listTicks } from './ticks.ts';

export interface Axis {
  readonly from: number;
  readonly to: number;
  /** The values of the ticks, in ascending order. */
  readonly ticks: readonly number[];
  /**
   * Maps a value to its position, from 0 at the start of the axis to 1 at its end. An axis of zero length returns 0.5.
   */
  place(value: number): number;
}

export interface LabeledAxis extends Axis {
  format(tick: number): string;
}

/** A logarithmic axis with more round values than this only has ticks at the powers of ten. */
const MAX_LOGARITHMIC_TICKS = 7;
/** Keeps a value that is a tick, but for a rounding error, from adding another step to its axis. */
const TOLERANCE = 1e-9;

/** An axis with exactly these ends. A value beyond one of them is placed on it. */
export function createExactAxis(from: number, to: number, ticks: readonly number[] = []): Axis {
  return { from, to, ticks, place: scaleLinear([from, to], [0, 1]).clamp(true) };
}

/** The shortest axis that includes both values, and begins and ends at ticks that are at least `leastStep` apart. */
export function createRoundAxis(lowest: number, highest: number, leastStep: number): Axis {
  const step = roundStep(leastStep);
  const first = Math.floor(lowest / step + TOLERANCE);
  const last = Math.max(first + 1, Math.ceil(highest / step - TOLERANCE));
  const ticks = listTicks((first - 0.5) * step, (last + 0.5) * step, step);
  return createExactAxis(ticks[0]!, ticks.at(-1)!, ticks);
}

/** An axis on which equal factors have equal distances. Both values have to be at least 1. */
export function createLogarithmicAxis(lowest: number, highest: number): Axis {
  const round = [1];
  while (round.at(-1)! < highest || round.at(-1)! <= lowest) round.push(roundStep(2 * round.at(-1)!));
  const inside = round.slice(round.findLastIndex((value) => value <= lowest));
  const [from, to] = [inside[0]!, inside.at(-1)!];
  const ticks =
    inside.length > MAX_LOGARITHMIC_TICKS ? inside.filter((value) => String(value).startsWith('1')) : inside;
  return { from, to, ticks, place: scaleLog([from, to], [0, 1]).clamp(true) };
}
