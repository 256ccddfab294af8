/** The methods of a panel that shows runs as figures: a lesson, or a question. */
import * as v from 'valibot';

/** The methods of the simulation panel that a figure has, too. Only `goOn` leads out of its run. */
export const PLAYER_METHODS = [
  'seek',
  'playOn',
  'waypoints',
  'act',
  'actOnTwin',
  'actTogether',
  'undo',
  'choose',
  'playThrough',
  'consult',
  'restart',
  'setDown',
  'goOn',
] as const;
export type PlayerMethod = (typeof PLAYER_METHODS)[number];

/**
 * The requests that a panel's figures make. The schemas of a simulation would double the size of a lesson's script. So
 * what is unknown here is validated by the code for figures on either side.
 */
export const figureMethods = {
  /** Runs a figure's scene unless that has happened, and gives its `SimulationView`. */
  openFigure: { params: v.object({ target: v.string() }), result: v.unknown(), isConcurrent: true },
  /** Calls a method of the figure's run. If that answers with a view, this gives the `Change` since the last one. */
  askFigure: {
    params: v.object({ target: v.string(), method: v.picklist(PLAYER_METHODS), params: v.unknown() }),
    result: v.unknown(),
    isConcurrent: true,
  },
} as const;
export type FigureContract = { readonly state: v.GenericSchema; readonly methods: typeof figureMethods };
