/** Through 0.9.0, a question of the candidate's own had incidents that were made from its drawing. */
import { recordOfTrial } from '../challenges/attempts.ts';
import type { InterviewContext, StoredInterview } from '../state.ts';

const INCIDENTS: Readonly<Record<string, { title: string; subject: string }>> = {
  failover: { title: 'The database loses a node', subject: 'Failover' },
  'slow-dependency': { title: 'The outside service is slow', subject: 'Slow dependencies' },
  'consumer-down': { title: 'The consumer is down', subject: 'Durable messaging' },
};

/** An incident that was under way keeps the results that it has, and the interview goes on at its deep dives. */
export function withoutOpenIncident(state: StoredInterview, { set }: InterviewContext): StoredInterview {
  const { open, challenges } = state;
  const incident = set.posed && open?.kind === 'trial' && INCIDENTS[open.id];
  if (!incident) return state;
  const record = recordOfTrial({ id: open.id, kind: 'incident', ...incident }, open);
  // Holding earned nothing, because we knew neither the capacities nor the goals.
  const held = open.attempts.at(-1)?.result.outcome === 'held' && {
    standing: 'not checked' as const,
    fact: `It held, but was only a demonstration. ${record.fact}`,
  };
  const ended = open.attempts.length > 0 ? [{ ...record, ...held }] : [];
  return { ...state, approach: open.approach, challenges: [...challenges, ...ended], open: undefined };
}
