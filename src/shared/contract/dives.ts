/** A deep dive as the candidate sees it: what is asked, what they can answer, and how it went. All of it is plain text. */
import * as v from 'valibot';

export const DiveLine = v.object({ by: v.picklist(['interviewer', 'candidate']), text: v.string() });
export type DiveLine = v.InferOutput<typeof DiveLine>;

/** What a language model found in the candidate's words. It counts once they confirm it. */
export const DiveReading = v.object({
  /** Missing for an answer that the dive doesn't foresee. */
  option: v.optional(v.string()),
  quote: v.string(),
  /** On such an answer: whether the model finds it right, and why. */
  opinion: v.optional(v.object({ isRight: v.boolean(), why: v.string() })),
});
export type DiveReading = v.InferOutput<typeof DiveReading>;

export const DiveStep = v.object({
  /**
   * The move that answers it: `say` for `open`, `pick` for `approach` and `choice`, `number` for `number`, and `check`
   * for `draw`.
   */
  kind: v.picklist(['open', 'approach', 'choice', 'number', 'draw']),
  question: v.string(),
  /** In the order in which to show them. Empty unless there is something to pick. */
  options: v.array(v.object({ id: v.string(), text: v.string() })),
  /** Of a number, such as `ms`. */
  unit: v.optional(v.string()),
  canHint: v.boolean(),
  /** The option that the interviewer has just repeated back, which the candidate only has to confirm. */
  proposal: v.optional(v.string()),
  /** Whether it follows up on an approach that we read from a run, which the candidate can still `correct`. */
  canCorrect: v.optional(v.boolean()),
  /** The options that a language model found in the candidate's words. Empty if it found none. */
  readings: v.optional(v.array(v.object({ option: v.string(), quote: v.string() }))),
});
export type DiveStep = v.InferOutput<typeof DiveStep>;

const typed = v.pipe(v.string(), v.maxLength(20_000));

export const DiveMove = v.variant('kind', [
  v.object({ kind: v.literal('say'), text: typed }),
  /** Answers an open question without typing. */
  v.object({ kind: v.literal('aloud') }),
  v.object({ kind: v.literal('pick'), id: typed }),
  v.object({ kind: v.literal('number'), text: typed }),
  /** The candidate has changed the drawing. */
  v.object({ kind: v.literal('check') }),
  /** "That's not what I did." */
  v.object({ kind: v.literal('correct') }),
  v.object({ kind: v.literal('hint') }),
  /** "I don't know." It fits every step. */
  v.object({ kind: v.literal('pass') }),
]);
export type DiveMove = v.InferOutput<typeof DiveMove>;

export const DiveAnswer = v.object({
  probe: v.string(),
  question: v.string(),
  /** The candidate's attempts, in order. Empty if they passed at once. */
  said: v.array(v.string()),
  /** Their own words that a language model took for the first attempt. */
  quote: v.optional(v.string()),
  /** A language model's reason to accept an answer that the dive doesn't foresee, with its label. */
  opinion: v.optional(v.string()),
  /** A second attempt counts as hinted. */
  result: v.picklist(['unaided', 'hinted', 'missed']),
  /** The right answer, and why. */
  explanation: v.string(),
});
export type DiveAnswer = v.InferOutput<typeof DiveAnswer>;

export const Contradiction = v.object({
  with: v.picklist(['drawing', 'estimate', 'earlier answer']),
  text: v.string(),
  /** Whether the candidate changed the drawing or the answer once it was pointed out. */
  isResolved: v.boolean(),
});
export type Contradiction = v.InferOutput<typeof Contradiction>;

/** It is complete in itself, so a stored review stays as it was when the pack changes. */
export const DiveOutcome = v.object({
  dive: v.string(),
  title: v.string(),
  /** The id of the topic whose lesson teaches it. */
  topic: v.string(),
  /** `solid` takes two follow-ups answered without help, and `strong` all three. Guessing gives `weak`. */
  rating: v.picklist(['strong', 'solid', 'weak']),
  /** Nothing has checked these. */
  ownWords: v.string(),
  /** A language model's, with its label, on an approach that the dive doesn't know. */
  opinion: v.optional(v.string()),
  answers: v.array(DiveAnswer),
  hints: v.array(v.string()),
  contradictions: v.array(Contradiction),
  /** The first thing that went wrong, for a "Practice" line. */
  mistake: v.optional(v.string()),
  comparison: v.array(
    v.object({
      name: v.string(),
      /** When it's the right approach, and what it costs. Missing if it never works. */
      when: v.optional(v.string()),
      /** Why it doesn't work in this scenario. */
      unfit: v.optional(v.string()),
      topic: v.string(),
      isChosen: v.boolean(),
    }),
  ),
  /** Sources for the dive's answers. */
  references: v.optional(
    v.array(v.object({ title: v.string(), url: v.optional(v.pipe(v.string(), v.startsWith('https://'))) })),
  ),
});
export type DiveOutcome = v.InferOutput<typeof DiveOutcome>;
