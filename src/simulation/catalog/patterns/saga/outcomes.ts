import type { SagaOutcome } from './model/messages.ts';

/** Outcomes as learners read them. Traces and scenarios have to keep the British spelling. */
export const OUTCOMES: Readonly<Record<SagaOutcome, string>> = { completed: 'completed', cancelled: 'canceled' };
