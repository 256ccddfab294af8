/** Values over time: the present value of each series, and charts for series that belong together. */
import type { SeriesView } from '../../../src/shared/contract/elements.ts';
import { timeAxis, valueAxis } from './axes.ts';
import { extentOf, isJoined, latestOf } from './values.ts';

/** In the drawing's own units. It is stretched to the available width. */
const WIDTH = 300;
const HEIGHT = 60;
/** Lines also differ in their dashes. */
const DASHES = ['none', '7 3', '2 3', '9 3 2 3'];

interface ChartsProps {
  readonly series: readonly SeriesView[];
  readonly now: number;
}

export function Charts({ series, now }: ChartsProps) {
  const charts = new Map<string, SeriesView[]>();
  for (const each of series) {
    if (each.points.length === 0) continue;
    const name = each.chart === '' ? each.name : each.chart;
    charts.set(name, [...(charts.get(name) ?? []), each]);
  }
  return (
    <div class="charts">
      {[...charts].map(([name, members]) => (
        <Chart key={name} name={name} series={members} now={now} />
      ))}
    </div>
  );
}

function Chart({ name, series, now }: ChartsProps & { readonly name: string }) {
  const { from, to, top, limits } = extentOf(series, now);
  // A chart that has only just begun would span a fraction of a millisecond.
  const begin = to - from < to / 100 ? 0 : from;
  const [times, values] = [timeAxis(begin, to), valueAxis(top, series[0]!.unit)];
  const x = (time: number): string => (WIDTH * times.place(time)).toFixed(1);
  const y = (value: number): string => (HEIGHT - HEIGHT * values.place(value)).toFixed(1);
  return (
    <figure class="chart" data-shows={name} title={series.map(({ meaning }) => meaning).join(' ')}>
      <figcaption>
        <span class="chart-name">{name}</span>
        {series.map((each, place) => (
          <span key={each.name} class="chart-value">
            {series.length === 1 ? null : (
              <>
                <svg class={`chart-sample series-${place % DASHES.length}`} viewBox="0 0 18 6" aria-hidden="true">
                  <path d="M0 3H18" stroke-dasharray={DASHES[place % DASHES.length]} />
                </svg>
                {each.name}{' '}
              </>
            )}
            <strong>{latestOf(each)}</strong>
          </span>
        ))}
      </figcaption>
      <div class="chart-values" aria-hidden="true">
        {values.ticks.map(({ value, label }) => (
          <span key={value}>{label}</span>
        ))}
      </div>
      <svg class="chart-lines" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
        <path
          class="chart-grid"
          d={[
            ...values.ticks.map(({ value }) => `M0 ${y(value)}H${WIDTH}`),
            ...times.ticks.map(({ value }) => `M${x(value)} ${HEIGHT}v4`),
          ].join('')}
        />
        {limits.map((limit) => (
          <path key={limit} class="chart-limit" d={`M0 ${y(limit)}H${WIDTH}`} />
        ))}
        {series.map((line, place) => (
          <path
            key={line.name}
            class={`series-${place % DASHES.length}`}
            stroke-dasharray={DASHES[place % DASHES.length]}
            d={line.points
              .map(([time, value], at) => `${isJoined(line, at) ? 'L' : 'M'}${x(time)} ${y(value)}`)
              .join('')}
          />
        ))}
      </svg>
      <div class="chart-times" aria-hidden="true">
        {times.ticks.map(({ value, label }) => (
          <span key={value} style={{ '--at': times.place(value).toFixed(3) }}>
            {label}
          </span>
        ))}
      </div>
      <div class="chart-time-title" aria-hidden="true">
        Time ({times.unit})
      </div>
    </figure>
  );
}
