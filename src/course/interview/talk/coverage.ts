/** What a conversation still has to cover. The model marks each part once the candidate has given it, in any stage. */
import type { Stage } from '../../../shared/contract/stages.ts';
import { challengesAfter } from '../challenges/agenda.ts';
import { buildInterviewAgenda } from '../challenges/scenario.ts';
import type { Interview } from '../interview.ts';
import { idOfDive } from './conversation.ts';

export interface Part {
  /** The id of a stage, or that of a deep dive after `dive/`. */
  readonly id: string;
  readonly text: string;
}

/** Whether the estimates were given among the requirements, so that their own stage has nothing to ask. */
export function isGivenEarly(interview: Interview, stage: Stage): boolean {
  const { isSpoken, state } = interview;
  return stage === 'estimates' && isSpoken && interview.hasCovered(stage) && state.conversation!.subject.id !== stage;
}

/**
 * Whether the interviewer has moved on from a stage. Nothing is handed in before the design, and words count in any
 * stage, so a mock needs no click for that.
 */
export function isLeftBehind({ isSpoken, state, stages }: Interview, stage: Stage): boolean {
  const { isDone, subject } = state.conversation ?? {};
  const isEarly = stage === 'requirements' || stage === 'estimates';
  return isSpoken && isEarly && stages?.format.mode === 'mock' && isDone === true && subject?.id === stage;
}

/** The parts that the candidate owes before they hand in the design. */
export function listOpenParts(interview: Interview): Part[] {
  const { stages } = interview;
  if (!stages) return [];
  const asks = stages.question.estimates.map(({ ask }) => ask).join('; ') || 'the load and the storage';
  const parts = [
    { id: 'estimates', text: `Most of these estimates: ${asks}` },
    { id: 'api', text: 'The API, with its main endpoints' },
    { id: 'data-model', text: 'The data model, with its tables and keys' },
  ] as const;
  const isDue = (stage: Stage): boolean => stages.isNote(stage) || stages.pace.some((slot) => slot.stage === stage);
  return parts.filter(({ id }) => isDue(id) && !stages.workOf(id) && !interview.hasCovered(id));
}

/** The open questions of the deep dives that will follow the design. */
export function listLaterDives(interview: Interview): Part[] {
  if (!interview.awaits('challenges')) return [];
  const agenda = buildInterviewAgenda(interview);
  const later = challengesAfter(agenda, interview.challenges).flatMap((each) =>
    each.kind === 'dive' ? each.dive : [],
  );
  return agenda.dives.flatMap(({ id, opening }) => (later.includes(id) ? { id: idOfDive(id), text: opening } : []));
}
