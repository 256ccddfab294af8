/**
 * The interface for drawing the diagram. One implementation draws on the canvas, another writes SVG. Lengths are in CSS
 * pixels.
 */

/** A symbol that a pen can draw for an event. */
export type Shape =
  | 'dot'
  | 'triangle'
  | 'triangle-hollow'
  | 'cross'
  | 'bars'
  | 'play'
  | 'clock'
  | 'diamond'
  | 'square'
  | 'bolt'
  | 'disk'
  | 'ring';

export const INKS = [
  'surface',
  'raised',
  'text',
  'muted',
  'line',
  'accent',
  'blue',
  'green',
  'amber',
  'purple',
  'red',
] as const;
export type Ink = (typeof INKS)[number];

/** CSS colors, resolved from the theme. */
export type Palette = Readonly<Record<Ink, string>> & { readonly font: string };

export interface Stroke {
  readonly ink: Ink;
  readonly width?: number;
  readonly dash?: readonly number[];
  readonly alpha?: number;
}

export interface Fill {
  readonly ink: Ink;
  readonly alpha?: number;
}

export interface TextStyle {
  readonly ink: Ink;
  readonly size?: number;
  readonly bold?: boolean;
  readonly anchor?: 'start' | 'middle' | 'end';
  /** Whether an outline separates it from the background. */
  readonly halo?: boolean;
  readonly alpha?: number;
}

export interface Pen {
  rect(x: number, y: number, width: number, height: number, fill: Fill | null, stroke?: Stroke): void;
  /** @param segments x1, y1, x2, y2 for each */
  lines(segments: readonly number[], stroke: Stroke): void;
  /** @param corners six numbers per triangle */
  triangles(corners: readonly number[], fill: Fill, hollow: boolean): void;
  shape(shape: Shape, x: number, y: number, ink: Ink, alpha: number): void;
  /** `y` is the vertical center of the letters. */
  text(text: string, x: number, y: number, style: TextStyle): void;
  /** Clips everything that `draw` draws to the rectangle. */
  clip(x: number, y: number, width: number, height: number, draw: () => void): void;
}

export const TEXT_SIZE = 11;

/** An estimate that is good enough to decide what fits, because the letters of common editor fonts are seldom wider. */
export function widthOf(text: string, size = TEXT_SIZE): number {
  return text.length * size * 0.56;
}

/** Shortens a text to a width, with an ellipsis; empty if not even a few letters fit. */
export function fitText(text: string, width: number, size = TEXT_SIZE): string {
  if (widthOf(text, size) <= width) return text;
  const letters = Math.floor(width / (size * 0.56)) - 1;
  return letters < 3 ? '' : `${text.slice(0, letters).trimEnd()}…`;
}
