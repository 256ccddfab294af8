/** The events of an election as evidence. */
import { arrival, change, departure, input, type Clue, type Role } from '../../../../../shared-tests/raft/evidence.ts';
import type { Delivery, Election, Sending, Turn } from './history.ts';

export { change, failWith, type Clue, type Clues } from '../../../../../shared-tests/raft/evidence.ts';

export function gets(delivery: Delivery, remark: string, role?: Role): Clue {
  return arrival(delivery, delivery.sent.message, remark, role);
}

export function sends(sending: Sending, remark: string, role?: Role): Clue {
  return departure(sending, sending.message, remark, role);
}

export function wins(election: Election, remark: string, role?: Role): Clue {
  return change(election, `becomes leader of term ${election.term}`, remark, role);
}

/** Cites the role and the term in which a turn leaves its server. */
export function becomes(turn: Turn, remark: string, role?: Role): Clue {
  const { before, after } = turn;
  const verb = before ? 'becomes' : `${turn.cause === 'restart' ? 'restarts' : 'starts'} as`;
  return change(turn, `${verb} ${after!.role} in term ${after!.term}`, remark, role);
}

/** Points at the line that set the timer. A server that shows its new term only after a sync has no such turn. */
export function timesOut(turn: Turn, remark: string, role?: Role): Clue | undefined {
  return turn.cause === 'timer' ? input(turn, 'times out', remark, role) : undefined;
}
