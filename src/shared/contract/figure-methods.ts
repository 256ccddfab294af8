/** The methods of a panel that shows runs as figures: a lesson, or a question. */
import * as v from 'valibot';
import { Change } from './changes.ts';

const micros = v.pipe(v.number(), v.integer(), v.minValue(0));

/**
 * The requests that a panel's figures make. The schemas of a simulation would double the size of a lesson's script. So
 * what is unknown here is validated by the code for figures on either side.
 */
export const figureMethods = {
  /** Runs a figure's scene unless that has happened, and gives its `SimulationView`. */
  openFigure: { params: v.object({ target: v.string() }), result: v.unknown(), isConcurrent: true },
  /** Goes to a `SeekTarget`, and says how the figure's view has changed. */
  seekFigure: {
    params: v.object({ target: v.string(), to: v.unknown() }),
    result: v.nullable(Change),
    isConcurrent: true,
  },
  /** Replaces the figure's `Notebook`, and says how its view has changed. */
  answerFigure: {
    params: v.object({ target: v.string(), notebook: v.unknown() }),
    result: v.nullable(Change),
    isConcurrent: true,
  },
  /** Each `Waypoint` up to a time. */
  figureWaypoints: {
    params: v.object({ target: v.string(), until: micros }),
    result: v.unknown(),
    isConcurrent: true,
  },
  /** Runs the figure's playground with a `PlayInput`, or for null with the latest, and gives its `PlayState`. */
  playFigure: { params: v.object({ target: v.string(), input: v.unknown() }), result: v.unknown(), isConcurrent: true },
  /** The playground's `Frame` at a time. */
  figureFrame: { params: v.object({ target: v.string(), time: micros }), result: v.unknown(), isConcurrent: true },
} as const;
export type FigureContract = { readonly state: v.GenericSchema; readonly methods: typeof figureMethods };
