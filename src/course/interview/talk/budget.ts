/**
 * Keeps a mock within its requests and input tokens. Small talk must not use up what the challenges and the review
 * need, so each request leaves room for those. The candidate can still ask for one that doesn't fit.
 */
import { BUDGET, type Usage } from '../../../shared/contract/talk.ts';
import type { Interview } from '../interview.ts';
import { roomIn } from '../stages/timetable.ts';
import type { Awaited } from './conversation.ts';

/** It may have to be asked for twice. */
const REVIEW: Usage = { requests: 2, tokens: 16_000 };
const TOKENS_PER_REQUEST = 2_500;
/** One to fill it in, and more for a counterexample and its fix, or for a deep dive's follow-ups. */
const REQUESTS_PER_CHALLENGE = 2.5;

/** Whether the budget has room for so many requests of this kind. */
export function canAfford(interview: Interview, kind: Awaited['kind'], count = 1): boolean {
  const { requests, tokens } = interview.state.conversation!.usage;
  // A search for an earlier answer may find none, and then the new one has to be read too.
  const needed =
    count + (kind === 'recall' ? 1 : 0) + (kind === 'reply' || kind === 'recall' ? requestsAhead(interview) : 0);
  return (
    requests + needed + REVIEW.requests <= BUDGET.requests &&
    tokens + needed * TOKENS_PER_REQUEST + REVIEW.tokens <= BUDGET.tokens
  );
}

/** What the later challenges will take, and a reply in each stage before them. */
function requestsAhead({ state: { steps, stages }, challenges }: Interview): number {
  const position = steps.findIndex(({ kind }) => kind === 'challenges');
  if (position === -1) return 0;
  const later = roomIn(stages?.format).challenges - challenges.length - (position === 0 ? 1 : 0);
  const laterStages = steps.slice(1, position).filter(({ kind }) => kind === 'stage').length;
  return laterStages + Math.floor(Math.max(0, later) * REQUESTS_PER_CHALLENGE);
}
