/** The looks of a chart's lines. They differ in their markers and dashes too, so that they don't depend on color. */
import { svg, type SvgNode } from '../../util/svg.ts';

/** The markers of points, as paths that are centered on 0 and about 10 pixels wide. */
export const MARKERS = [
  'M-4.5 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0 -9 0Z',
  'M-4 -4h8v8h-8Z',
  'M0 -5.5l5 9h-10Z',
  'M0 -5.5l5.5 5.5l-5.5 5.5l-5.5 -5.5Z',
  'M0 5.5l5 -9h-10Z',
  'M-1.5 -5h3v3.5h3.5v3h-3.5v3.5h-3v-3.5h-3.5v-3h3.5Z',
] as const;

const DASHES = [undefined, '6 4', '2 3', '8 3 2 3', '4 2', '14 5'];

/** The colors of a panel's theme, and for a file of its own, some that are visible on both white and black. */
const COLORS = [
  'var(--blue, #2f7fd0)',
  'var(--amber, #c76a10)',
  'var(--purple, #9b5fc0)',
  'var(--green, #3f8f3f)',
  'var(--red, #d0504a)',
  'currentColor',
];

export const KEY_WIDTH = 28;

export const chooseColor = (look: number): string => COLORS[look % COLORS.length]!;

export function drawLine(d: string, look: number, title?: string): SvgNode {
  const stroke = { stroke: chooseColor(look), 'stroke-width': 2, 'stroke-dasharray': DASHES[look % DASHES.length] };
  return svg('path', { d, fill: 'none', ...stroke }, title && svg('title', {}, title));
}

/** A marker around the origin. After the last shape, the shapes repeat as hollow ones. */
export function drawMarker(look: number, isHollow = look >= MARKERS.length, color = chooseColor(look)): SvgNode {
  const fill = isHollow ? 'var(--surface, none)' : color;
  return svg('path', { d: MARKERS[look % MARKERS.length], fill, stroke: color, 'stroke-width': 1.3 });
}

/** The sample of a line in a legend, around the origin. */
export function drawKey(look: number, hasMarker = false): SvgNode[] {
  return [drawLine(`M${-KEY_WIDTH / 2} 0h${KEY_WIDTH}`, look), ...(hasMarker ? [drawMarker(look)] : [])];
}
