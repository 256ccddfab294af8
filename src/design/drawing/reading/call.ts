/** How we read one edge of a flowchart, and why. */
import type { Arrow } from '../../run/design.ts';
import type { Guess } from './directions.ts';
import type { Edge } from './flowchart.ts';

export interface DrawnCall {
  readonly edge: Edge;
  /** The arrow for the run. It is missing if the edge is left out. */
  readonly arrow?: Omit<Arrow, 'settings'>;
  readonly why: string;
  readonly guess?: Guess | undefined;
}
