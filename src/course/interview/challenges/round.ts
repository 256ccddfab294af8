/** The challenges of an interview, one after another on the same drawing. */
import * as v from 'valibot';
import type { ChallengeMove } from '../../../shared/contract/challenge-step.ts';
import { DiveMove } from '../../../shared/contract/dives.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import { variantOf, type Dive } from '../../pack/deep-dives/dive.ts';
import { answerDive, startDive } from '../deep-dives/conversation.ts';
import { drawNumbers, roundsOf, solvedProbes } from '../deep-dives/history.ts';
import { outcomeOf } from '../deep-dives/outcome.ts';
import { answerAloud, withReading } from '../deep-dives/spoken.ts';
import { DiveState, stepOf } from '../deep-dives/state.ts';
import { challengeFor, challengesAfter, divesBesides, type Agenda, type Planned } from './agenda.ts';
import { dropOutdatedPaths, hasHeld, moveInTrial, recordOfTrial, startTrial, TrialState } from './attempts.ts';
import { ChallengeRecord, recordOfDive } from './record.ts';
import type { Trial } from './trials.ts';

export const Round = v.object({
  /** The drawing with all fixes; empty until the challenges begin. */
  design: v.optional(v.string(), ''),
  /** Those that have ended, in order. */
  challenges: v.optional(v.array(ChallengeRecord), []),
  /** What was said in the deep dives among them. */
  dives: v.optional(v.array(DiveState), []),
  open: v.optional(v.variant('kind', [TrialState, v.object({ kind: v.literal('dive'), state: DiveState })])),
});
export type Round = v.InferOutput<typeof Round>;

export interface OpenTrial {
  readonly trial: Trial;
  readonly state: TrialState;
}

interface OpenDive {
  readonly dive: Dive;
  readonly state: DiveState;
}

export function openTrial({ challenges }: Agenda, { open }: Round): OpenTrial | undefined {
  if (open?.kind !== 'trial') return undefined;
  const trial = challenges.filter((each) => each.kind !== 'dive').find(({ id }) => id === open.id);
  return trial && { trial, state: open };
}

export function openDive({ dives }: Agenda, { open }: Round): OpenDive | undefined {
  if (open?.kind !== 'dive') return undefined;
  const { state } = open;
  const dive = dives.find(({ id }) => id === state.dive);
  return dive && { dive: variantOf(dive, state.numbers, state.approach) ?? dive, state };
}

/** The id of the current step, which tells a move from a second click that was meant for the step before. */
export function idOfStep({ open }: Round): string {
  return open?.kind === 'dive' ? `dive ${open.state.dive} ${open.state.lines.length}` : (open?.id ?? '');
}

/** Opens the next challenge, unless one is open that the pack still has. Once none is left, `open` is undefined. */
export function advance(agenda: Agenda, round: Round): Round {
  if (openTrial(agenda, round) ?? openDive(agenda, round)) return round;
  return begin(agenda, round, challengesAfter(agenda, round.challenges)[0]);
}

/**
 * The round after the candidate's move. Call `advance` next.
 * @param design as it is on the board
 * @throws UserError if the move doesn't fit the step
 */
export function makeMove(agenda: Agenda, before: Round, move: ChallengeMove, design: string): Round {
  const round = { ...before, design };
  const open = openTrial(agenda, round);
  if (!open) return move.kind === 'draw' ? round : moveInDive(agenda, round, move);
  const { trial } = open;
  const state = dropOutdatedPaths(trial, open.state, before.design, design);
  if (move.kind === 'draw') return { ...round, open: state };
  if (move.kind === 'next') return close(round, recordOfTrial(trial, state));
  if (move.kind === 'discuss' && !hasHeld(state)) return discuss(agenda, round, open);
  return { ...round, open: moveInTrial(trial, state, move, design) };
}

/** @param earlier all that the candidate said before the deep dives */
export function addReading(agenda: Agenda, round: Round, reply: string, earlier: string): Round {
  const open = openDive(agenda, round);
  return open ? { ...round, open: { kind: 'dive', state: withReading(open.dive, open.state, reply, earlier) } } : round;
}

/** All that the candidate has typed in the dives, which leaves out the options that they picked. */
export function ownWordsIn({ dives }: Round): string {
  const answers = dives.flatMap(({ ownWords, spoken = [] }) => [ownWords, ...spoken.map(({ words }) => words)]);
  return [...new Set(answers)].join('\n').trim();
}

function moveInDive(agenda: Agenda, round: Round, move: ChallengeMove): Round {
  const open = openDive(agenda, round);
  if (!open) return round;
  const { dive, state } = open;
  if (move.kind === 'next' && !stepOf(dive, state)) {
    const hasOtherNumbers = Object.keys(state.numbers ?? {}).length > 0;
    const variant = hasOtherNumbers ? roundsOf(dive, agenda.mistakes.history ?? []).length : 0;
    const record = recordOfDive(challengeFor(agenda, dive), outcomeOf(dive, state), variant);
    return close({ ...round, dives: [...round.dives, state] }, record);
  }
  if (!v.is(DiveMove, move)) throw new UserError("That doesn't answer the current question.");
  const answer = agenda.isSpoken ? answerAloud : answerDive;
  const context = { claims: agenda.claimsIn(round.design), dives: agenda.dives, earlier: round.dives };
  return { ...round, open: { kind: 'dive', state: answer(dive, state, move, context) } };
}

function discuss(agenda: Agenda, round: Round, { trial, state }: OpenTrial): Round {
  const fact = "You proposed an approach that we can't run.";
  const closed = close(round, { ...recordOfTrial(trial, state), standing: 'not checked', fact });
  const dives = divesBesides(agenda, round.challenges);
  // A load or an incident names the dive on its subject, and any other would be beside the point.
  const isRun = trial.kind === 'load' || trial.kind === 'incident';
  return begin(agenda, closed, isRun ? dives.find(({ dive }) => dive === trial.dive) : dives[0]);
}

function close(round: Round, record: ChallengeRecord): Round {
  return { ...round, challenges: [...round.challenges, record], open: undefined };
}

/** A challenge that the learner has faced before gets other numbers. */
function begin(agenda: Agenda, round: Round, next: Planned | undefined): Round {
  if (!next) return { ...round, open: undefined };
  if (next.kind === 'dive') return { ...round, open: { kind: 'dive', state: beginDive(agenda, next.dive) } };
  const last = agenda.faced.findLast(({ id }) => id === next.id);
  return { ...round, open: startTrial(next.id, last ? (last.variant + 1) % next.variants : 0) };
}

function beginDive({ dives, mistakes: { history = [] }, seed }: Agenda, id: string): DiveState {
  const dive = dives.find((each) => each.id === id)!;
  const numbers = drawNumbers(dive, history, seed);
  return { ...startDive(variantOf(dive, numbers) ?? dive, seed), numbers, solved: solvedProbes(dive, history) };
}
