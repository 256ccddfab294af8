/** Rules that a single server can break by itself. Every run checks them. */
import type { Grading } from 'dsim/grading';
import { becomes, change, failWith, gets, sends, timesOut } from './clues.ts';
import type { History, Turn } from './history.ts';
import { say, termOf } from './messages.ts';

/** A silence of this many milliseconds spans several election timeouts. */
export const LONG_SILENCE = 1_000;
/**
 * This wait is a little less than the shortest election timeout, because a server may show its new term only after a
 * sync.
 */
export const SHORTEST_WAIT = 145;
/** This many milliseconds are enough for a request, a sync and an answer. */
export const ROUND_TRIP = 50;

export function checkTurn(t: Grading, turn: Turn, history: History): void {
  const { node, cause, before, after, got, sent } = turn;
  if (after && after.role !== before?.role && after.role !== 'follower') expectWaitAfterRestart(t, turn, history);
  if (!before || !after) return;
  if (after.term < before.term)
    failWith(t, `Server ${node} goes back from term ${before.term} to term ${after.term} without a crash.`, {
      hint: earlierTermHint(turn),
      clues: [
        becomes(history.beganOf(node, before.term), 'the later term'),
        got && gets(got, 'of an earlier term', 'cause'),
        change(turn, `goes back to term ${after.term}`, 'terms only grow', 'failure'),
      ],
    });
  if (after.role !== 'follower' || after.term > before.term) return;
  const heartbeat = cause === 'timer' && before.role === 'follower' && sent.length > 1 ? sent[0] : undefined;
  if (
    heartbeat &&
    history.isHeartbeat(heartbeat) &&
    termOf(heartbeat) === after.term &&
    !history.winOf(node, after.term)
  )
    failWith(
      t,
      `Server ${node} sends heartbeats as a follower. It never won term ${after.term}, but sends everyone ${say(heartbeat)}.`,
      {
        hint: 'Stop the heartbeat timer when a leader steps down, or check the role when it fires.',
        clues: [
          becomes(history.roleChangeOf(turn), 'not the leader'),
          timesOut(turn, 'still running', 'cause'),
          sends(heartbeat, 'sent by a follower', 'failure'),
        ],
      },
    );
  if (got && before.role !== 'follower' && got.sent.term < before.term && termOf(got.sent) < before.term)
    failWith(
      t,
      `Server ${node} steps down for an outdated message. It is a ${before.role} in term ${before.term}, and the message is of term ${termOf(got.sent)}.`,
      {
        hint: 'Check the term first. A heartbeat or request of an earlier term changes nothing.',
        clues: [
          becomes(
            before.role === 'leader'
              ? history.roleChangeOf({ node, step: turn.step - 1 })
              : history.beganOf(node, before.term),
            'the later term',
          ),
          gets(got, 'of an earlier term', 'cause'),
          becomes(turn, 'steps down', 'failure'),
        ],
      },
    );
}

function earlierTermHint({ got, after }: Turn): string {
  if (!got) return 'Does it assign a term that it read before a wait? A later term may have arrived in the meantime.';
  return termOf(got.sent) === after!.term
    ? 'Compare the term of a message with your own before you adopt it, and ignore a message of an earlier term.'
    : `Terms only grow. Follow ${say(got.sent)} through onMessage().`;
}

/** After a restart, a server is a follower for a whole election timeout, as after its first start. */
function expectWaitAfterRestart(t: Grading, turn: Turn, history: History): void {
  const { node, now, after } = turn;
  const restart = history.turnsOf(node).findLast(({ cause }) => cause === 'restart');
  if (!restart || now - restart.now >= SHORTEST_WAIT) return;
  if (restart === turn) {
    const win = history.winOf(node, after!.term);
    failWith(t, `Server ${node} restarts as a ${after!.role}. It has to wait for a leader first.`, {
      hint: 'A server always restarts as a follower, whatever it was before the crash.',
      clues: [win && becomes(history.turnOf(win), 'before the crash'), becomes(turn, 'not a follower', 'failure')],
    });
  }
  failWith(t, `Server ${node} starts an election only ${Math.round(now - restart.now)} ms after its restart.`, {
    hint: turn.got
      ? `It does so when it gets ${say(turn.got.sent)}. Only an election timeout starts an election.`
      : 'Which timeout does onRestart() set? It is 150 to 300 ms, like any other, so that a healthy leader is heard first.',
    clues: [
      becomes(restart, 'has to wait for a leader'),
      timesOut(turn, 'less than 150 ms', 'cause'),
      becomes(turn, 'too early', 'failure'),
    ],
  });
}

/** A server that has neither got nor sent anything for this long has no election timer. */
export function checkSilence(t: Grading, node: number, now: number, history: History): void {
  const last = history.turnsOf(node).findLast(({ cause, sent }) => cause !== 'timer' || sent.length > 0);
  if (last?.after && last.after.role !== 'leader' && now - last.now > LONG_SILENCE) failToRun(t, node, history);
}

/** Names the latest event after which the server needed a timer. */
export function failToRun(t: Grading, node: number, history: History): never {
  const turns = history.turnsOf(node);
  const changed = history.roleChangeOf({ node, step: Infinity });
  const { cause, before, after } = changed;
  const earlier = before?.role === 'leader' ? history.roleChangeOf({ node, step: changed.step - 1 }) : undefined;
  const fail = (since: Turn, event: string, question: string): never =>
    failWith(t, `Server ${node} starts no election after it ${event}. It hears from no leader for a whole second.`, {
      hint: timerHint(since, question, history),
      clues:
        since === changed
          ? [
              earlier && becomes(earlier, 'needs no election timer'),
              since.got && gets(since.got, 'makes it step down'),
              becomes(since, 'no election follows', 'failure'),
            ]
          : [
              since.got
                ? gets(since.got, 'no election follows', 'failure')
                : becomes(since, 'no election follows', 'failure'),
            ],
    });
  if (after?.role === 'candidate') {
    const campaign = history.beganOf(node, turns.at(-1)!.after!.term);
    const hasAsked = turns.some(({ step, sent }) => step >= campaign.step && sent.length > 0);
    if (!hasAsked) fail(campaign, 'becomes a candidate', 'It asks for no vote either. Does its code stop on the way?');
    fail(
      campaign,
      'fails to win one',
      'An election can end without a winner. Does a candidate set its election timer again?',
    );
  }
  const heartbeat = turns.findLast(({ step, got }) => step > changed.step && got && history.isHeartbeat(got.sent));
  if (heartbeat) fail(heartbeat, 'gets its last heartbeat', 'Does a heartbeat leave an election timer running?');
  if (before)
    fail(
      changed,
      `steps down as the ${before.role}`,
      'Does stepping down set the election timer, whichever message brought the later term?',
    );
  if (cause === 'restart')
    fail(changed, 'restarts', 'Timers are lost in a crash. Does onRestart() set the election timer?');
  return fail(changed, 'comes up', 'Does onStart() set an election timer of 150 to 300 ms?');
}

/** @param question asks whether the turn has set the timer, which is in doubt unless one fires like an election timer */
function timerHint(since: Turn, question: string, history: History): string {
  const turns = history.turnsOf(since.node).filter(({ step }) => step > since.step);
  const later = turns.filter(({ now }) => now - since.now >= SHORTEST_WAIT);
  const timeout = later.find(({ cause }) => cause === 'timer');
  // A timer that has fired sooner too may be the heartbeat's, or one that polls a deadline.
  if (timeout && timeout !== turns.find(({ cause }) => cause === 'timer'))
    return `Its timers go on firing, but no term begins. ${question} If the election timer is set, follow it through onTimer().`;
  if (timeout)
    return `A timer fires ${Math.round(timeout.now - since.now)} ms later, but no term begins. When the election timeout ends, a follower or a candidate starts the next term and asks for votes.`;
  const { got } = later.findLast((turn) => turn.got) ?? {};
  const restarts = got && ` If so, do messages such as ${say(got.sent)} keep restarting or canceling it?`;
  return `None of its timers fires after that. ${question}${restarts ?? ''}`;
}
