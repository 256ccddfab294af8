/** The interviewer's subjects, one after another: the flow, and then the deep dives from the defining problem on. */
import * as v from 'valibot';
import { DiveOutcome, type DiveLine, type DiveMove } from '../../../shared/contract/dives.ts';
import type { FlowReport } from '../../../shared/contract/flow-report.ts';
import type { FlowTask } from '../../../shared/contract/flow.ts';
import type { ProbingMove, ProbingState } from '../../../shared/contract/probing.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import { variantOf, type Dive } from '../../pack/deep-dives/dive.ts';
import { nextDive, supportFor, type Claims } from '../deep-dives/claims.ts';
import { answerDive, startDive } from '../deep-dives/conversation.ts';
import { drawNumbers, roundsOf, solvedProbes } from '../deep-dives/history.ts';
import { outcomeOf } from '../deep-dives/outcome.ts';
import { answerAloud, readingPrompt, spokenStepOf, withReading } from '../deep-dives/spoken.ts';
import { DiveState, stepOf } from '../deep-dives/state.ts';
import type { Mistakes } from '../mistakes.ts';
import { afterHandingIn, afterPassing, FlowCheck, isSafe, revealedReport, startFlowCheck } from './flow-check.ts';

export const SavedProbing = v.object({
  /** With the flow, and with the boxes that were added in a dive. */
  design: v.string(),
  flow: v.optional(FlowCheck),
  /** The first flow that was unsafe, and whether it takes more than a race to break it. */
  unsafe: v.optional(v.object({ design: v.string(), needsFault: v.boolean() })),
  isAtFlow: v.boolean(),
  open: v.optional(DiveState),
  done: v.array(v.object({ state: DiveState, outcome: DiveOutcome })),
});
export type SavedProbing = v.InferOutput<typeof SavedProbing>;

export interface Agenda {
  readonly task: FlowTask | undefined;
  readonly dives: readonly Dive[];
  /** How many dives fit into the time. */
  readonly most: number;
  /** From earlier interviews. They come up right after the defining problem. */
  readonly mistakes: Mistakes;
  /** The id of the dive that a language model wants next. */
  readonly wanted: string | undefined;
  /** Whether a language model reads the answers. */
  readonly isSpoken: boolean;
  /** Whether the interviewer has changed the scenario, whose own numbers the flow and the dives use. */
  readonly followsChange: boolean;
  /** Decides the order of options, and the numbers of a dive that the learner has had before. */
  readonly seed: string;
  readonly claimsIn: (design: string) => Omit<Claims, 'flow'>;
}

/** A drawing that the candidate has changed, with the report on its flow if the question has one. */
export interface Revision {
  readonly design: string;
  readonly report: FlowReport | undefined;
}

const ORIGINAL_NUMBERS = "Let's go back to the original requirements and numbers.";

export function startProbing(agenda: Agenda, design: string): SavedProbing {
  const { task, mistakes, followsChange } = agenda;
  const remarks = followsChange ? [ORIGINAL_NUMBERS] : [];
  if (!task || design === '') return withNextDive(agenda, { design, isAtFlow: false, done: [] }, remarks);
  if (mistakes.flow !== undefined) remarks.push(`Your last flow had a flaw: ${mistakes.flow} Let's see this one.`);
  return { design, flow: { ...startFlowCheck(task.ask), lines: saying(remarks) }, isAtFlow: true, done: [] };
}

/** Undefined once nothing is left to ask. */
export function viewOfProbing(
  agenda: Agenda,
  { design, flow, isAtFlow, open, done }: SavedProbing,
): ProbingState | undefined {
  if (flow && isAtFlow) {
    const { ask, lines, isOver } = flow;
    const step = isOver ? null : { kind: 'flow' as const, question: ask, options: [], canHint: false };
    return { id: `flow ${lines.length}`, title: ask, lines, step, design, report: revealedReport(flow) };
  }
  const dive = diveOf(agenda, open);
  if (!dive || !open) return undefined;
  const step = (agenda.isSpoken ? spokenStepOf : stepOf)(dive, open) ?? null;
  return {
    id: `dive ${dive.id} ${open.lines.length}`,
    title: dive.title,
    lines: [...done.flatMap(({ state }) => state.lines), ...open.lines],
    step,
    design,
    report: null,
  };
}

/** @param revision comes with the move `check` @throws UserError if the move doesn't fit the step */
export function afterMove(agenda: Agenda, saved: SavedProbing, move: ProbingMove, revision?: Revision): SavedProbing {
  const isClosed = !viewOfProbing(agenda, saved)?.step;
  if (isClosed !== (move.kind === 'next')) throw new UserError("That doesn't answer the current question.");
  if (move.kind === 'next') return withNextDive(agenda, closed(agenda, saved));
  const { design = saved.design, report } = revision ?? {};
  const rows = report?.failure?.story.rows;
  const unsafe = saved.unsafe ?? (rows && { design, needsFault: rows.some(({ isFault }) => isFault) });
  const revised = { ...saved, design, unsafe };
  if (saved.flow && saved.isAtFlow) return { ...revised, flow: flowAfter(saved.flow, move, report) };
  const answered = afterDiveMove(agenda, { ...revised, flow: saved.flow && rechecked(saved.flow, report) }, move);
  // One dive leads to the next without a pause. After the last one, the candidate reads the reply first.
  const next = answered.open?.phase === 'done' ? withNextDive(agenda, closed(agenda, answered)) : undefined;
  return next?.open ? next : answered;
}

/** What a language model is asked about the last answer, and what its reply leads to. */
export function readingOf(agenda: Agenda, saved: SavedProbing) {
  const { open } = saved;
  const dive = diveOf(agenda, open);
  const prompt = dive && open && readingPrompt(dive, open, claimsOf(agenda, saved));
  if (!dive || !open || prompt === undefined) return undefined;
  return { prompt, after: (reply: string): SavedProbing => ({ ...saved, open: withReading(dive, open, reply) }) };
}

/** All that the candidate has typed in the dives, which leaves out the options that they picked. */
export function ownWordsIn({ done }: SavedProbing): string {
  const answers = done.flatMap(({ state }) => [state.ownWords, ...(state.spoken ?? []).map(({ words }) => words)]);
  return [...new Set(answers)].join('\n').trim();
}

function diveOf({ dives }: Agenda, state: DiveState | undefined): Dive | undefined {
  const dive = dives.find(({ id }) => id === state?.dive);
  return dive && (variantOf(dive, state?.numbers, state?.approach) ?? dive);
}

function flowAfter(flow: FlowCheck, move: DiveMove, report: FlowReport | undefined): FlowCheck {
  if (move.kind === 'pass') return afterPassing(flow);
  if (move.kind === 'check' && report) return afterHandingIn(flow, report);
  throw new UserError("That doesn't answer the current question.");
}

/** A dive about the flow gives its solution away, so a fix there counts as one with the most help. */
function rechecked(flow: FlowCheck, report: FlowReport | undefined): FlowCheck {
  return report ? { ...flow, report, help: isSafe(flow) ? flow.help : 'counterexample' } : flow;
}

function afterDiveMove(agenda: Agenda, saved: SavedProbing, move: DiveMove): SavedProbing {
  const { dives } = agenda;
  const dive = diveOf(agenda, saved.open);
  if (!dive || !saved.open) return saved;
  const context = { claims: claimsOf(agenda, saved), dives, earlier: saved.done.map(({ state }) => state) };
  return { ...saved, open: (agenda.isSpoken ? answerAloud : answerDive)(dive, saved.open, move, context) };
}

function closed(agenda: Agenda, { open, ...saved }: SavedProbing): SavedProbing {
  const dive = diveOf(agenda, open);
  const ended = dive && open ? [{ state: open, outcome: outcomeOf(dive, open) }] : [];
  return { ...saved, isAtFlow: false, done: [...saved.done, ...ended] };
}

/** @param remarks what the interviewer says before the open question */
function withNextDive(agenda: Agenda, saved: SavedProbing, remarks: readonly string[] = []): SavedProbing {
  const { most, mistakes, wanted, seed } = agenda;
  const { history = [] } = mistakes;
  const doneIds = saved.done.map(({ state }) => state.dive);
  if (doneIds.length >= most) return saved;
  const claims = claimsOf(agenda, saved);
  const dives = agenda.dives.filter(({ id, isRetired }) => !isRetired && !doneIds.includes(id));
  const fewestRounds = Math.min(...dives.map((dive) => roundsOf(dive, history).length));
  const again = dives.filter(({ id }) => mistakes.dives.includes(id));
  const byPriority = [
    dives.filter(({ isDefining }) => isDefining),
    again,
    dives.filter(({ id }) => id === wanted),
    dives.filter((dive) => supportFor(dive, claims) === 'refuted'),
    dives.filter((dive) => roundsOf(dive, history).length === fewestRounds),
  ];
  const [next] = byPriority.flatMap((some) => nextDive(some, claims, doneIds) ?? []);
  if (!next) return saved;
  const reminder = again.includes(next)
    ? ["The next subject gave you trouble last time, so let's come back to it."]
    : [];
  const numbers = drawNumbers(next, history, seed);
  const started = startDive(variantOf(next, numbers) ?? next, claims, seed);
  const open = { ...started, numbers, solved: solvedProbes(next, history) };
  return { ...saved, open: { ...open, lines: [...saying([...remarks, ...reminder]), ...open.lines] } };
}

function saying(remarks: readonly string[]): DiveLine[] {
  return remarks.length === 0 ? [] : [{ by: 'interviewer', text: remarks.join(' ') }];
}

function claimsOf({ claimsIn }: Agenda, { design, flow }: SavedProbing): Claims {
  const support = flow && (isSafe(flow) ? 'verified' : flow.report?.failure ? 'refuted' : 'missing');
  return { ...claimsIn(design), flow: support };
}
