/**
 * The look of a measurement in the plot and next to its name: a color, a dash pattern and a shape, so it doesn't depend
 * on color alone.
 */
import type { MeasurementView } from '../../../src/shared/contract/exploration.ts';

export interface SeriesLook {
  /** Selects the color in timing.css. */
  readonly place: number;
  readonly dash: string;
  /** Centered on 0, about 8 pixels wide. */
  readonly shape: string;
}

const LOOKS: readonly SeriesLook[] = (
  [
    ['', 'M-4 0a4 4 0 1 0 8 0a4 4 0 1 0 -8 0Z'],
    ['7 4', 'M-3.5 -3.5h7v7h-7Z'],
    ['2 3', 'M0 -5l4.5 8h-9Z'],
    ['10 3 2 3', 'M0 -5l5 5l-5 5l-5 -5Z'],
    ['4 2', 'M0 5l4.5 -8h-9Z'],
    ['14 5', 'M-1.5 -4.5h3v3h3v3h-3v3h-3v-3h-3v-3h3Z'],
  ] as const
).map(([dash, shape], place) => ({ place, dash, shape }));

/** The look of each measurement, by its id. Each keeps its look while it is visible, and no two look the same. */
export function looksOf(measurements: readonly Pick<MeasurementView, 'id'>[]): ReadonlyMap<number, SeriesLook> {
  const looks = new Map<number, SeriesLook>();
  for (const { id } of measurements) {
    const free = LOOKS.filter((look) => ![...looks.values()].includes(look));
    const own = LOOKS[(id - 1) % LOOKS.length];
    const look = own !== undefined && free.includes(own) ? own : free[0];
    if (look !== undefined) looks.set(id, look);
  }
  return looks;
}
