/** Draws with coordinates along and across time, whatever the direction of time, and keeps labels apart. */
import type { Point, Rect } from '../../kit/pictures/geometry.ts';
import { placeLabel } from '../../kit/pictures/labels.ts';
import { FONTS, truncate, type Ruler } from '../../kit/pictures/text.ts';
import type { Ink, Paint, Pen, Stroke, TextStyle } from './pen.ts';
import type { DiagramScene } from './scene.ts';
import { OUTLINE_WIDTH, OUTLINES, type MarkShape } from './shapes.ts';
import { alongOf, plotOf, pointOf, type DiagramArea, type Viewport } from './viewport.ts';

export const TEXT_HEIGHT = FONTS.small.size;
/** The distance from the top of a text to its baseline. */
const ASCENT = 9.4;
const LABEL_GAP = 2;
/** The share of a label's width that lies to the left of its anchor. */
const ANCHORS = { start: 0, middle: 0.5, end: 1 };

/** A place for a label. `y` is the middle of its letters. */
export interface Spot extends Point {
  readonly anchor?: keyof typeof ANCHORS;
}

export class Sheet {
  readonly view: Viewport;
  readonly plot: DiagramArea;
  /** The ends of the plot along time. */
  readonly first: number;
  readonly last: number;
  readonly down: boolean;
  /** What a label must not cover, including the earlier labels. */
  readonly taken: Rect[] = [];
  private readonly pen: Pen;
  private readonly ruler: Ruler;
  private readonly labels: Parameters<Pen['text']>[] = [];

  constructor(pen: Pen, { view, ruler }: DiagramScene) {
    this.pen = pen;
    this.ruler = ruler;
    this.view = view;
    this.plot = plotOf(view);
    this.first = this.plot.along;
    this.last = this.plot.along + this.plot.length;
    this.down = view.orientation === 'down';
  }

  point(along: number, across: number): Point {
    return pointOf(this.view, along, across);
  }

  area(along: number, across: number, length: number, breadth: number): Rect {
    const { x: width, y: height } = this.point(length, breadth);
    return { ...this.point(along, across), width, height };
  }

  /** Limits a position to just outside the plot, because canvases draw very long lines badly. */
  near(along: number): number {
    return Math.min(this.last + 40, Math.max(this.first - 40, along));
  }

  /** Yields spans of time with the positions of their ends. Of several within a pixel, only the first is worth drawing. */
  *stretches<Span extends { readonly from: number; readonly to: number }>(
    spans: readonly Span[],
    present: number,
  ): Generator<readonly [span: Span, begin: number, end: number]> {
    let drawnTo = -Infinity;
    for (const span of spans) {
      const end = this.near(alongOf(this.view, Math.min(span.to, present)));
      if (end < drawnTo + 1) continue;
      drawnTo = end;
      yield [span, this.near(alongOf(this.view, span.from)), end];
    }
  }

  /** @param pairs the coordinates along and across of each corner */
  figures(pairs: readonly number[], corners: number, paint: Paint): void {
    if (pairs.length === 0) return;
    this.pen.figures(this.down ? pairs.map((_, index) => pairs[index ^ 1]!) : pairs, corners, paint);
  }

  lines(segments: readonly number[], stroke: Stroke): void {
    this.figures(segments, 2, { stroke });
  }

  /** Marks moments with lines across all nodes. */
  moments(alongs: readonly number[], stroke: Stroke): void {
    const { across, breadth } = this.plot;
    const segments = alongs.flatMap((along) => [along, across, along, across + breadth]);
    this.lines(segments, stroke);
  }

  box(along: number, across: number, length: number, breadth: number, paint: Paint): void {
    const [end, far] = [along + length, across + breadth];
    this.figures([along, across, end, across, end, far, along, far], 4, paint);
  }

  shape(shape: MarkShape, at: Point, ink: Ink, alpha = 1): void {
    const { path, filled } = OUTLINES[shape];
    this.pen.symbol(path, at, filled ? { fill: { ink, alpha } } : { stroke: { ink, alpha, width: OUTLINE_WIDTH } });
  }

  fit(text: string, room: number, font: TextStyle['font'] = 'small'): string {
    return truncate(text, room, (each) => this.ruler(each, font));
  }

  /** Gives a label the first of its spots that is free, and tells whether there was one. */
  label(text: string, spots: readonly Spot[], { font = 'small', ...fill }: Partial<TextStyle> & { ink: Ink }): boolean {
    if (text === '') return false;
    const width = this.ruler(text, font);
    const candidates = spots.map(({ x, y, anchor = 'start' }, cost) => ({
      boxes: [{ x: x - ANCHORS[anchor] * width, y: y - TEXT_HEIGHT / 2, width, height: TEXT_HEIGHT }],
      cost,
    }));
    const box = placeLabel(candidates, { taken: this.taken, gap: LABEL_GAP, room: this.view })?.boxes[0];
    if (!box) return false;
    this.taken.push(box);
    this.labels.push([text, { x: box.x, y: box.y + ASCENT }, { ...fill, font }]);
    return true;
  }

  /** Labels are drawn last, so that no line crosses them out. */
  finish(): void {
    for (const label of this.labels) this.pen.text(...label);
  }
}
