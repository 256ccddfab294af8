import type { Outcome } from '../../../engine/protocols/saga/messages.ts';

/** Outcomes as learners read them. Traces and scenarios have to keep the British spelling. */
export const OUTCOMES: Readonly<Record<Outcome, string>> = { completed: 'completed', cancelled: 'canceled' };
