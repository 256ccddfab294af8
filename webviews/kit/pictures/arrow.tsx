/** An arrow inside an SVG. It has the color of `--ink` (arrows.css). */
import type { ComponentChildren } from 'preact';
import { traceCross, traceHead, traceLine, type ArrowLine } from './arrows.ts';
import type { Point } from './geometry.ts';

interface ArrowProps {
  readonly line: ArrowLine;
  /** The arrow's route as an SVG path, if that isn't the line's own. */
  readonly path?: string;
  /** A cross marks the end of a message that was lost. */
  readonly tip?: 'head' | 'cross' | 'none';
  readonly headSize?: number;
  /** Whether the arrow can be clicked. It is thin, so a wider path catches the pointer. */
  readonly isTarget?: boolean;
  readonly class?: string;
  readonly children?: ComponentChildren;
}

/** Draws an arrow. Its `data-` attributes go to its group. */
export function Arrow({
  line,
  path = traceLine(line),
  tip = 'head',
  headSize,
  isTarget,
  children,
  ...group
}: ArrowProps) {
  return (
    <g {...group}>
      {isTarget && <path class="catch" d={path} />}
      <path class="arrow-line" d={path} />
      {tip === 'head' && <path class="arrow-head" d={traceHead(line, headSize)} />}
      {tip === 'cross' && <path class="arrow-cross" d={traceCross(line.end)} />}
      {children}
    </g>
  );
}

/** A pause sign, in the place of the dot of a message that is held up. */
export function HeldSign({ x, y }: Point) {
  return (
    <g class="held-sign">
      <circle cx={x} cy={y} r={7} />
      <path d={`M${x - 2} ${y - 3.5}v7m4 0v-7`} />
    </g>
  );
}
