/** The events of replication as evidence. */
import { arrival, change, departure, type Clue, type Role } from '../../../../../shared-tests/raft/evidence.ts';
import { isEqual, say } from './logs.ts';
import type { Sending, Trace, Turn } from './trace.ts';

export { change, failWith, input, type Clue, type Clues } from '../../../../../shared-tests/raft/evidence.ts';

/** A server's history up to a step, or up to now if the step is left out. */
interface Past {
  readonly node: number;
  readonly step?: number;
}

/** Cites the message that a turn has handled. */
export function gets(turn: Turn | undefined, remark: string, role?: Role): Clue | undefined {
  return turn?.got && arrival(turn, turn.got.message, remark, role);
}

export function sends(sending: Sending | undefined, remark: string, role?: Role): Clue | undefined {
  return sending && departure(sending.turn, sending.message, remark, role);
}

export function commits(turn: Turn, remark: string, role?: Role): Clue {
  return change(turn, `sets commitIndex to ${turn.after!.commitIndex}`, remark, role);
}

/** Cites the turn in which a server last put an entry at an index. */
export function appends(trace: Trace, past: Past, index: number, remark: string, role?: Role): Clue | undefined {
  const turn = findLastTurn(trace, past, ({ before, after }) => {
    const entry = after?.log[index - 1];
    return before !== undefined && entry !== undefined && !isEqual(entry, before.log[index - 1]);
  });
  return turn && change(turn, `puts ${say(turn.after!.log[index - 1]!)} at index ${index}`, remark, role);
}

/** Cites the turn in which a server last changed its role or its term. */
export function becomes(trace: Trace, past: Past, remark: string, role?: Role): Clue | undefined {
  const turn = findLastTurn(trace, past, ({ cause, before, after }) =>
    before && after ? before.role !== after.role || before.term !== after.term : cause === 'restart',
  );
  if (!turn?.after) return undefined;
  const verb = turn.before ? 'becomes' : 'restarts as';
  return change(turn, `${verb} ${turn.after.role} in term ${turn.after.term}`, remark, role);
}

/** Cites what a turn leaves at an index of the log. */
export function holds(turn: Turn, index: number, remark: string, role?: Role): Clue {
  const entry = turn.after!.log[index - 1];
  const verb = turn.cause === 'restart' ? 'restarts with' : 'now has';
  return change(turn, `${verb} ${entry ? say(entry) : 'nothing'} at index ${index}`, remark, role);
}

export function justBefore({ node, step }: Turn): Past {
  return { node, step: step - 1 };
}

function findLastTurn(
  trace: Trace,
  { node, step = Infinity }: Past,
  isMeant: (turn: Turn) => boolean,
): Turn | undefined {
  return trace.of(node).findLast((turn) => turn.step <= step && isMeant(turn));
}
