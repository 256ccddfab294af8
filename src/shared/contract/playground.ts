/** What a scene lets the reader choose: its controls, its comparison, or a puzzle's moves. Times are in microseconds. */
import * as v from 'valibot';

const index = v.pipe(v.number(), v.integer(), v.minValue(0));

/** An attempt runs again after every move, so its length is limited. */
export const MAX_MOVES = 40;

/** All that the reader has chosen. The runs are a function of it, so taking a move back only has to drop it. */
export const PlayInput = v.object({
  preset: index,
  /** The position of each control, or the puzzle's moves in order. */
  choices: v.pipe(v.array(index), v.maxLength(MAX_MOVES)),
  /** The side of the comparison that is shown; null if the scene's own run is neither. */
  side: v.nullable(index),
  /** Whether the other side is shown next to it. In a puzzle, that is the fixed system. */
  isPaired: v.boolean(),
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

export const PlayView = v.object({
  input: PlayInput,
  /** The input of the scene's own run, which is the one that its story tells. */
  initial: PlayInput,
  /** The labels of the presets; empty if there is only one. */
  presets: v.array(v.string()),
  controls: v.array(ControlView),
  /** The labels of the comparison's two sides; empty without one. */
  sides: v.array(v.string()),
  /** Only for a simulator, which runs by itself and has no story: what to try. */
  tip: v.nullable(v.string()),
  puzzle: v.nullable(PuzzleView),
});
export type PlayView = v.InferOutput<typeof PlayView>;

/** Whether two inputs lead to the same run. What is shown next to it doesn't matter. */
export function isSameRun(one: PlayInput, other: PlayInput): boolean {
  return one.preset === other.preset && one.side === other.side && String(one.choices) === String(other.choices);
}
