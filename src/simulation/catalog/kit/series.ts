/** Lines for charts. */
import type { SeriesView } from '../../../shared/contract/elements.ts';
import type { Micros } from '../../../engine/sim/time.ts';

export type Points = SeriesView['points'];

/** More points wouldn't make a chart sharper, and the panel gets all of them with each step. */
const MAX_POINTS = 200;

/** A line of a chart, without its points. Unless it names a chart, it gets one of its own. */
export type Line = Omit<SeriesView, 'points' | 'chart' | 'limit'> & Partial<Pick<SeriesView, 'chart' | 'limit'>>;

export function series(line: Line, points: Points): SeriesView {
  return { chart: '', limit: null, ...line, points: thinned(points) };
}

/** A line with one point per moment, such as the completed seconds of a run. */
export function seriesOver<Moment extends { readonly at: Micros }>(
  moments: readonly Moment[],
  line: Line,
  valueOf: (moment: Moment) => number,
): SeriesView {
  return series(
    line,
    moments.map((moment) => [moment.at, valueOf(moment)]),
  );
}

/** Ends a line of samples with the present value, so that the chart agrees with what the node shows. */
export function untilNow(samples: Points, now: Micros, value: number | undefined): Points {
  return value === undefined ? samples : [...samples.filter(([at]) => at < now), [now, value]];
}

/** Replaces each group of neighbors by its mean. */
export function thinned(points: Points): Points {
  const size = Math.ceil(points.length / MAX_POINTS);
  if (size <= 1) return points;
  return Array.from({ length: Math.ceil(points.length / size) }, (_, group) => {
    const joined = points.slice(group * size, (group + 1) * size);
    return [joined.at(-1)![0], joined.reduce((sum, [, value]) => sum + value, 0) / joined.length];
  });
}
