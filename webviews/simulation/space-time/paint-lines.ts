/**
 * Draws the lines of the nodes: their roles, when they are down or paused, and which part is in the past or future of
 * the selected event.
 */
import { styleOfRole, type RoleStyle } from '../roles.ts';
import type { Reach } from './causality.ts';
import type { Stroke } from './pen.ts';
import { FAINT, type DiagramScene } from './scene.ts';
import { TEXT_HEIGHT, type Sheet, type Spot } from './sheet.ts';
import { spansBetween, type RoleSpan, type StatusSpan } from './spans.ts';
import { acrossOf, alongOf, spanOf } from './viewport.ts';

const STYLES: Readonly<Record<RoleStyle, { readonly stroke: Stroke; readonly offsets: readonly number[] }>> = {
  lead: { stroke: { ink: 'blue', width: 2 }, offsets: [-2.5, 2.5] },
  contender: { stroke: { ink: 'amber', width: 3, dash: [7, 3] }, offsets: [0] },
  member: { stroke: { ink: 'muted', width: 1.5 }, offsets: [0] },
};

/** Half the width of the box that marks crashes and pauses. */
const BOX = 6;
const HALO = 9;
/** The distance between the line and its text. */
const ASIDE = 10;

export function paintLines(sheet: Sheet, scene: DiagramScene): void {
  const { history, view, names } = scene;
  const { columns, spans } = history;
  const { from, to } = spanOf(view);
  for (let line = 0; line < view.lines; line++) {
    const across = acrossOf(view, line);
    // Without a role the line is thin: the node hasn't started or is down, or it is the line of the network.
    sheet.lines([sheet.first, across, sheet.last, across], { ink: 'muted', width: 1, dash: [1, 4], alpha: 0.7 });
    if (line >= names.length || line === columns.nodes) continue;
    if (scene.reach) paintHalo(sheet, scene, scene.reach, line);
    paintRoles(sheet, spansBetween(spans.roles[line]!, from, to), across, scene.present);
    paintStatuses(sheet, spansBetween(spans.statuses[line]!, from, to), across, scene.present);
  }
}

/** The past is a solid strip next to the line that ends at a bar; the future is two dashed ones that begin at a bar. */
function paintHalo(sheet: Sheet, { history, view }: DiagramScene, { past, future }: Reach, line: number): void {
  const { columns } = history;
  const events = columns.lines[line]!;
  const across = acrossOf(view, line);
  if (past[line]! > 0) {
    const begin = sheet.near(alongOf(view, columns.timeOf(events.at(0))));
    const end = sheet.near(alongOf(view, columns.timeOf(events.at(past[line]! - 1))));
    sheet.box(begin, across - HALO, Math.max(2, end - begin), HALO * 2, { fill: { ink: 'accent', alpha: 0.22 } });
    sheet.lines([end, across - HALO - 3, end, across + HALO + 3], { ink: 'accent', width: 2 });
  }
  if (future[line]! < events.length) {
    const begin = sheet.near(alongOf(view, columns.timeOf(events.at(future[line]!))));
    const end = sheet.near(alongOf(view, columns.until));
    sheet.lines(
      [-HALO, HALO].flatMap((aside) => [begin, across + aside, end, across + aside]),
      { ink: 'accent', width: 1.5, dash: [5, 4] },
    );
    sheet.lines([begin, across - HALO - 3, begin, across + HALO + 3], { ink: 'accent', width: 2, dash: [3, 2] });
  }
}

function paintRoles(sheet: Sheet, spans: readonly RoleSpan[], across: number, present: number): void {
  for (const [{ role, badge }, begin, end] of sheet.stretches(spans, present)) {
    const style = styleOfRole(role);
    const { stroke, offsets } = STYLES[style];
    sheet.lines(
      offsets.flatMap((offset) => [begin, across + offset, end, across + offset]),
      stroke,
    );
    paintWord(sheet, role, badge, begin, end, across, style !== 'member');
  }
}

function paintStatuses(sheet: Sheet, spans: readonly StatusSpan[], across: number, present: number): void {
  for (const [{ status }, begin, end] of sheet.stretches(spans, present)) {
    const length = Math.max(1, end - begin);
    const ink = status === 'crashed' ? 'red' : 'amber';
    const stroke = { ink, width: 1.2, dash: [4, 3] } as const;
    sheet.box(begin, across - BOX, length, BOX * 2, { fill: { ink: 'surface' }, stroke });
    // A crashed node gets slanted strokes, and a paused node gets straight ones.
    sheet.lines(strokes(begin, end, across, status === 'crashed' ? BOX : 0), { ink, width: 1.2, alpha: 0.8 });
    paintWord(sheet, status, '', begin, end, across, true);
  }
}

function strokes(begin: number, end: number, across: number, slant: number): number[] {
  const apart = 8;
  const count = Math.min(400, Math.max(0, Math.floor((end - begin - slant) / apart)));
  return Array.from({ length: count }, (_, index) => {
    const along = begin + 2 + index * apart;
    return [along, across + BOX, along + slant, across - BOX];
  }).flat();
}

/** Labels a span on the side of the line without marks. The label stays visible as long as part of the span is. */
function paintWord(
  sheet: Sheet,
  word: string,
  badge: string,
  begin: number,
  end: number,
  across: number,
  bold: boolean,
): void {
  const { down, plot } = sheet;
  const from = Math.max(begin, sheet.first) + 3;
  const room = down ? Math.min(plot.gap / 2 - 6, across - ASIDE - plot.across) : Math.min(end, sheet.last) - from - 4;
  const length = down ? Math.min(end, sheet.last) - from : plot.gap;
  if (length < TEXT_HEIGHT) return;
  const font = bold ? 'strong' : 'small';
  const fitted = sheet.fit(word, room, font);
  const text = fitted === word || badge === '' ? fitted : sheet.fit(badge, room, font);
  const spot: Spot = down
    ? { x: across - ASIDE, y: from + TEXT_HEIGHT / 2 + 1, anchor: 'end' }
    : { x: from, y: across - ASIDE };
  sheet.label(text, [spot], { ink: bold ? 'text' : 'muted', font });
}

/** The opacity of something at a position of a line. */
export function strengthAt(reach: Reach | null, line: number, index: number): number {
  if (reach === null) return 1;
  const past = reach.past[line];
  if (past === undefined) return FAINT;
  return index < past || index >= reach.future[line]! ? 1 : FAINT;
}
