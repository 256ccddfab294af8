/** The part of a design interview that follows a drawing: the walkthrough, and then the follow-up questions. */
import * as v from 'valibot';
import { DrawingView } from './design.ts';

const text = v.string();
const texts = v.array(text);

/** All that a design is judged against. */
export const Brief = v.object({ load: text, operations: texts, goals: texts, failures: texts });
export type Brief = v.InferOutput<typeof Brief>;

/** What users see of a failure, from the mildest to the worst. */
export const IMPACTS = ['none', 'slow', 'errors', 'lasting', 'wrong'] as const;
export const Impact = v.picklist(IMPACTS);
export type Impact = v.InferOutput<typeof Impact>;

/** A prediction is `inconclusive` if numbers that we assumed may explain why the run differs. */
export const Foresight = v.picklist(['right', 'inconclusive', 'wrong']);
export type Foresight = v.InferOutput<typeof Foresight>;

const WalkView = v.object({
  kind: v.literal('walk'),
  /** From 1. */
  position: v.number(),
  total: v.number(),
  /** Null for the questions about the design as a whole. */
  operation: v.nullable(v.object({ title: text, path: texts, hops: v.array(v.object({ from: text, to: text })) })),
  questions: v.array(
    v.object({
      id: text,
      text,
      options: v.array(v.object({ id: text, label: text })),
      answer: v.nullable(
        v.object({ option: text, source: v.picklist(['drawing', 'data model', 'candidate', 'model']) }),
      ),
    }),
  ),
});
export type WalkView = v.InferOutput<typeof WalkView>;

const FollowUpView = v.object({
  kind: v.literal('follow-up'),
  question: text,
  boxes: texts,
  isLoadTest: v.optional(v.literal(true)),
  /** Null if no run shows it. */
  prediction: v.nullable(
    v.object({
      /** Missing if the run is shown without a prediction. */
      predicted: v.nullish(Impact),
      /** Null until the run has ended. */
      seen: v.nullable(v.object({ impact: v.nullable(Impact), text, foresight: Foresight, hasRun: v.boolean() })),
    }),
  ),
  /** Null if nothing is wrong with the design. Each part is null until the candidate may know it. */
  problem: v.nullable(v.object({ statement: v.nullable(text), remedy: v.nullable(text) })),
});
export type FollowUpView = v.InferOutput<typeof FollowUpView>;

export const WalkthroughState = v.object({
  /** Differs from one step to the next. */
  id: text,
  /** What the interviewer has changed; empty for the scenario itself. */
  change: text,
  design: text,
  drawing: DrawingView,
  /** The ways from box to box that a request can take. */
  links: v.array(v.object({ from: text, to: text, waits: v.boolean() })),
  brief: Brief,
  /** What we sized for the candidate. */
  sizes: texts,
  /** What the latest change to the drawing did; empty if there is nothing to say. */
  notice: text,
  step: v.variant('kind', [WalkView, FollowUpView, v.object({ kind: v.literal('unreadable'), why: text })]),
});
export type WalkthroughState = v.InferOutput<typeof WalkthroughState>;

export const Move = v.variant('kind', [
  /** Answers one question, which may change the path that we propose. */
  v.object({ kind: v.literal('choose'), question: text, option: text }),
  /** Confirms the operation's path, which may return to a box, and answers its questions by their ids. */
  v.object({ kind: v.literal('confirm'), path: texts, answers: v.record(text, text) }),
  /** Returns to the operation before, or from a follow-up to the first one. */
  v.object({ kind: v.literal('back') }),
  /** Leaves the design undecided. */
  v.object({ kind: v.literal('skip') }),
  v.object({ kind: v.literal('revise'), design: text }),
  v.object({ kind: v.literal('predict'), impact: Impact }),
  v.object({ kind: v.literal('hint') }),
  /** Ends a follow-up without changing the design. The defense may be empty. */
  v.object({ kind: v.literal('continue'), defense: text }),
]);
export type Move = v.InferOutput<typeof Move>;
