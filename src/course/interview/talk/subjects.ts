/**
 * What an interview is about right now. The screen states the task of a stage or a challenge, so that the language
 * model stays the only interviewer.
 */
import { isOneStageMock, STAGE_TITLES } from '../../../shared/contract/stages.ts';
import { isUnread } from '../challenges/round.ts';
import { buildInterviewAgenda } from '../challenges/scenario.ts';
import { viewOfChallenge } from '../challenges/view.ts';
import { WALK } from '../challenges/walk.ts';
import type { Interview } from '../interview.ts';
import type { Awaited } from './conversation.ts';
import { buildOpenSetup } from './forms.ts';

interface Opening {
  readonly from: 'interviewer' | 'heading';
  readonly text: string;
}

export function idOfSubject({ phase, shown, state }: Interview): string {
  if (phase.kind === 'stage') return phase.stage;
  if (phase.kind === 'questions') return shown.id;
  if (phase.kind === 'feedback' && phase.stage === 'estimates') return 'feedback on the estimates';
  if (phase.kind !== 'challenges') return phase.kind;
  if (state.open?.kind === 'question') return `question on ${state.open.title}`;
  return state.open?.kind === 'walk' ? WALK.id : `challenge ${state.challenges.length}`;
}

/** The line that begins a subject. Only the scenario and a change to it are spoken, because they are news. */
export function openingOf(interview: Interview): Opening | undefined {
  const { phase, stages, shown, state } = interview;
  if (phase.kind === 'questions') return { from: 'interviewer', text: shown.question.prompt.trim() };
  if (phase.kind === 'challenges')
    return { from: 'heading', text: viewOfChallenge(buildInterviewAgenda(interview), state)?.title ?? '' };
  if (phase.kind !== 'stage') return undefined;
  const { question, format } = stages!;
  if (phase.stage === 'requirements')
    return { from: 'interviewer', text: question.interview?.opening ?? question.prompt.trim() };
  return isOneStageMock(format)
    ? { from: 'interviewer', text: question.prompt.trim() }
    : { from: 'heading', text: STAGE_TITLES[phase.stage] };
}

/** What the model does first on a subject. */
export function firstTaskOf(interview: Interview): Awaited | undefined {
  const { phase, state } = interview;
  if (phase.kind === 'feedback' && phase.stage === 'estimates') return { kind: 'estimates' };
  if (phase.kind !== 'challenges') return undefined;
  if (isUnread(state)) return { kind: 'mark' };
  return buildOpenSetup(interview) && { kind: 'translation' };
}
