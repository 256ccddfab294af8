/**
 * Explains why no leader was elected. These checks run only once a deadline is missed, and fail if they find the
 * reason.
 */
import type { Grading } from 'dsim/grading';
import { becomes, change, failWith, gets, sends, timesOut, wins, type Clues } from './clues.ts';
import { isLeader, majorityOf, nameServers, type Server } from './servers.ts';
import { failToRun, LONG_SILENCE, ROUND_TRIP, SHORTEST_WAIT } from './conduct.ts';
import type { Delivery, Election, History, Turn } from './history.ts';
import { isAhead } from './logs.ts';
import { say, termOf } from './messages.ts';
import { expectVotes } from './refusals.ts';

export function explainStall(t: Grading, servers: number, up: readonly Server[], now: number, history: History): void {
  const recent = history.turns.filter((turn) => turn.now > now - LONG_SILENCE);
  const campaigns = recent.filter(
    ({ before, after }) => before && after?.role === 'candidate' && after.term > before.term,
  );
  for (const { node } of up.filter((server) => !isLeader(server))) {
    if (campaigns.some((turn) => turn.node === node)) continue;
    const turns = recent.filter((turn) => turn.node === node);
    const heartbeats = turns.flatMap(({ got }) => (got && history.isHeartbeat(got.sent) ? [got] : []));
    if (heartbeats.length > 0) expectCurrentLeader(t, heartbeats.at(-1)!, history);
    else if (campaigns.length === 0) failToRun(t, node, history);
  }
  const deposing = campaigns.find((turn) =>
    history.elections.some(
      ({ term, step }) => term === turn.before!.term && step < turn.step && step > recent[0]!.step,
    ),
  );
  if (deposing)
    failForNewTerm(
      t,
      history.elections.find(({ term }) => term === deposing.before!.term)!,
      deposing.node,
      history,
    );
  const finished = campaigns.filter((turn) => turn.now < now - ROUND_TRIP);
  for (const campaign of finished) expectVictory(t, servers, campaign, history);
  expectVotes(
    t,
    recent.filter((turn) => turn.now < now - ROUND_TRIP),
    history,
  );
  if (finished.length > 0 && recent.every(({ sent }) => sent.length === 0))
    failWith(t, 'Servers become candidates, but send no messages.', {
      hint: 'A candidate asks every peer for its vote.',
      clues: finished.slice(-2).map((turn) => becomes(turn, 'asks for no vote', 'failure')),
    });
  const terms = new Set(finished.map(({ after }) => after!.term));
  const isSimultaneous = finished.every(
    ({ now: at, after }) => at - finished.find((first) => first.after!.term === after!.term)!.now < ROUND_TRIP,
  );
  if (isSimultaneous && finished.length > (terms.size * up.length) / 2)
    failWith(t, 'The vote is split in every term. The servers start their elections at the same time.', {
      hint: 'Their timeouts keep ending together. Each server draws its own, at random between 150 and 300 ms, every time it sets the election timer.',
      clues: finished
        .slice(-3)
        .map((turn) => timesOut(turn, `runs in term ${turn.after!.term}, at ${Math.round(turn.now)} ms`, 'failure')),
    });
  const best = up.find((server) => up.every((other) => other === server || isAhead(server.log, other.log)));
  if (best && !campaigns.some(({ node }) => node === best.node)) failToRun(t, best.node, history);
}

function expectCurrentLeader(t: Grading, heartbeat: Delivery, history: History): void {
  const { node, term, sent } = heartbeat;
  const { cause, after } = history.turnOf(sent);
  if (cause === 'timer' && after?.role === 'follower')
    failWith(t, `No leader is elected. Server ${sent.node}, a follower, sends ${say(sent)} on a timer.`, {
      hint: 'Is that a heartbeat? It would hold off elections. Stop the heartbeat timer when a leader steps down, or check the role when it fires.',
      clues: [becomes(history.roleChangeOf(sent), 'not the leader'), sends(sent, 'sent by a follower', 'failure')],
    });
  if (sent.term < term)
    failWith(
      t,
      `Server ${node} starts no election, although it gets only outdated heartbeats. It is in term ${term}, and they are of term ${sent.term}.`,
      {
        hint: 'A deposed leader must not hold off elections. The election timer has to keep running through a heartbeat of an earlier term.',
        clues: [
          change(history.beganOf(node, term), `enters term ${term}`, 'the later term'),
          gets(heartbeat, 'from a deposed leader', 'cause'),
          change(heartbeat, 'keeps waiting', 'no election for a second', 'failure'),
        ],
      },
    );
  if (sent.term > term)
    failWith(t, `Server ${node} gets heartbeats of term ${sent.term}, but stays in term ${term}.`, {
      hint: 'A server adopts a later term from any message, including a heartbeat.',
      clues: [
        gets(heartbeat, 'brings a later term', 'cause'),
        change(heartbeat, `stays in term ${term}`, 'ignores it', 'failure'),
      ],
    });
}

function expectVictory(t: Grading, servers: number, campaign: Turn, history: History): void {
  const { node, step, after } = campaign;
  const { term } = after!;
  if (history.elections.some((election) => election.term === term)) return;
  const answers = history
    .deliveriesTo(node, step, Infinity)
    .filter((each) => each.term === term && each.sent.term === term);
  const votes = answers.filter(({ sent }) => {
    // A refusal in an unusual format passes for a vote, unless its sender shows whom it has voted for.
    const { votedFor } = history.turnOf(sent).after!;
    return history.isVote(sent) && (votedFor === node || (votedFor !== null && typeof votedFor !== 'number'));
  });
  const voters = new Set(votes.map(({ sent }) => sent.node)).size;
  if (voters + 1 < majorityOf(servers)) return;
  const retreat = votes
    .map((vote) => history.turnOf(vote))
    .find((turn) => turn.before?.role === 'candidate' && turn.after?.role === 'follower');
  if (retreat)
    failWith(t, `Server ${node} gives up its election when it gets a vote.`, {
      hint: 'Only a later term, or a heartbeat of its own term, makes a candidate step down. How do you compare the terms?',
      clues: [
        becomes(campaign, 'asks for votes'),
        gets(retreat.got!, 'no later term', 'cause'),
        becomes(retreat, 'steps down', 'failure'),
      ],
    });
  const outdated = votes.find(({ sent }) => termOf(sent) !== term);
  if (outdated)
    failWith(
      t,
      `Server ${outdated.sent.node} votes in the wrong term. It answers a request of term ${term} with ${say(outdated.sent)}, and no leader is elected.`,
      {
        hint: 'A vote carries the term of the request that it answers.',
        clues: [
          becomes(campaign, 'asks for votes'),
          sends(outdated.sent, `sent in term ${termOf(outdated.sent)}`, 'failure'),
        ],
      },
    );
  const silent = Array.from({ length: servers }, (_, peer) => ({ node: peer })).filter(
    (peer) => peer.node !== node && answers.every(({ sent }) => sent.node !== peer.node),
  );
  failWith(
    t,
    `Server ${node} has a majority, but doesn't become the leader. It has ${voters + 1} of ${servers} votes in term ${term}, including its own.`,
    {
      hint: victoryHint(voters + 1, servers, silent),
      clues: [
        becomes(campaign, 'its own vote'),
        ...votes.slice(-2).map((vote) => gets(vote, `vote of server ${vote.sent.node}`)),
        change(votes.at(-1)!, 'doesn’t take the lead', `${voters + 1} of ${servers} votes`, 'failure'),
      ],
    },
  );
}

/** A threshold that is too high and a wait for every answer look alike, unless the candidate has votes to spare. */
function victoryHint(votes: number, servers: number, silent: readonly { readonly node: number }[]): string {
  const majority = majorityOf(servers);
  const rule = `A candidate leads as soon as it has ${majority} votes, including its own.`;
  if (silent.length === 0)
    return `${rule} Every server has answered this one. Follow the last vote through onMessage().`;
  const missing = `no answer from ${nameServers(silent)}`;
  return votes > majority
    ? `It has more votes than it needs, but ${missing}. Does it wait for a server that is down or cut off? ${rule}`
    : `It has the smallest possible majority, and ${missing}. ${rule} It needs neither another vote nor another answer.`;
}

/** Fails because a server has begun a term although its leader is healthy. */
export function failForNewTerm(
  t: Grading,
  leader: Pick<Server, 'node' | 'term'>,
  node: number,
  history: History,
): never {
  const turn = history.turnsOf(node).find(({ after }) => after && after.term > leader.term)!;
  const { before, step, now } = turn;
  const win = history.winOf(leader.node, leader.term)!;
  const deposing = becomes(turn, 'deposes a healthy leader', 'failure');
  const fail = (message: string, hint: string, clues: Clues): never =>
    failWith(t, message, {
      clues: [wins(win, 'a healthy leader'), ...clues],
      hint,
    });
  if (node === leader.node && before?.role === 'leader')
    fail(
      `Server ${node} starts an election while it is the leader.`,
      'A leader has no election timeout. Cancel that timer when it wins, or ignore it while it leads.',
      [timesOut(turn, 'still running', 'cause'), becomes(turn, 'gives up its own term', 'failure')],
    );
  const resigned = history
    .turnsOf(leader.node)
    .find(
      (each) => each.before?.role === 'leader' && each.after?.role === 'follower' && each.after.term === leader.term,
    );
  if (resigned)
    fail(
      `Server ${leader.node} wins term ${leader.term}, and steps down in that same term.`,
      `Only a later term deposes a healthy leader. ${resigned.got ? 'The message that it has just got has none. How do you compare the terms?' : `This one steps down after a ${resigned.cause}.`}`,
      [resigned.got && gets(resigned.got, 'no later term', 'cause'), becomes(resigned, 'steps down', 'failure')],
    );
  const heard = history.lastBetween(leader.node, node, step);
  if (!heard || history.isRequest(heard.sent) || now - heard.now >= SHORTEST_WAIT)
    fail(
      `Server ${node} gets no heartbeat for a whole election timeout. It starts a new term, although server ${leader.node} has won term ${leader.term}.`,
      heartbeatHint(win, turn, history),
      [heard && sends(heard.sent, 'its last message', 'cause'), deposing],
    );
  return fail(
    `Server ${node} starts an election only ${Math.round(now - heard!.now)} ms after a heartbeat. It is a ${before?.role}, and server ${leader.node} has won term ${leader.term}.`,
    before?.role === 'candidate'
      ? 'A candidate that gets a heartbeat of its own term has lost. It becomes a follower and restarts its election timer.'
      : 'Every heartbeat of the current term has to restart the election timer, with a whole new timeout.',
    [
      gets(heard!, 'should restart the timer', 'cause'),
      timesOut(turn, `${Math.round(now - heard!.now)} ms after the heartbeat`),
      deposing,
    ],
  );
}

/** @param timeout the turn in which a server that has got no heartbeat starts an election */
function heartbeatHint(win: Election, timeout: Turn, history: History): string {
  const rule = 'A leader sends every peer a heartbeat as soon as it wins, and then every 50 ms.';
  const turns = history.turnsOf(win.node).filter(({ step }) => step >= win.step && step < timeout.step);
  const last = turns.findLast(({ sent }) => sent.some((each) => !history.isRequest(each)));
  if (!last) return `${rule} This one has sent nothing since it won.`;
  const silence = Math.round(timeout.now - last.now);
  if (silence < SHORTEST_WAIT) return `${rule} This one sent its last message ${silence} ms ago.`;
  return turns.some(({ cause, step }) => cause === 'timer' && step > last.step)
    ? `${rule} A timer of this one has fired, but sent nothing. If it's the heartbeat's, follow it through onTimer(), which gets the tag that the timer was set with. If it's another, set the heartbeat's again, because a timer fires only once.`
    : `${rule} This one has sent nothing for ${silence} ms, and none of its timers has fired in that time. A timer fires only once.`;
}
