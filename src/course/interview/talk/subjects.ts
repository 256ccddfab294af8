/** What an interview is about right now, and the prepared words with which the interviewer turns to that. */
import { isOneStageMock, type Stage } from '../../../shared/contract/stages.ts';
import { WALK } from '../challenges/walk.ts';
import type { Interview } from '../interview.ts';
import type { Stages } from '../stages/stages.ts';
import type { Awaited } from './conversation.ts';
import { buildOpenSetup } from './forms.ts';

export interface Subject {
  readonly id: string;
  /** The interviewer's prepared opening, which takes no request. Empty if the screen has its own. */
  readonly opening: string;
  /** What the model does first. */
  readonly awaited?: Awaited;
}

const OPENINGS: Readonly<Record<Exclude<Stage, 'requirements' | 'estimates' | 'deep-dives'>, string>> = {
  api: 'Tell me about the API.',
  'data-model': 'Now the data model: your tables and their keys.',
  design: 'Draw your design, and explain it as you go.',
  'wrap-up': 'Please sum up: the main trade-offs, security, cost, and what you would do next.',
};

export function subjectOf(interview: Interview): Subject {
  const { phase, stages, shown, state } = interview;
  if (phase.kind === 'stage') return { id: phase.stage, opening: openingOf(phase.stage, stages!) };
  if (phase.kind === 'questions') return { id: shown.id, opening: shown.question.prompt.trim() };
  if (phase.kind === 'feedback' && phase.stage === 'estimates')
    return { id: 'feedback on the estimates', opening: '', awaited: { kind: 'estimates' } };
  if (phase.kind !== 'challenges') return { id: phase.kind, opening: '' };
  if (state.open?.kind === 'question') return { id: `question on ${state.open.title}`, opening: '' };
  const id = state.open?.kind === 'walk' ? WALK.id : `challenge ${state.challenges.length}`;
  const { setup } = buildOpenSetup(interview) ?? {};
  return setup ? { id, opening: setup.situation, awaited: { kind: 'translation' } } : { id, opening: '' };
}

function openingOf(stage: Stage, { question, format }: Stages): string {
  const scenario = question.prompt.trim();
  if (stage === 'requirements') return question.interview?.opening ?? scenario;
  if (stage === 'deep-dives') return '';
  if (stage !== 'estimates') return isOneStageMock(format) ? `${scenario}\n\n${OPENINGS[stage]}` : OPENINGS[stage];
  // The candidate has to see the conditions before they count.
  const asks = question.estimates.map(({ ask, unit }) => `- ${ask}${/^\/?s?$/u.test(unit) ? '' : ` (${unit})`}`);
  return [scenario, asks.length > 0 ? 'Estimate these for me:' : 'Estimate the load and the storage.', asks.join('\n')]
    .join('\n\n')
    .trim();
}
