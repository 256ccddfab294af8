/** What a scene lets the reader choose: its controls, its comparison, or a puzzle's moves. Times are in microseconds. */
import * as v from 'valibot';
import { SimulatorView } from './simulator.ts';

const index = v.pipe(v.number(), v.integer(), v.minValue(0));

/** An attempt runs again after every move, so its length is limited. */
export const MAX_MOVES = 40;
/** In a level, each step is a choice, too. */
export const MAX_CHOICES = 200;

/** All that the reader has chosen. The runs are a function of it, so taking a move back only has to drop it. */
export const PlayInput = v.object({
  preset: index,
  /** The position of each control, or the puzzle's moves in order. */
  choices: v.pipe(v.array(index), v.maxLength(MAX_CHOICES)),
  /** The side of the comparison that is shown; null if the scene's own run is neither. */
  side: v.nullable(index),
  /** Whether the other side is shown next to it. In a puzzle, that is the fixed system, or the unrepaired one. */
  isPaired: v.boolean(),
  /** Whether the choices are the referee's solution, and not the learner's. */
  isShown: v.exactOptional(v.boolean()),
  /** The time up to which a simulator's “Show me” made the clicks. What happens until then is only watched. */
  shownUntil: v.exactOptional(index),
});
export type PlayInput = v.InferOutput<typeof PlayInput>;

/** An option that the reader can choose. A click on one of its nodes offers it, too. */
const OptionView = v.object({ label: v.string(), nodes: v.array(index) });

export const ControlView = v.object({
  style: v.picklist(['slider', 'switch']),
  title: v.string(),
  options: v.array(OptionView),
  chosen: index,
});
export type ControlView = v.InferOutput<typeof ControlView>;

export const MoveView = v.object({
  ...OptionView.entries,
  isOffered: v.boolean(),
  /** In a puzzle about settings: whether it's on, and the choices after a click on it. */
  toggle: v.exactOptional(v.object({ isOn: v.boolean(), choices: v.array(index) })),
  /** Whether only a click on the picture offers it, and no button. */
  isOnPicture: v.exactOptional(v.boolean()),
  /** The message that it acts on, and what it's called in that message's menu. */
  message: v.exactOptional(v.object({ id: index, label: v.string() })),
});
export type MoveView = v.InferOutput<typeof MoveView>;

export const PuzzleView = v.object({
  /** The moves on offer. In a level, the first two are a step and playing to the end. */
  moves: v.array(MoveView),
  /** The moves so far that count toward par. */
  made: v.array(v.string()),
  par: index,
  hints: v.array(v.string()),
  /** Why the last move, or a part of it, had no effect. */
  objection: v.nullable(v.string()),
  /** Why this attempt doesn't win. A level has its near miss instead. */
  shortfall: v.exactOptional(v.string()),
  /** The puzzle's explanation, or null until the puzzle is solved. */
  explanation: v.nullable(v.string()),
  /** `holds` is null until the moves have run on the fixed system. It `lacksMoves` if some were impossible there. */
  fix: v.nullable(
    v.object({
      explanation: v.string(),
      holds: v.nullable(v.boolean()),
      lacksMoves: v.exactOptional(v.boolean()),
      /** Whether the fixed system faces the incident without the moves. */
      isPreventive: v.exactOptional(v.boolean()),
    }),
  ),
  /** What a level's scene says once the play has begun. These take the place of the sentences for its steps. */
  captions: v.exactOptional(v.array(v.object({ time: v.number(), text: v.string() }))),
  /** Whether the moves themselves are the fix. */
  isRepair: v.exactOptional(v.boolean()),
  /** Only for a puzzle in turns: the faults that it allows, and what it says about this position. */
  level: v.exactOptional(
    v.object({
      allowed: v.array(
        v.object({
          click: v.string(),
          effect: v.string(),
          left: index,
          /** Whether this fault applies to a message, and no message in the picture can be clicked yet. */
          awaitsArrow: v.exactOptional(v.boolean()),
        }),
      ),
      nearMiss: v.nullable(v.string()),
    }),
  ),
});
export type PuzzleView = v.InferOutput<typeof PuzzleView>;

/** What the referee has found out about a position of a level. */
export const Ruling = v.variant('kind', [
  /** `solution` begins with the choices so far. Its next move comes after so many steps; null if playing on wins. */
  v.object({
    kind: v.literal('open'),
    solution: v.array(index),
    next: v.nullable(v.object({ steps: index, label: v.string() })),
  }),
  /** The first `keep` choices can still win, and the one after them was the mistake; null if it wasn't found in time. */
  v.object({ kind: v.literal('lost'), mistake: v.nullable(v.object({ keep: index, label: v.string() })) }),
  /** The search was cut short. */
  v.object({ kind: v.literal('unknown') }),
]);
export type Ruling = v.InferOutput<typeof Ruling>;

export const PlayView = v.object({
  input: PlayInput,
  /** The input of the scene's own run, which is the one that its story tells. */
  initial: PlayInput,
  /** The labels of the presets; empty if there is only one. */
  presets: v.array(v.string()),
  controls: v.array(ControlView),
  /** The labels of the comparison's two sides; empty without one. */
  sides: v.array(v.string()),
  /** The state of a simulator, which runs by itself and has no story. */
  simulator: v.exactOptional(SimulatorView),
  /** What a simulator's preset says where it opens. */
  tip: v.nullable(v.string()),
  puzzle: v.nullable(PuzzleView),
  /** The time of a story's last page in the run of this input. */
  storyEnd: v.exactOptional(v.number()),
});
export type PlayView = v.InferOutput<typeof PlayView>;

/** The label of the option that shows the two sides of a comparison next to each other. */
export const BOTH = 'Both';

/** The scene's own input, with the options that have these labels. */
export function inputWith({ initial, controls, sides }: PlayView, labels: readonly string[]): PlayInput {
  const choices = controls.map(({ options }, control) => {
    const option = options.findIndex(({ label }) => labels.includes(label));
    return option < 0 ? initial.choices[control]! : option;
  });
  const side = sides.findIndex((label) => labels.includes(label));
  const isPaired = sides.length > 0 && labels.includes(BOTH);
  return { ...initial, choices, side: side < 0 ? (initial.side ?? (isPaired ? 0 : null)) : side, isPaired };
}

/** Whether two inputs lead to the same run. What is shown next to it doesn't matter. */
export function isSameRun(one: PlayInput, other: PlayInput): boolean {
  return one.preset === other.preset && one.side === other.side && String(one.choices) === String(other.choices);
}

/** Whether the learner has solved a puzzle, with no more moves than its par. */
export function isAtPar({ puzzle, input }: PlayView): boolean {
  return puzzle !== null && puzzle.explanation !== null && !input.isShown && puzzle.made.length <= puzzle.par;
}
