/** The board's cards, in a grid, and the rows of records in them. */
import type { ReadonlySignal } from '@preact/signals';
import type { Card, Grid, KeyRange, Shelf } from '../../../../src/shared/contract/views/board.ts';
import { memo } from '../../../kit/memo.tsx';
import { Icon, ICONS } from '../icons.ts';
import { TimeLeft, TimerArc } from '../network/timer.tsx';
import { ThresholdChart } from './chart.tsx';
import { MetricGraph } from './graph.tsx';
import { RoundTree } from './tree.tsx';

interface Shared {
  readonly cards: readonly Card[];
  readonly time: ReadonlySignal<number>;
}

/** More members than this only fit in their card if they are small. */
const MAX_LARGE_MEMBERS = 15;

export const CardGrid = memo(DrawnGrid);

function DrawnGrid({
  grid: { rows, columns, heights, isDense, isStacked, isFilled, isSideways },
  cards,
  time,
}: Shared & { readonly grid: Grid }) {
  const style = {
    gridTemplateAreas: rows.map((row) => `"${row.join(' ')}"`).join(' '),
    gridTemplateColumns: rows[0]?.map((_, column) => `minmax(0, ${columns?.[column] ?? 1}fr)`).join(' '),
    gridTemplateRows: heights?.map((height) => `${height}fr`).join(' '),
  };
  const ids = new Set(rows.flat());
  return (
    <div
      class="board-grid"
      style={style}
      data-dense={isDense || undefined}
      data-stacked={isStacked || undefined}
      data-filled={isFilled}
      data-sideways={isSideways}
    >
      {cards.map(
        (card) =>
          ids.has(card.covers?.[0] ?? card.id) && (
            <CardBox key={card.id} card={card} place={{ gridArea: areaOf(card) }} cards={cards} time={time} />
          ),
      )}
    </div>
  );
}

const areaOf = ({ id, covers }: Card): string => covers?.map((corner) => `${corner} / ${corner}`).join(' / ') ?? id;

/** Most steps change few cards. One that holds others is drawn again whenever any card changes. */
const CardBox = memo(DrawnCard, ({ card, place, cards, time }) => [
  card,
  place?.['gridArea'],
  (card.grid ?? card.members) && cards,
  time,
]);

function DrawnCard({
  card,
  place,
  cards,
  time,
}: Shared & { readonly card: Card; readonly place?: Record<string, string> }) {
  const { id, title, node, zone, shape, covers, tone = 'plain', isIdle, isTitleBelow } = card;
  const { value, lines, timer, shelves, range, chart, graph, tree, grid, members } = card;
  return (
    <div
      class="board-card"
      style={place}
      data-card={id}
      data-node={node}
      data-zone={zone}
      data-shape={shape}
      data-frame={covers && ''}
      data-tone={tone}
      data-idle={isIdle || undefined}
      data-title-below={isTitleBelow}
      data-holds={Boolean(shelves ?? chart ?? graph ?? tree ?? grid ?? members) || undefined}
    >
      <div class="board-head" style={covers && { gridArea: id }} data-card={covers && `${id} title`}>
        <strong style={shape === 'cell' ? { '--letters': title.length } : undefined}>
          {card.icon && <Icon of={ICONS[card.icon]} size={14} />}
          {title}
        </strong>
        {card.purpose && <span class="board-purpose">{card.purpose}</span>}
        {value && <b data-tone={value.tone}>{value.text}</b>}
        {lines.map((line, position) => (
          <span key={position} data-tone={line.tone}>
            {line.text}
          </span>
        ))}
        {timer && <Countdown timer={timer} time={time} />}
      </div>
      {grid && <CardGrid grid={grid} cards={cards} time={time} />}
      {members && (
        <div class="board-members" data-crowded={members.length > MAX_LARGE_MEMBERS || undefined}>
          {cards.map(
            (each) => members.includes(each.id) && <CardBox key={each.id} card={each} cards={cards} time={time} />,
          )}
        </div>
      )}
      {shelves?.map((shelf, position) => (
        <ShelfRow key={position} shelf={shelf} time={time} />
      ))}
      {range && <RangeBar range={range} />}
      {chart && <ThresholdChart chart={chart} />}
      {graph && <MetricGraph graph={graph} />}
      {tree && <RoundTree tree={tree} />}
    </div>
  );
}

const ShelfRow = memo(DrawnShelf);

function DrawnShelf({ shelf, time }: Pick<Shared, 'time'> & { readonly shelf: Shelf }) {
  const { name, headings, records, markers, note, isTall } = shelf;
  const places = headings.length;
  return (
    <div
      class="board-shelf"
      data-tall={isTall || undefined}
      style={{ gridTemplateColumns: `repeat(${places}, minmax(0, 1fr))` }}
    >
      {(name || note) && (
        <span class="board-shelf-name">
          {name}
          {note && <span data-tone={note.tone}>{note.text}</span>}
        </span>
      )}
      {headings.map((heading, column) => [
        heading && <small style={{ gridArea: `2 / ${column + 1}` }}>{heading}</small>,
        <i key={column} style={{ gridArea: `3 / ${column + 1}` }} />,
      ])}
      {records.map(({ id, column, span = 1, text, detail, tone, state, fill = 1, timer }) => (
        <span
          key={`record ${column}`}
          class="board-record"
          data-card={id}
          data-tone={tone}
          data-state={state}
          style={{ gridArea: `3 / ${column + 1} / 4 / span ${span}`, '--fill': `${100 * fill}%` }}
        >
          {text && <b>{text}</b>}
          {detail && <span>{detail}</span>}
          {timer && <Countdown timer={timer} time={time} />}
        </span>
      ))}
      {markers.map(({ from, to, text, tone }, line) => {
        // A marker's text runs toward the side that has more room.
        const isLeftward = from + to > places;
        const row = 4 + 2 * line;
        return [
          from < to && <u data-tone={tone} style={{ gridArea: `${row} / ${from + 1} / auto / ${to + 1}` }} />,
          <span
            key={`marker ${line}`}
            class="board-marker"
            data-tone={tone}
            data-leftward={isLeftward || undefined}
            data-cursor={from === to || undefined}
            style={{ gridRow: row + 1, gridColumn: isLeftward ? `1 / ${to + 1}` : `${from + 1} / -1` }}
          >
            {text}
          </span>,
        ];
      })}
    </div>
  );
}

function RangeBar({ range: { from, until, keys } }: { readonly range: KeyRange }) {
  return (
    <div class="board-range">
      <i style={{ left: `${100 * from}%`, right: `${100 * (1 - until)}%` }} />
      {keys.map(({ name, hash }) => (
        <b key={name} style={{ left: `${100 * hash}%` }}>
          {name}
        </b>
      ))}
    </div>
  );
}

function Countdown({ timer, time }: Pick<Shared, 'time'> & { readonly timer: NonNullable<Card['timer']> }) {
  return (
    <span class="board-countdown">
      <TimerArc timer={timer} time={time} />
      <TimeLeft timer={timer} time={time} />
    </span>
  );
}
