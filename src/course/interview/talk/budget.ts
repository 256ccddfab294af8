/**
 * Keeps a mock within its requests and input tokens. Small talk must not use up what the challenges and the review
 * need, so each request leaves room for those. The candidate can still ask for one that doesn't fit.
 */
import { DEFAULT_REQUESTS, type Usage } from '../../../shared/contract/talk.ts';
import { challengesAfter } from '../challenges/agenda.ts';
import { buildInterviewAgenda } from '../challenges/scenario.ts';
import type { Interview } from '../interview.ts';
import type { Awaited } from './conversation.ts';

/** The budget for the review, which may have to be requested twice. */
const REVIEW: Usage = { requests: 2, tokens: 16_000 };
const TOKENS_PER_REQUEST = { expected: 2_500, allowed: 3_500 };
/** A run is filled in, and may need a fix. A deep dive has an approach and its follow-ups, of which one is a sum. */
const REQUESTS = { run: 2, dive: 3.5 };

export function budgetOf({ context: { requests = DEFAULT_REQUESTS } }: Interview): Usage {
  return { requests, tokens: requests * TOKENS_PER_REQUEST.allowed };
}

/** Whether the budget has room for so many requests of this kind. */
export function canAfford(interview: Interview, kind: Awaited['kind'], count = 1): boolean {
  const { requests, tokens } = interview.state.conversation!.usage;
  const budget = budgetOf(interview);
  const needed = count + (kind === 'reply' ? requestsAhead(interview) : 0);
  return (
    requests + needed + REVIEW.requests <= budget.requests &&
    tokens + needed * TOKENS_PER_REQUEST.expected + REVIEW.tokens <= budget.tokens
  );
}

/** Why the awaited request wasn't sent, if the budget is the reason. Only the first one gets the whole explanation. */
export function explainShortage(interview: Interview): string | undefined {
  const { awaited, heldBack = 0 } = interview.state.conversation ?? {};
  if (!awaited || canAfford(interview, awaited.kind)) return undefined;
  if (heldBack > 1) return 'The budget has no room for an answer.';
  const rest =
    awaited.kind === 'reply' && requestsAhead(interview) > 0 ? 'the challenges and the review' : 'the review';
  return `What is left of this mock's budget is needed for ${rest}, so the interviewer doesn't answer this. To get more, raise the setting Requests Per Mock.`;
}

/** What the later challenges will take, and a reply in each stage before them. */
function requestsAhead(interview: Interview): number {
  const { steps, challenges, open } = interview.state;
  const index = steps.findIndex(({ kind }) => kind === 'challenges');
  if (index === -1) return 0;
  const agenda = buildInterviewAgenda(interview);
  const later = challengesAfter(agenda, challenges).slice(open?.kind === 'trial' ? 1 : 0);
  const forChallenges = later.reduce((sum, { kind }) => sum + REQUESTS[kind === 'dive' ? 'dive' : 'run'], 0);
  // Without challenges of its own, a scenario only gets them from the drawing.
  const unknown = index > 0 && !interview.scenario.question.challenges ? agenda.room.challenges - later.length : 0;
  const laterStages = steps
    .slice(1, index)
    .filter((step) => step.kind === 'stage' && !interview.stages?.isNote(step.stage)).length;
  return laterStages + Math.floor(forChallenges + unknown * REQUESTS.run) + (agenda.operations ? 1 : 0);
}
