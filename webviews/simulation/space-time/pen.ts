/**
 * The interface for drawing the diagram. One implementation draws on the canvas, another writes SVG. Lengths are in CSS
 * pixels.
 */
import type { Point, Rect } from '../../kit/pictures/geometry.ts';
import type { Font } from '../../kit/pictures/text.ts';

export const INKS = ['surface', 'text', 'muted', 'line', 'accent', 'blue', 'green', 'amber', 'purple', 'red'] as const;
export type Ink = (typeof INKS)[number];

/** CSS colors, resolved from the theme. */
export type Palette = Readonly<Record<Ink, string>> & { readonly font: string };

export interface Fill {
  readonly ink: Ink;
  readonly alpha?: number;
}

export interface Stroke extends Fill {
  readonly width?: number;
  readonly dash?: readonly number[];
}

export interface Paint {
  readonly fill?: Fill;
  readonly stroke?: Stroke;
}

export interface TextStyle extends Fill {
  readonly font: Font;
}

/** A halo of this width separates a text from the lines behind it. */
export const HALO_WIDTH = 3;

export interface Pen {
  /**
   * Draws any number of segments or polygons at once.
   * @param coordinates x and y of each corner
   * @param corners how many each figure has, which is 2 for a segment
   */
  figures(coordinates: readonly number[], corners: number, paint: Paint): void;
  /** @param path an SVG path around the origin */
  symbol(path: string, at: Point, paint: Paint): void;
  /** @param at the left end of the text's baseline */
  text(text: string, at: Point, style: TextStyle): void;
  /** Clips everything that `draw` draws to the rectangle. */
  clip(area: Rect, draw: () => void): void;
}
