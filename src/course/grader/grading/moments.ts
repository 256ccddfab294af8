import type { NotedMoment } from './api.ts';

/** A sentence about a moment of a simulation. */
export interface ToldMoment extends NotedMoment {
  readonly text: string;
}
