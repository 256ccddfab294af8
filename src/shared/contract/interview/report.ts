/** The review of a design interview: its takeaways, the facts about each stage, and what code has tested. */
import * as v from 'valibot';
import { ComparedRow, Comparison } from './comparison.ts';
import { MarkedAnswer } from './dives.ts';
import { CheckedEstimate } from '../course/questions.ts';
import { Exercise } from './scorecard.ts';
import { Tone } from '../design/verdict.ts';

const text = v.string();

/** What happened in a test of the design, in the order in which a review lists them. */
export const OUTCOMES = ['still breaks', 'broke, then held', 'held', 'not tested'] as const;
export type InterviewOutcome = (typeof OUTCOMES)[number];

/** A link to what teaches a flaw. */
export const PracticeLink = v.object({ label: text, exercise: Exercise });
export type PracticeLink = v.InferOutput<typeof PracticeLink>;

/** One thing to learn from a mock. */
export const Takeaway = v.object({
  tone: Tone,
  harm: text,
  cause: v.optional(text),
  fix: v.optional(text),
  practice: v.optional(PracticeLink),
  /** The id of the challenge whose last run shows the harm. */
  replay: v.optional(text),
});
export type Takeaway = v.InferOutput<typeof Takeaway>;

export const ReportedTest = v.object({
  id: text,
  title: text,
  outcome: v.picklist(OUTCOMES),
  /** The outcome in words. */
  label: text,
  /** What happened, a paragraph each. */
  paragraphs: v.array(text),
  /** What the last run of a load or an incident assumed. */
  assumptions: v.array(text),
  /** Whether `replay` can show it. */
  hasRun: v.boolean(),
});
export type ReportedTest = v.InferOutput<typeof ReportedTest>;

/** A deep dive, or a single question that was answered in words. */
export const ReportedTalk = v.object({
  id: text,
  title: text,
  /** How it was marked, and by whom. */
  marks: text,
  /** The approaches that the candidate chose although they don't work here, each with the reason. */
  weakChoices: v.optional(v.array(text)),
  /** The id of its deep dive. */
  dive: v.optional(text),
  answer: v.optional(MarkedAnswer),
});
export type ReportedTalk = v.InferOutput<typeof ReportedTalk>;

/** What the record says about one stage of the interview. */
export const StageLine = v.object({
  name: text,
  /** A stage is `unchecked` if nobody has read it, or if only the candidate vouches for it. */
  tone: v.picklist(['good', 'mixed', 'failed', 'unchecked']),
  fact: text,
});
export type StageLine = v.InferOutput<typeof StageLine>;

export const Report = v.object({
  title: text,
  /** How much of its time the interview took. */
  duration: v.optional(text),
  /** The most important first. Every list shows that one. */
  takeaways: v.array(Takeaway),
  otherTakeaways: v.array(Takeaway),
  /** If no gap is open: the titles of the tests that the design survived, and what nothing has checked. */
  coverage: v.optional(v.object({ headline: text, survived: v.array(text), unchecked: v.array(text) })),
  stages: v.array(StageLine),
  tests: v.array(ReportedTest),
  comparisons: v.array(Comparison),
  /** The points of the shown question's rubric that no comparison has. */
  otherPoints: v.array(ComparedRow),
  /** Whether the marks on the points decide if the scenario counts as done, because no test can. */
  isDecidedByMarks: v.boolean(),
  /** Which drawings `drawing` can show. */
  drawings: v.array(v.picklist(['own', 'strong'])),
  talks: v.array(ReportedTalk),
  estimates: v.array(CheckedEstimate),
  /** The wrong formulas in the text. */
  miscalculations: v.array(text),
  /** A language model's rating, such as "at the senior bar". Missing where a check speaks against it. */
  rating: v.optional(text),
});
export type Report = v.InferOutput<typeof Report>;
