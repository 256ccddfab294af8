/** The chart of the traffic view: stacked results over time, with a flag at each event. */
import type { Chart } from '../../../../src/shared/contract/views/traffic.ts';
import { memo } from '../../../kit/memo.tsx';
import { timeAxis, valueAxis } from '../../elements/axes.ts';
import { placeFlags, reachOf, stack } from './plot.ts';

/** The room beside the plot, for the labels of its axes. */
const MARGIN = { left: 48, right: 18 };

/** The time axis grows in steps, so that it holds still. In a short run they are small, or half of it would be empty. */
function endOfAxis(latest: number): number {
  const step = latest < 10_000_000 ? 2_000_000 : 5_000_000;
  return Math.max(2, Math.ceil(latest / step)) * step;
}

const toPercent = (share: number): string => `${(100 * share).toFixed(2)}%`;

/** A chart changes once a second, and the stations above it with every step. */
export const TrafficChart = memo(DrawnChart, ({ chart, width }) => [
  width,
  chart.limit,
  chart.since,
  ...Object.values(chart),
]);

function DrawnChart({ chart, width }: { readonly chart: Chart; readonly width: number }) {
  const { title, unit, times, end, layers, events } = chart;
  const edges = stack(layers);
  const reach = reachOf(chart);
  const limit = chart.limit && chart.limit.value <= reach ? chart.limit : undefined;
  const top = 1.05 * reach || 1;
  const ticks = valueAxis(top, unit).ticks.filter(({ value }) => value < top);
  const latest = Math.max(1, end, events.at(-1)?.at ?? 0);
  const time = timeAxis(chart.since ?? 0, endOfAxis(latest));
  const plotWidth = width - MARGIN.left - MARGIN.right;
  const poles = events.map(({ at, label }) => ({ label, x: MARGIN.left + time.place(at) * plotWidth }));
  const flags = placeFlags(poles, width - MARGIN.right);
  const corner = (at: number, value: number): string => `${toPercent(time.place(at))} ${toPercent(1 - value / top)}`;
  const outline = (edge: readonly number[]): string[] =>
    times.flatMap((at, step) => [corner(at, edge[step] ?? 0), corner(times[step + 1] ?? end, edge[step] ?? 0)]);
  const outlines = [[], ...edges].map(outline);
  const areaOf = (layer: number): string =>
    `polygon(${[...outlines[layer + 1]!, ...outlines[layer]!.toReversed()].join()})`;
  const rows = Math.max(0, ...flags.map(({ row }) => row + 1));
  return (
    <div class="traffic-chart">
      <div class="traffic-legend">
        <strong>{title}</strong>
        {layers.map(({ name, mark }) => (
          <span key={name} class="traffic-amount">
            <span class={`traffic-swatch traffic-fill traffic-${mark}`} />
            {name}
          </span>
        ))}
        {layers.length === 0 && <span class="muted">none yet</span>}
        {chart.limit && <span>╌ {limit ? limit.label : `${chart.limit.label}: above the chart`}</span>}
      </div>
      <div class="traffic-plot" style={{ marginInline: `${MARGIN.left}px ${MARGIN.right}px`, '--rows': rows }}>
        {ticks.map(({ value, label }) => (
          <div key={value} class="traffic-level" style={{ bottom: toPercent(value / top) }}>
            <span>{label}</span>
          </div>
        ))}
        {layers.map(({ name, mark }, place) => (
          <div key={name} class={`traffic-area traffic-fill traffic-${mark}`} style={{ clipPath: areaOf(place) }} />
        ))}
        {limit && <div class="traffic-level traffic-ceiling" style={{ bottom: toPercent(limit.value / top) }} />}
        {time.ticks.map(({ value, label }) => (
          <span key={label} class="traffic-time" style={{ left: toPercent(time.place(value)) }}>
            {label} {time.unit}
          </span>
        ))}
        {flags.map(({ label, x, row, side }) => (
          <div
            key={`${label} ${x}`}
            class={`traffic-flag traffic-flag-${side}`}
            style={{ left: `${x - MARGIN.left}px`, '--row': row }}
          >
            <span>{label}</span>
          </div>
        ))}
      </div>
    </div>
  );
}
