/** Rules that a single server can break by itself. Every run checks them. */
import type { Grading } from 'dsim/grading';
import type { History, Turn } from './history.ts';
import { say, termOf } from './messages.ts';

/** In milliseconds: several election timeouts. */
export const LONG_SILENCE = 1_000;

export function checkTurn(t: Grading, { node, cause, before, after, got, sent }: Turn, history: History): void {
  if (!before || !after) return;
  if (after.term < before.term)
    t.expect.fail(`Server ${node} goes back from term ${before.term} to term ${after.term} without a crash.`, {
      hint: got
        ? 'Compare the term of a message with your own before you adopt it, and ignore a message of an earlier term.'
        : 'Does it assign a term that it read before a wait? A later term may have arrived in the meantime.',
      at: 'RaftServer.onMessage',
    });
  if (after.role !== 'follower' || after.term > before.term) return;
  const heartbeat = cause === 'timer' && before.role === 'follower' && sent.length > 1 ? sent[0] : undefined;
  if (heartbeat && history.isHeartbeat(heartbeat) && termOf(heartbeat) === after.term)
    t.expect.ok(
      history.elections.some((each) => each.node === node && each.term === after.term),
      `Server ${node} is a follower in term ${after.term}, but sends everyone ${say(heartbeat)}, as a leader does.`,
      {
        hint: 'Stop the heartbeat timer when a leader steps down, or check the role when it fires.',
        at: 'RaftServer.onTimer',
      },
    );
  if (got && before.role !== 'follower' && got.sent.term < before.term && termOf(got.sent) < before.term)
    t.expect.fail(
      `Server ${node} is a ${before.role} in term ${before.term}, and steps down for a message of the earlier term ${termOf(got.sent)}.`,
      {
        hint: 'Check the term first. A heartbeat or request of an earlier term changes nothing.',
        at: 'RaftServer.onMessage',
      },
    );
}

/** A server that has neither got nor sent anything for this long has no election timer. */
export function checkSilence(t: Grading, node: number, now: number, history: History): void {
  const last = history.turnsOf(node).findLast(({ cause, sent }) => cause !== 'timer' || sent.length > 0);
  if (last?.after && last.after.role !== 'leader' && now - last.now > LONG_SILENCE) failToRun(t, node, history);
}

/** Names the latest change after which the server needed a timer. */
export function failToRun(t: Grading, node: number, history: History): never {
  const { cause, before, after, now } = history
    .turnsOf(node)
    .findLast((turn) => turn.before?.role !== turn.after?.role)!;
  const fail = (change: string, hint: string, method: string): never => {
    t.note(`Server ${node} ${change}.`, { node, at: now });
    return t.expect.fail(
      `Server ${node} ${change}. Later it hears from no leader for a second, but starts no new election.`,
      { hint, at: `RaftServer.${method}` },
    );
  };
  if (after?.role === 'candidate')
    fail(
      'becomes a candidate',
      'An election can end without a winner. Does a candidate set its election timer again, and run again when it fires?',
      'onTimer',
    );
  if (before)
    fail(
      `steps down as the ${before.role}`,
      'Does stepping down set the election timer, whichever message brought the later term?',
      'onMessage',
    );
  if (cause === 'restart')
    fail('restarts', 'Timers are lost in a crash. Does onRestart() set the election timer?', 'onRestart');
  return fail(
    'starts as a follower',
    'Does onStart() set an election timer of 150 to 300 ms, and does onTimer() then start the next term and ask for votes?',
    'onStart',
  );
}
