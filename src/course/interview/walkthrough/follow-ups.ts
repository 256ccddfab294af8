/** The interviewer's questions about a design, and how well the candidate predicted what a run shows. */
import * as v from 'valibot';
import { FAILURES, type Conditions, type FailureName } from '../../../shared/contract/conditions.ts';
import { Impact, type Foresight } from '../../../shared/contract/walkthrough.ts';
import type { Finding, Judgment } from '../../../shared/contract/judgment.ts';
import { ReviewArea } from '../../../shared/contract/scorecard.ts';
import { planOf } from '../../../engine/designs/plan.ts';
import { consequenceOf, type Miss, type Tryout } from '../../../simulation/designs/answers/answers.ts';
import { failuresNamed } from '../../../simulation/designs/answers/tryout.ts';
import { withPlainLabels } from '../../../simulation/designs/words.ts';
import { designIn } from '../../../simulation/designs/conditions.ts';
import { sentencesOf } from '../coverage.ts';

export const Problem = v.object({ id: v.string(), area: ReviewArea, statement: v.string(), remedy: v.string() });
export type Problem = v.InferOutput<typeof Problem>;

/** What is wrong, without its consequences. */
export function gistOf({ statement }: Problem): string {
  return sentencesOf(statement)[0]?.text ?? statement;
}

const Seen = v.object({
  /** Null if there was no such run. */
  impact: v.nullable(Impact),
  text: v.string(),
  /** The flowchart that ran, and how to repeat the run. */
  run: v.optional(v.object({ text: v.string(), replay: v.unknown() })),
  /** The goal that a load test has missed. */
  missed: v.optional(Problem),
});
export type Seen = v.InferOutput<typeof Seen>;

export const FollowUp = v.object({
  id: v.string(),
  question: v.string(),
  boxes: v.array(v.string()),
  /** Missing if the design is sound, and the question only tests whether the candidate knows it. */
  problem: v.optional(Problem),
  shownBy: v.optional(v.picklist(['load', ...FAILURES])),
  /** Whether the run is shown without a prediction. */
  isTold: v.optional(v.boolean()),
  /** The drawing of a load test. Its `problem` stays once it is fixed, for the review. */
  tested: v.optional(v.string()),
  predicted: v.optional(Impact),
  seen: v.optional(Seen),
  isHinted: v.optional(v.boolean()),
  /** Given once the candidate has gone on without a fix. It may be empty. */
  defense: v.optional(v.string()),
});
export type FollowUp = v.InferOutput<typeof FollowUp>;

/** Those that have the most to teach come first. */
const TELLING: readonly FailureName[] = [
  'a store crashes',
  'an outside service is down',
  'an outside service is slow',
  'a cache crashes',
  'a cache is emptied',
  'a queue is down',
];

export function problemOf({ id, area, statement, remedy }: Finding): Problem {
  return { id, area, statement, remedy };
}

export function awaitsPrediction({ shownBy, isTold, predicted }: FollowUp): boolean {
  return shownBy !== undefined && !isTold && predicted === undefined;
}

/** The problem that the candidate has to answer for now. */
export function openProblemOf({ tested, problem, seen }: FollowUp): Problem | undefined {
  return tested === undefined ? problem : seen?.missed;
}

export function followUpOn(finding: Finding, canRun: boolean): FollowUp {
  const { id, followUp: question, boxes, shownBy } = finding;
  return { id, question, boxes: [...boxes], problem: problemOf(finding), shownBy: canRun ? shownBy : undefined };
}

/** For a sound design: one question about each of the scenario's failures that strikes it. */
export function failureQuestions({ text, questions }: Judgment, { failures }: Conditions): FollowUp[] {
  if (text === undefined) return [];
  const responsible = questions.map(({ answer }) => answer?.option);
  const plan = planOf(withPlainLabels(designIn(text)));
  const covered = failures.map(({ when }) => when);
  return [...new Set([...TELLING.filter((when) => covered.includes(when)), ...covered])].flatMap((when) => {
    const struck = failuresNamed(when, plan);
    // A box that has a responsibility matters more than the others.
    const [failure] = [
      ...responsible.flatMap((id) => struck.filter(({ blows }) => blows[0]!.part.box.id === id)),
      ...struck,
    ];
    if (!failure) return [];
    const boxes = failure.blows.map(({ part }) => part.box.id);
    return { id: failure.key, question: `${failure.cause}, at peak traffic. What do users see?`, boxes, shownBy: when };
  });
}

/** No more has to run than the follow-up is about. */
export function conditionsFor({ shownBy }: FollowUp, conditions: Conditions): Conditions {
  if (shownBy === undefined || shownBy === 'load') return { ...conditions, failures: [] };
  const failure = conditions.failures.find(({ when }) => when === shownBy) ?? { when: shownBy, meanwhile: [] };
  return { ...conditions, failures: [failure] };
}

export function seenIn({ text, overview, missed, failures }: Tryout, { shownBy, boxes }: FollowUp): Seen {
  if (shownBy === 'load') {
    const [first] = missed;
    const told = [overview.summary, ...missed.map(({ seen }) => seen)].join(' ');
    return { impact: impactOf(missed), text: told, ...(first && { run: { text, replay: first.replay } }) };
  }
  const rows = failures.map(({ row }) => row);
  const row = rows.find((each) => each.boxes[0] === boxes[0]) ?? (rows.length === 1 ? rows[0] : undefined);
  if (!row) return { impact: null, text: 'None of our runs shows this failure.' };
  return { impact: row.harm, text: `${row.cause} → ${consequenceOf(row)}`, run: { text, replay: row.replay } };
}

/** The other goals are about the service that users get. */
export function harmsData({ kind }: Miss): boolean {
  return ['nothing-lost', 'charged-once', 'stored-once', 'own-writes', 'always-published'].includes(kind);
}

/** Overload may also harm data, but that isn't what users see first. */
function impactOf(missed: readonly Miss[]): Impact {
  if (missed.some(({ kind }) => kind === 'errors')) return 'errors';
  return missed.length === 0 ? 'none' : missed.every(harmsData) ? 'wrong' : 'slow';
}

/**
 * Our timeouts and health checks decide whether a failure shows as errors, as delays or not at all. So a prediction is
 * wrong only if it misses the kind of trouble that the drawing has, or fears one that it doesn't have.
 */
export function foresightOf({ predicted, seen, problem }: FollowUp): Foresight {
  const impact = seen?.impact;
  if (!impact || !predicted) return 'inconclusive';
  if (predicted === impact) return 'right';
  const isWrong = problem
    ? impact !== 'none' && (predicted === 'none' || predicted === 'wrong' || impact === 'wrong')
    : isSevere(predicted) && !isSevere(impact);
  return isWrong ? 'wrong' : 'inconclusive';
}

export function isSevere(impact: Impact | null | undefined): boolean {
  return impact === 'lasting' || impact === 'wrong';
}
