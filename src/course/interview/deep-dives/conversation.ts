/** The course of a deep dive: an open question, the candidate's approach, and then the follow-ups on that approach. */
import type { DiveMove, DiveStep } from '../../../shared/contract/dives.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import type { Approach, Dive } from '../../pack/deep-dives/dive.ts';
import type { Claims } from './claims.ts';
import { againstDrawing, againstEarlier, againstEstimates } from './contradictions.ts';
import { answerProbe, askNext } from './probes.ts';
import { approachOf, hinted, pointedOut, probeOf, said, stepOf, WHICH_APPROACH, type DiveState } from './state.ts';

export interface DiveContext {
  /** As they are now, after any change to the drawing. */
  readonly claims: Claims;
  /** All of the scenario's dives. */
  readonly dives: readonly Dive[];
  /** Those that are over. */
  readonly earlier: readonly DiveState[];
}

/** The follow-ups depend on the approach, and a run or a search doesn't name it. */
const WHICH_SOLUTION = 'Which of these is closest to your solution?';

const ANSWERED_BY: Readonly<Record<DiveStep['kind'], DiveMove['kind']>> = {
  open: 'say',
  approach: 'pick',
  choice: 'pick',
  number: 'number',
  draw: 'check',
};

/**
 * The state of a dive at its opening question.
 * @param seed any text that differs between interviews
 */
export function startDive(dive: Dive, seed: string): DiveState {
  return {
    dive: dive.id,
    seed,
    phase: 'open',
    lines: [{ by: 'interviewer', text: dive.opening }],
    ownWords: '',
    isAssigned: false,
    rejected: [],
    attempts: [],
    isHinted: false,
    hints: [],
    answers: [],
    contradictions: [],
  };
}

/** A dive that has just begun, without its open question, which the challenge with this title has asked. */
export function followUpOn(title: string, state: DiveState): DiveState {
  const text = `Let's go deeper into “${title}”. ${WHICH_SOLUTION}`;
  return { ...state, phase: 'approach', lines: [{ by: 'interviewer', text }] };
}

/**
 * The state of a dive after the candidate's move.
 * @throws UserError if the move doesn't fit the step, or a number can't be read. Neither counts as an attempt.
 */
export function answerDive(dive: Dive, state: DiveState, move: DiveMove, context: DiveContext): DiveState {
  const step = stepOf(dive, state);
  if (!step || !fits(move, step)) throw new UserError("That doesn't answer the current question.");
  const probe = probeOf(dive, state);
  if (move.kind === 'hint') return hinted(state, probe?.hint ?? dive.hint);
  if (probe) return answerProbe(dive, probe, state, move, context.claims);
  if (move.kind === 'aloud') return said({ ...state, phase: 'approach' }, 'interviewer', WHICH_APPROACH);
  if (state.phase === 'open') return afterOwnWords(dive, state, move.kind === 'say' ? move.text.trim() : '');
  if (state.phase === 'drawing') return afterRedrawing(dive, state, move, context.claims);
  const picked = dive.approaches.find(({ id }) => move.kind === 'pick' && id === move.id);
  return picked ? afterPicking(dive, picked, state, context) : afterNoApproach(dive, state, move, context.claims);
}

function fits(move: DiveMove, step: DiveStep): boolean {
  if (move.kind === 'pass') return true;
  if (move.kind === 'aloud') return step.kind === 'open';
  if (move.kind === 'hint') return step.canHint;
  if (move.kind === 'pick') return step.options.some(({ id }) => id === move.id);
  return move.kind === ANSWERED_BY[step.kind];
}

/** Recognizing an approach is easier than proposing one, so a candidate who says nothing has had a hint. */
function afterOwnWords(dive: Dive, state: DiveState, ownWords: string): DiveState {
  const answered = said({ ...state, ownWords }, 'candidate', ownWords || "I don't know.");
  if (ownWords === '' && !state.isHinted) return hinted(answered, dive.hint);
  return said({ ...answered, phase: 'approach' }, 'interviewer', WHICH_APPROACH);
}

function afterPicking(dive: Dive, approach: Approach, state: DiveState, context: DiveContext): DiveState {
  const picked = said(state, 'candidate', approach.says);
  if (approach.unfit !== undefined) {
    const rejected = [...state.rejected, approach.id];
    return said({ ...picked, rejected }, 'interviewer', `${approach.unfit} What would you do instead?`);
  }
  const conflict = againstEarlier(dive, approach, context.dives, context.earlier);
  const wasWarned = state.contradictions.some((each) => each.with === 'earlier answer');
  if (conflict && !wasWarned) return said(pointedOut(picked, conflict), 'interviewer', 'Do you want to stay with it?');
  const chosen = { ...(conflict ? picked : resolved(picked)), approach: approach.id };
  const gap = againstDrawing(approach, context.claims);
  return gap ? { ...pointedOut(chosen, gap), phase: 'drawing' } : firstProbe(dive, chosen, context.claims);
}

/** Nothing can check an approach that the dive doesn't know, so the candidate shows their depth on a common one. */
function afterNoApproach(dive: Dive, state: DiveState, move: DiveMove, claims: Claims): DiveState {
  const { id, says } = dive.approaches.find(({ unfit }) => unfit === undefined)!;
  const words = move.kind === 'pass' ? "I don't know." : 'None of these.';
  // The interviewer has just commented on the candidate's own approach.
  const answered = state.opinion === undefined ? said(resolved(state), 'candidate', words) : resolved(state);
  const proposal = `Then let's examine a common approach. Suppose that a teammate says, “${says}”`;
  const told = move.kind === 'pass' ? hinted(answered, proposal) : said(answered, 'interviewer', proposal);
  return firstProbe(dive, { ...told, approach: id, isAssigned: true }, claims);
}

function afterRedrawing(dive: Dive, state: DiveState, move: DiveMove, claims: Claims): DiveState {
  const approach = approachOf(dive, state);
  if (move.kind === 'pass')
    return firstProbe(dive, said(state, 'candidate', "I'll leave the drawing as it is."), claims);
  if (approach && againstDrawing(approach, claims))
    throw new UserError("The drawing still doesn't have that box.", 'Add it with an arrow, or go on without it.');
  return firstProbe(dive, said(resolved(state), 'candidate', "I've changed the drawing."), claims);
}

function firstProbe(dive: Dive, state: DiveState, claims: Claims): DiveState {
  return askNext(dive, againstEstimates(dive, claims).reduce(pointedOut, state), claims);
}

/** Resolves the contradiction that was pointed out last. */
function resolved(state: DiveState): DiveState {
  const last = state.contradictions.at(-1);
  return last ? { ...state, contradictions: state.contradictions.with(-1, { ...last, isResolved: true }) } : state;
}
