/**
 * Draws cuts of the network: a band across all lines for the duration of the cut, with dashes between separated lines.
 */
import type { DiagramScene } from './scene.ts';
import { TEXT_HEIGHT, type Sheet, type Spot } from './sheet.ts';
import { spansBetween } from './spans.ts';
import { acrossOf, spanOf } from './viewport.ts';

/** The distance between the strokes of the hatching. */
const HATCH = 14;
const EDGE = 7;

export function paintCuts(sheet: Sheet, { history, view, present, describeCut }: DiagramScene): void {
  const { from, to } = spanOf(view);
  const { plot } = sheet;
  for (const [span, begin, end] of sheet.stretches(spansBetween(history.spans.cuts, from, to), present)) {
    const length = Math.max(1, end - begin);
    sheet.box(begin, plot.across, length, plot.breadth, { fill: { ink: 'red', alpha: 0.09 } });
    sheet.lines(edges(begin, plot.across, length), { ink: 'red', width: 1, alpha: 0.55 });
    sheet.lines(edges(begin, plot.across + plot.breadth - EDGE, length), { ink: 'red', width: 1, alpha: 0.55 });
    sheet.moments([begin, end], { ink: 'red', dash: [6, 3], alpha: 0.8 });
    if (length < 18) continue;
    const { label, groups } = describeCut(span);
    sheet.lines(separators(sheet, groups, begin, end), { ink: 'red', width: 1.5, dash: [2, 4], alpha: 0.8 });
    paintLabel(sheet, label, Math.max(begin, sheet.first), end);
  }
}

/** Strokes along the band's edge, so it is visible without color. */
function edges(begin: number, across: number, length: number): number[] {
  const count = Math.min(400, Math.floor(length / HATCH));
  return Array.from({ length: count }, (_, index) => [
    begin + index * HATCH + 3,
    across + EDGE,
    begin + index * HATCH + 3 + EDGE,
    across,
  ]).flat();
}

function separators(sheet: Sheet, groups: readonly (readonly number[])[] | null, begin: number, end: number): number[] {
  if (groups === null) return [];
  const { view, plot } = sheet;
  const groupOf = (line: number): number => groups.findIndex((group) => group.includes(line));
  const between: number[] = [];
  for (let line = 0; line + 1 < view.lines; line++) {
    if (groupOf(line) < 0 || groupOf(line + 1) < 0 || groupOf(line) === groupOf(line + 1)) continue;
    const across = acrossOf(view, line) + plot.gap / 2;
    between.push(begin, across, end, across);
  }
  return between;
}

/** The label stands on the far side of the last line, where there are no marks, or else a row further in. */
function paintLabel(sheet: Sheet, label: string, begin: number, end: number): void {
  const { plot, down } = sheet;
  const far = plot.across + plot.breadth;
  const spots = [0, TEXT_HEIGHT + 3].map((shift): Spot =>
    down ? { x: far - 14, y: begin + 10 + shift, anchor: 'end' } : { x: begin + 8, y: far - 9 - shift },
  );
  const room = down ? plot.breadth - 24 : Math.min(end, sheet.last) - begin - 12;
  sheet.label(sheet.fit(label, room), spots, { ink: 'text' });
}
