/** Draws events as marks on their node's line. If there are more events than pixels, bars show how many. */
import type { Columns } from './columns.ts';
import { isNote, MARKS } from './marks.ts';
import { strengthAt } from './paint-lines.ts';
import { placeMarks, type PlacedLabel } from './placing.ts';
import type { DrawnMark, DetailLimits, DiagramScene } from './scene.ts';
import { TEXT_HEIGHT, type Sheet } from './sheet.ts';
import { acrossOf, alongOf, spanOf, timeAt } from './viewport.ts';

/** The width of a bar in pixels. */
const BAR = 3;
/** The smallest distance between two prominent marks among bars. */
const APART = 12;

interface Stretch {
  readonly line: number;
  /** The range of indexes among the line's events. */
  readonly from: number;
  readonly to: number;
}

/** The events in the plot, by line. */
export function stretchesIn({ history: { columns }, view }: DiagramScene): readonly Stretch[] {
  const { from, to } = spanOf(view);
  const margin = 8 / view.scale;
  return Array.from({ length: view.lines }, (_, line) => ({
    line,
    from: columns.findIndexAt(line, from - margin),
    to: columns.findIndexAt(line, to + margin),
  }));
}

export function areFew(stretches: readonly Stretch[], { marks }: DetailLimits): boolean {
  return stretches.reduce((sum, { from, to }) => sum + to - from, 0) <= marks;
}

export function paintMarks(sheet: Sheet, scene: DiagramScene, stretches: readonly Stretch[]): readonly DrawnMark[] {
  const { columns } = scene.history;
  const { view, plot } = sheet;
  return stretches.flatMap(({ line, from, to }) => {
    const across = acrossOf(view, line);
    const placed = placeMarks(columns, line, from, to, (time) => alongOf(view, time), plot.gap * 0.3);
    const drawn = placed.map(({ id, along, aside }) => {
      const { shape, ink } = MARKS[columns.markOf(id)]!;
      const { x, y } = sheet.point(along, across + aside);
      sheet.shape(shape, { x, y }, ink, strengthAt(scene.reach, line, columns.indexOf(id)));
      return { id, x, y };
    });
    paintLabels(sheet, scene, placed, line);
    return drawn;
  });
}

/** Labels notes next to their marks, if earlier labels leave room. */
function paintLabels(
  sheet: Sheet,
  { history: { columns }, names, reach }: DiagramScene,
  placed: readonly PlacedLabel[],
  line: number,
): void {
  const { plot, down, view } = sheet;
  const across = acrossOf(view, line);
  // Marks at the same time are side by side, and only the last one has room for a label.
  const lastAside = new Map<number, number>();
  for (const { along, aside } of placed) lastAside.set(along, Math.max(aside, lastAside.get(along) ?? 0));
  let freeFrom = -Infinity;
  for (const [index, { id, along }] of placed.entries()) {
    if (!isNote(columns.markOf(id)) || along < freeFrom) continue;
    const label = withoutName(columns.labelOf(id), names[line] ?? '');
    const aside = (lastAside.get(along) ?? 0) + 9;
    const nextNote = placed
      .slice(index + 1, index + 12)
      .find((other) => other.along > along && isNote(columns.markOf(other.id)));
    const room = down
      ? plot.gap * 0.92 - aside - 4
      : (nextNote === undefined ? sheet.last : nextNote.along) - along - 4;
    const spot = down ? sheet.point(along, across + aside) : sheet.point(along - 3, across + aside + 5);
    const alpha = strengthAt(reach, line, columns.indexOf(id));
    if (sheet.label(sheet.fit(label, room), [spot], { ink: 'text', alpha }))
      freeFrom = along + (down ? TEXT_HEIGHT : 1);
  }
}

/** Removes the node's name, because the line already shows it. */
function withoutName(label: string, name: string): string {
  return label.startsWith(`${name} `) ? label.slice(name.length + 1) : label;
}

/** Draws bars for the number of events within a few pixels, and marks for prominent ones. */
export function paintBars(sheet: Sheet, scene: DiagramScene, stretches: readonly Stretch[]): readonly DrawnMark[] {
  const { columns } = scene.history;
  const counted = stretches.map((stretch) => ({ ...stretch, bars: computeBars(sheet, columns, stretch) }));
  const most = Math.max(1, ...counted.flatMap(({ bars }) => bars.map(({ count }) => count)));
  return counted.flatMap(({ line, from, to, bars }) => {
    const across = acrossOf(sheet.view, line);
    const room = sheet.plot.gap * 0.4;
    for (const isStrong of [true, false]) {
      const segments = bars
        .filter(({ index }) => (strengthAt(scene.reach, line, index) === 1) === isStrong)
        .flatMap(({ along, count }) => [
          along,
          across + 2,
          along,
          across + 5 + room * (Math.log1p(count) / Math.log1p(most)),
        ]);
      sheet.lines(segments, { ink: 'muted', width: BAR - 1, alpha: isStrong ? 0.85 : 0.3 });
    }
    return paintOutstanding(sheet, scene, { line, from, to }, bars);
  });
}

interface Bar {
  readonly along: number;
  readonly count: number;
  /** The index of the bar's first event on its line. */
  readonly index: number;
  /** The index of the first event after the bar. */
  readonly end: number;
}

function computeBars(sheet: Sheet, columns: Columns, { line, from, to }: Stretch): readonly Bar[] {
  const bars: Bar[] = [];
  let index = from;
  for (let along = sheet.first; along < sheet.last && index < to; along += BAR) {
    const end = Math.min(to, columns.findIndexAt(line, timeAt(sheet.view, along + BAR)));
    if (end > index) bars.push({ along: along + BAR / 2, count: end - index, index, end });
    index = Math.max(index, end);
  }
  return bars;
}

/** Draws at most one mark per few bars, and only considers the first events of a crowded bar. */
function paintOutstanding(
  sheet: Sheet,
  { history: { columns }, reach }: DiagramScene,
  { line }: Stretch,
  bars: readonly Bar[],
): readonly DrawnMark[] {
  const events = columns.lines[line]!;
  const across = acrossOf(sheet.view, line);
  const drawn: DrawnMark[] = [];
  let freeFrom = -Infinity;
  for (const { along, index, end } of bars) {
    if (along < freeFrom) continue;
    const found = outstandingIn(columns, events, index, Math.min(end, index + 64));
    if (found === undefined) continue;
    const { shape, ink } = MARKS[columns.markOf(found)]!;
    const { x, y } = sheet.point(along, across);
    sheet.shape(shape, { x, y }, ink, strengthAt(reach, line, columns.indexOf(found)));
    drawn.push({ id: found, x, y });
    freeFrom = along + APART;
  }
  return drawn;
}

function outstandingIn(
  columns: Columns,
  events: Columns['lines'][number],
  from: number,
  to: number,
): number | undefined {
  for (let index = from; index < to; index++) {
    const id = events.at(index);
    if (MARKS[columns.markOf(id)]!.outstanding) return id;
  }
  return undefined;
}
