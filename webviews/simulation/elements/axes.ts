/** The axes of a chart: round ticks, with their labels. */
import type { SeriesUnit } from '../../../src/shared/contract/elements.ts';
import { roundStep } from '../../../src/shared/contract/round-step.ts';
import { formatValue } from './values.ts';

export interface Axis {
  readonly ticks: readonly { readonly value: number; readonly label: string }[];
  /** From 0 at the axis' beginning to 1 at its end. */
  place(value: number): number;
}

/** A chart is small, so this many steps lie between its ticks at most. */
const STEPS = { values: 3, time: 5 };

/** An axis from zero to the first tick that isn't below `top`. Each label has the unit. */
export function valueAxis(top: number, unit: SeriesUnit): Axis {
  const step = roundStep(Math.max(top / STEPS.values, FINEST[unit]));
  const steps = Math.ceil(top / step - 1e-9) || 1;
  const ticks = Array.from({ length: steps + 1 }, (_, at) => at * step);
  return {
    ticks: ticks.map((value) => ({ value, label: value === 0 ? '0' : formatValue(value, unit) })),
    place: (value) => value / (steps * step),
  };
}

/** Finer steps would have equal labels, or fractions of things that are counted. */
const FINEST: Readonly<Record<SeriesUnit, number>> = { count: 1, 'per second': 0.01, duration: 100, share: 0.0001 };

const TIME_UNITS = [
  { name: 'min', micros: 60_000_000, from: 600_000_000 },
  { name: 's', micros: 1_000_000, from: 1_000_000 },
  { name: 'ms', micros: 1_000, from: 0 },
];

/** A time axis from the last tick that isn't after `from`, to `to`. The unit is for the axis' title. */
export function timeAxis(from: number, to: number): Axis & { readonly unit: string } {
  const { name, micros } = TIME_UNITS.find((unit) => to >= unit.from)!;
  const step = roundStep(Math.max((to - from) / micros / STEPS.time, to / micros / 1_000, 0.1)) * micros;
  const first = Math.floor(from / step);
  const end = Math.max(to, (first + 1) * step);
  const ticks = Array.from({ length: Math.floor(end / step + 1e-9) - first + 1 }, (_, at) => (first + at) * step);
  return {
    unit: name,
    ticks: ticks.map((value) => ({ value, label: String(Number((value / micros).toPrecision(6))) })),
    place: (time) => (time - first * step) / (end - first * step),
  };
}
