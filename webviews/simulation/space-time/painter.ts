/** Draws the diagram: the frame first, then spans, messages, and events on top of them. Earlier labels win their room. */
import { arrowOf } from './arrows.ts';
import { areFew, paintBars, paintMarks, stretchesIn } from './paint-events.ts';
import { paintCuts } from './paint-cuts.ts';
import { paintLines } from './paint-lines.ts';
import { arrowsIn, paintMessages, paintTypes } from './paint-messages.ts';
import type { Ink, Pen } from './pen.ts';
import type { DrawnItems, DrawnMark, DiagramScene } from './scene.ts';
import { Sheet, TEXT_HEIGHT, type Spot } from './sheet.ts';
import { acrossOf, alongOf, ticksOf } from './viewport.ts';

/** How far the plot's contents may extend into the frame without touching the times there. */
const INTO_FRAME = 4;
/** The distance from the center of a ring to its label. */
const BESIDE_RING = 12;
/** The distance from a moment's line to its label. */
const BESIDE_MOMENT = 5;

export function paint(pen: Pen, scene: DiagramScene): DrawnItems {
  const sheet = new Sheet(pen, scene);
  const { plot } = sheet;
  const stretches = stretchesIn(scene);
  const detailed = areFew(stretches, scene.limits);
  const arrows = arrowsIn(scene);
  let marks: readonly DrawnMark[] = [];
  paintFrame(sheet, scene);
  paintBookmarks(sheet, scene);
  paintViolations(sheet, scene);
  paintNow(sheet, scene);
  pen.clip(sheet.area(plot.along, plot.across - INTO_FRAME, plot.length, plot.breadth + INTO_FRAME), () => {
    paintStories(sheet, scene);
    paintCuts(sheet, scene);
    paintLines(sheet, scene);
    paintMessages(sheet, scene, arrows);
    marks = detailed ? paintMarks(sheet, scene, stretches) : paintBars(sheet, scene, stretches);
    paintTypes(sheet, scene, arrows);
    paintRings(sheet, scene, marks);
  });
  sheet.finish();
  return { marks, arrows, detailed };
}

/** Rings around the selected event and the one under the pointer. */
function paintRings(sheet: Sheet, scene: DiagramScene, marks: readonly DrawnMark[]): void {
  const { selected, hovered } = scene;
  const ring = (id: number, ink: Ink): void =>
    sheet.shape('ring', marks.find((mark) => mark.id === id) ?? sheet.point(...placeOfEvent(scene, id)), ink);
  if (hovered !== null && hovered !== selected) ring(hovered, 'text');
  if (selected !== null) ring(selected, 'accent');
}

/** A ring around each event that shows a violation, and its value beside it. */
function paintStories(sheet: Sheet, { violations, view }: DiagramScene): void {
  for (const { time, node, value = '' } of violations.flatMap(({ story }) => story?.events ?? [])) {
    const along = alongOf(view, time);
    if (!isInPlot(sheet, along)) continue;
    const { x, y } = sheet.point(along, acrossOf(view, node));
    sheet.shape('ring', { x, y }, 'red');
    const spots = (sheet.down ? [0, -1, 1] : [-1, 1]).flatMap((row): Spot[] => [
      { x: x + BESIDE_RING, y: y + row * (TEXT_HEIGHT + 3) },
      { x: x - BESIDE_RING, y: y + row * (TEXT_HEIGHT + 3), anchor: 'end' },
    ]);
    sheet.label(value, spots, { ink: 'red', font: 'strong' });
  }
}

/** The coordinates of an event: on its line, or where its message was lost. */
export function placeOfEvent(
  { history: { columns }, view, present }: DiagramScene,
  id: number,
): readonly [along: number, across: number] {
  if (columns.wayOf(id) === 'lost' && columns.causeOf(id) >= 0)
    return arrowOf(columns, view, columns.causeOf(id), present).to;
  return [alongOf(view, columns.timeOf(id)), acrossOf(view, columns.lineOf(id))];
}

/** Draws the names of the lines and the times, and keeps other labels away from them. */
function paintFrame(sheet: Sheet, { names }: DiagramScene): void {
  const { plot, view, down } = sheet;
  const breadth = plot.across + plot.breadth;
  sheet.box(0, 0, sheet.last, breadth, { fill: { ink: 'surface' } });
  sheet.lines([plot.along, 0, plot.along, breadth], { ink: 'line' });
  for (let line = 0; line < view.lines; line++) paintName(sheet, names[line] ?? 'network', acrossOf(view, line));
  for (const { time, label } of ticksOf(view)) {
    const along = alongOf(view, time);
    const spot: Spot = down
      ? { x: plot.across - 6, y: along, anchor: 'end' }
      : { x: along, y: plot.across / 2, anchor: 'middle' };
    sheet.moments([along], { ink: 'muted', alpha: 0.18 });
    sheet.label(label, [spot], { ink: 'muted' });
  }
  sheet.taken.push(sheet.area(0, 0, plot.along, breadth), sheet.area(0, 0, sheet.last, plot.across - 2 * INTO_FRAME));
}

/** If lines are close together, names are in two rows, and some have no room. */
function paintName(sheet: Sheet, name: string, across: number): void {
  const { plot, down } = sheet;
  const fitted = sheet.fit(name, down ? plot.gap - 4 : plot.along - 12, 'strong');
  const rows = fitted ? [plot.along / 2] : [TEXT_HEIGHT / 2, plot.along - TEXT_HEIGHT / 2];
  const spots = down ? rows.map((y): Spot => ({ x: across, y, anchor: 'middle' })) : [{ x: 8, y: across }];
  sheet.label(fitted || name.slice(0, 3), spots, { ink: 'text', font: 'strong' });
}

/** A dashed line across all lines, with a flag in the frame. */
function paintBookmarks(sheet: Sheet, { bookmarks, view }: DiagramScene): void {
  const alongs = bookmarks.map((time) => alongOf(view, time)).filter((along) => isInPlot(sheet, along));
  sheet.moments(alongs, { ink: 'purple', dash: [5, 4] });
  for (const along of alongs) sheet.box(along, sheet.plot.across - 9, 7, 8, { fill: { ink: 'purple' } });
}

/** A line across all lines with a cross in the frame, and the violated property next to it if there is room. */
function paintViolations(sheet: Sheet, { violations, view }: DiagramScene): void {
  const { plot, down } = sheet;
  for (const { time, title } of violations) {
    const along = alongOf(view, time);
    if (!isInPlot(sheet, along)) continue;
    sheet.moments([along], { ink: 'red', width: 1.5, dash: [9, 3] });
    sheet.shape('cross', sheet.point(along, plot.across - 6), 'red');
    const spots = listSpotsBeside(sheet, along, plot.across + (down ? 6 : plot.breadth - 22), 'start');
    sheet.label(down ? sheet.fit(title, plot.breadth - 16, 'strong') : title, spots, { ink: 'red', font: 'strong' });
  }
}

/** The panel's current moment. Labels that begin at this moment are after its line, so its own is before it. */
function paintNow(sheet: Sheet, { now, view }: DiagramScene): void {
  const { across } = sheet.plot;
  const along = alongOf(view, now);
  if (!isInPlot(sheet, Math.round(along))) return;
  sheet.moments([along], { ink: 'accent', width: 1.5 });
  sheet.figures([along, across + 1, along - 5, across - 7, along + 5, across - 7], 3, { fill: { ink: 'accent' } });
  const spots = listSpotsBeside(sheet, along, sheet.down ? view.width - 4 : across + 7, 'end');
  sheet.label('now', spots.reverse(), { ink: 'accent', font: 'strong' });
}

/**
 * The spots after and before a moment's line.
 * @param anchor the end of the label that stands at `across` if time runs down
 */
function listSpotsBeside({ down }: Sheet, along: number, across: number, anchor: 'start' | 'end'): Spot[] {
  if (down) return [1, -1].map((side) => ({ x: across, y: along + side * (TEXT_HEIGHT / 2 + 3), anchor }));
  return [
    { x: along + BESIDE_MOMENT, y: across },
    { x: along - BESIDE_MOMENT, y: across, anchor: 'end' },
  ];
}

const isInPlot = ({ first, last }: Sheet, along: number): boolean => along >= first && along <= last;
