/** The part of a figure that the reader plays with: a scene's controls, or a puzzle. Times are in microseconds. */
import * as v from 'valibot';
import { MainView } from './views/main-view.ts';

const index = v.pipe(v.number(), v.integer(), v.minValue(0));

/** An attempt runs again after every move, so its length is limited. */
export const MAX_MOVES = 40;

/** All that the reader has chosen. The runs are a function of it, so undo only has to drop a move. */
export const PlayInput = v.object({
  /** The position of each control, or the puzzle's moves in order. */
  choices: v.pipe(v.array(index), v.maxLength(MAX_MOVES)),
  /** Whether the moves also run on the fixed system. */
  withFix: v.boolean(),
});
export type PlayInput = v.InferOutput<typeof PlayInput>;

/** A click on one of its nodes offers it, too. */
const OptionView = v.object({ label: v.string(), nodes: v.array(index) });

export const ControlView = v.object({
  style: v.picklist(['slider', 'switch']),
  title: v.string(),
  options: v.array(OptionView),
  chosen: index,
});
export type ControlView = v.InferOutput<typeof ControlView>;

export const PuzzleView = v.object({
  moves: v.array(v.object({ ...OptionView.entries, isOffered: v.boolean() })),
  par: index,
  hints: v.array(v.string()),
  /** Why the last move, or a part of it, had no effect. */
  objection: v.nullable(v.string()),
  /** Null until the puzzle is solved. */
  explanation: v.nullable(v.string()),
  /** `holds` is null until the moves have run on the fixed system. */
  fix: v.nullable(v.object({ explanation: v.string(), holds: v.nullable(v.boolean()) })),
});
export type PuzzleView = v.InferOutput<typeof PuzzleView>;

/** A moment of one run, or of two side by side, with the guarantees that have broken by then. */
export const Frame = v.object({
  time: index,
  panes: v.array(v.object({ label: v.string(), view: MainView, violations: v.array(v.string()) })),
});
export type Frame = v.InferOutput<typeof Frame>;

export const PlayState = v.object({
  input: PlayInput,
  controls: v.array(ControlView),
  puzzle: v.nullable(PuzzleView),
  /** The last moment. */
  frame: Frame,
  /** The times that are worth a picture, in order, up to the last moment. */
  beats: v.pipe(v.array(index), v.minLength(1)),
  /** The time from which the last choice has an effect. */
  changedAt: index,
});
export type PlayState = v.InferOutput<typeof PlayState>;
