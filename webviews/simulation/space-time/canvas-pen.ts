/** Draws on a canvas. */
import type { Point, Rect } from '../../kit/pictures/geometry.ts';
import { FONTS } from '../../kit/pictures/text.ts';
import { HALO_WIDTH, type Paint, type Palette, type Pen, type TextStyle } from './pen.ts';

type Context = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

const symbols = new Map<string, Path2D>();

export class CanvasPen implements Pen {
  private readonly context: Context;
  private readonly palette: Palette;

  /** @param context in units of CSS pixels */
  constructor(context: Context, palette: Palette) {
    this.context = context;
    this.palette = palette;
    context.lineJoin = 'round';
  }

  figures(coordinates: readonly number[], corners: number, paint: Paint): void {
    const { context } = this;
    context.beginPath();
    for (let index = 0; index < coordinates.length; index += 2) {
      const corner = (index / 2) % corners;
      context[corner === 0 ? 'moveTo' : 'lineTo'](coordinates[index]!, coordinates[index + 1]!);
      if (corner === corners - 1 && corners > 2) context.closePath();
    }
    this.apply(paint, (method) => context[method]());
  }

  symbol(path: string, { x, y }: Point, paint: Paint): void {
    const { context } = this;
    if (!symbols.has(path)) symbols.set(path, new Path2D(path));
    context.translate(x, y);
    this.apply(paint, (method) => context[method](symbols.get(path)!));
    context.translate(-x, -y);
  }

  text(text: string, { x, y }: Point, style: TextStyle): void {
    const { context } = this;
    const { size, weight } = FONTS[style.font];
    const font = `${weight === 400 ? '' : `${weight} `}${size}px ${this.palette.font}`;
    // Setting a font takes longer than drawing with it. A canvas reports its font without the normal weight.
    if (context.font !== font) context.font = font;
    this.apply({ stroke: { ink: 'surface', width: HALO_WIDTH } }, () => context.strokeText(text, x, y));
    this.apply({ fill: style }, () => context.fillText(text, x, y));
  }

  clip({ x, y, width, height }: Rect, draw: () => void): void {
    const { context } = this;
    context.save();
    context.beginPath();
    context.rect(x, y, width, height);
    context.clip();
    draw();
    context.restore();
  }

  private apply({ fill, stroke }: Paint, draw: (method: 'fill' | 'stroke') => void): void {
    const { context, palette } = this;
    if (fill) {
      context.globalAlpha = fill.alpha ?? 1;
      context.fillStyle = palette[fill.ink];
      draw('fill');
    }
    if (stroke) {
      context.globalAlpha = stroke.alpha ?? 1;
      context.strokeStyle = palette[stroke.ink];
      context.lineWidth = stroke.width ?? 1;
      context.setLineDash(stroke.dash ?? []);
      draw('stroke');
    }
  }
}
