/** The rounds of an interview: one for the scenario's drawing, and one for each change of its conditions. */
import * as v from 'valibot';
import type { Conditions } from '../../../shared/contract/conditions.ts';
import { counts } from '../../../shared/contract/judgment.ts';
import { ReviewArea } from '../../../shared/contract/scorecard.ts';
import { listed } from '../../../shared/util/text.ts';
import { rateOf } from '../brief.ts';
import type { DesignRecord } from './design-record.ts';
import { Problem, problemOf } from './follow-ups.ts';
import { isUnlabeled, judgeDrawing } from '../judged.ts';
import { LOAD_TEST } from './load-test.ts';
import { NO_ROUND, Round, SavedRound } from './round.ts';

/** A drawing, and what it is judged against. */
export interface Entry {
  /** Of the question or the turn. */
  readonly id: string;
  /** What the interviewer has changed; empty for the question itself. */
  readonly change: string;
  /** Empty if nothing is drawn. */
  readonly design: string;
  /** Undefined if the question has none. */
  readonly conditions: Conditions | undefined;
  /** The design with its paths and our sizes written into it, once it has been judged. */
  readonly sized?: string | undefined;
  /** Whether runs are shown without a prediction, because a flow or deep dives follow. */
  readonly isTold?: boolean;
}

/** It is stored, so a review stays as it was when the judge changes. */
const Result = v.object({
  /** Those that count, and that no earlier round had. */
  problems: v.array(Problem),
  /** The ids of earlier rounds' problems that this drawing no longer has. */
  fixed: v.array(v.string()),
  strengths: v.array(v.object({ area: ReviewArea, text: v.string() })),
  remarks: v.array(v.string()),
  sized: v.optional(v.string()),
  isUnlabeled: v.optional(v.boolean()),
});
type Result = v.InferOutput<typeof Result>;

/** By the id of the entry. */
export const SavedWalkthroughs = v.record(
  v.string(),
  v.object({ ...SavedRound.entries, handedIn: v.string(), result: v.optional(Result) }),
);
export type SavedWalkthroughs = v.InferOutput<typeof SavedWalkthroughs>;

const PREDICTIONS = 2;

/** A round that waits for the candidate. */
export interface OpenRound {
  readonly entry: Entry;
  readonly round: Round;
}

/** Goes on to the first round that has something to ask. @param handedIn in the order of the interview */
export function advance(
  before: SavedWalkthroughs,
  handedIn: readonly Entry[],
): { rounds: SavedWalkthroughs; open?: OpenRound } {
  const rounds = { ...before };
  for (const [place, entry] of handedIn.entries()) {
    const kept = rounds[entry.id];
    if (entry.design === '' || (kept?.handedIn === entry.design && (kept.result ?? kept.isSkipped))) continue;
    const earlier = handedIn.slice(0, place);
    const round = roundFor(rounds, entry, earlier);
    if (round.step) return { rounds: withRound(rounds, entry, round), open: { entry, round } };
    rounds[entry.id] = { ...round.saved, handedIn: entry.design, result: resultOf(rounds, round, entry, earlier) };
  }
  return { rounds };
}

export function withRound(rounds: SavedWalkthroughs, entry: Entry, round: Round): SavedWalkthroughs {
  return { ...rounds, [entry.id]: { ...round.saved, handedIn: entry.design } };
}

/** The entries with the candidate's fixes, which carry over to those that aren't handed in yet. */
export function revised(rounds: SavedWalkthroughs, entries: readonly Entry[]): Entry[] {
  return entries.map((entry, place) => {
    const kept = rounds[entry.id];
    if (kept?.handedIn === entry.design) return { ...entry, design: kept.design, sized: kept.result?.sized };
    const before = latestOf(rounds, entries.slice(0, place));
    return before?.handedIn === entry.design ? { ...entry, design: before.design } : entry;
  });
}

export function recordOf(rounds: SavedWalkthroughs, entries: readonly Entry[]): DesignRecord {
  const begun = entries.flatMap(({ id, design }) => (design === '' ? [] : (rounds[id] ?? [])));
  const results = begun.flatMap(({ result }) => result ?? []);
  const problems = problemsOf(rounds, entries).map(({ problem, entry }) => ({
    ...problem,
    isUnderChange: entry.change !== '',
  }));
  return {
    gap: begun.length === 0 ? 'no drawing' : results.length < begun.length ? 'no walkthrough' : undefined,
    ...(results.at(-1)?.isUnlabeled && { isUnlabeled: true }),
    problems,
    followUps: begun.flatMap(({ followUps }) => followUps),
    strengths: results.flatMap(({ strengths }) => strengths),
    remarks: [...new Set(results.flatMap(({ remarks }) => remarks))],
  };
}

/** A new round begins where the one before it ended. */
function roundFor(rounds: SavedWalkthroughs, entry: Entry, earlier: readonly Entry[]): Round {
  const agenda = {
    conditions: entry.conditions,
    discussed: problemsOf(rounds, earlier).map(({ problem }) => problem.id),
    predictions: entry.change === '' && !entry.isTold ? PREDICTIONS : 0,
    isTold: entry.isTold ?? false,
    hasLoadTest: entry.change === '' && entry.conditions !== undefined,
  };
  const kept = rounds[entry.id];
  const start = kept ?? latestOf(rounds, earlier);
  if (!start) return new Round({ ...NO_ROUND, design: entry.design }, agenda);
  const { design, confirmed, walked, isSkipped, handedIn } = start;
  const round = new Round({ design, confirmed, walked, isSkipped, followUps: kept?.followUps ?? [] }, agenda);
  const isSame = entry.design === handedIn || entry.design === design;
  return isSame ? round : round.after({ kind: 'revise', design: entry.design });
}

/** Undefined if the candidate skipped the walkthrough. */
function resultOf(
  rounds: SavedWalkthroughs,
  { saved, judged: now }: Round,
  { change }: Entry,
  earlier: readonly Entry[],
): Result | undefined {
  if (saved.isSkipped || !now.judgment) return undefined;
  const { findings, operations, sizes, text } = now.judgment;
  const known = problemsOf(rounds, earlier);
  const fixed = known.filter(({ problem, entry }) => {
    // Only its own round runs a load test, so nothing else can show that the goal is met.
    if (problem.id === LOAD_TEST) return false;
    const { judgment } = judgeDrawing(saved.design, entry.conditions, saved.confirmed);
    const isSettled = judgment?.outcome !== 'open' && judgment?.questions.every(({ answer }) => answer);
    return isSettled && !judgment?.findings.some(({ id }) => id === problem.id);
  });
  const run = saved.followUps.find(({ id, tested }) => id === LOAD_TEST && tested === text)?.seen;
  const problems = [...findings.filter(counts).map(problemOf), ...(run?.missed ? [run.missed] : [])];
  const { load, failures } = now.conditions;
  const passed = {
    architecture: `You walked ${listed(operations.map(({ name }) => `“${name}”`))} through the design. We took your word for what each box does.`,
    scaling: run?.impact
      ? `It carried ${rateOf(load)} in a run that assumed the best wherever your drawing is silent. ${run.text}`
      : `The walkthrough had no load test at ${rateOf(load)}.`,
    failures:
      failures.length === 0
        ? ''
        : `We didn't grade what users see when ${listed(
            failures.map(({ when }) => when),
            'or',
          )}.`,
  };
  // What holds of a design that doesn't do the job is no merit.
  const isFine = (area: ReviewArea): boolean => !problems.some((each) => [area, 'architecture'].includes(each.area));
  return {
    problems: problems.filter(({ id }) => !known.some(({ problem }) => problem.id === id)),
    fixed: fixed.map(({ problem }) => problem.id),
    strengths: (change === '' ? (['architecture', 'scaling', 'failures'] as const) : [])
      .filter((area) => isFine(area) && passed[area] !== '')
      .map((area) => ({ area, text: passed[area] })),
    remarks: [...(change === '' ? sizes : []), ...findings.flatMap((each) => (counts(each) ? [] : each.statement))],
    sized: text,
    ...(isUnlabeled(saved.design, now.conditions, now.judgment) && { isUnlabeled: true }),
  };
}

/** Those that no later drawing has fixed, each with the entry that had it first. */
function problemsOf(rounds: SavedWalkthroughs, entries: readonly Entry[]): { problem: Problem; entry: Entry }[] {
  return entries.reduce<{ problem: Problem; entry: Entry }[]>((known, entry) => {
    const { problems = [], fixed = [] } = rounds[entry.id]?.result ?? {};
    const left = known.filter(({ problem }) => !fixed.includes(problem.id));
    return [...left, ...problems.map((problem) => ({ problem, entry }))];
  }, []);
}

function latestOf(rounds: SavedWalkthroughs, entries: readonly Entry[]): SavedWalkthroughs[string] | undefined {
  return entries.flatMap(({ id }) => rounds[id] ?? []).at(-1);
}
