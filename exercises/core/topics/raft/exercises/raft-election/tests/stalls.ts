/**
 * Explains why no leader was elected. These checks run only once a deadline is missed, and fail if they find the
 * reason.
 */
import type { Grading } from 'dsim/grading';
import { becomes, change, failWith, gets, sends, timesOut, wins, type Clues } from './clues.ts';
import { isLeader, majorityOf, type Server } from './servers.ts';
import { failToRun, LONG_SILENCE, SHORTEST_WAIT } from './conduct.ts';
import type { Delivery, History, Sending, Turn } from './history.ts';
import { isAhead, show, summarize } from './logs.ts';
import { isRefusal, say, termOf } from './messages.ts';

/** This many milliseconds are enough for a request, a sync and an answer. */
const ROUND_TRIP = 50;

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
  for (const turn of recent) if (turn.now < now - ROUND_TRIP) expectVote(t, turn, history);
  if (finished.length > 0 && recent.every(({ sent }) => sent.length === 0))
    failWith(t, 'Servers become candidates, but send no messages.', {
      hint: 'A candidate asks every peer for its vote.',
      clues: finished.slice(-2).map((turn) => becomes(turn, 'asks for no vote', 'failure')),
    });
  const terms = new Set(finished.map(({ after }) => after!.term));
  if (finished.length > (terms.size * up.length) / 2)
    failWith(t, 'The vote is split in every term. The servers start their elections at the same time.', {
      hint: 'Draw a new random timeout between 150 and 300 ms each time you set the election timer.',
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
      `Outdated heartbeats keep server ${node} from starting an election. It is in term ${term}, and they are of term ${sent.term}.`,
      {
        hint: 'Check the term of a heartbeat before you restart the election timer. A deposed leader must not hold off elections.',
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
  const votes = history
    .deliveriesTo(node, step, Infinity)
    .filter((each) => each.term === term && each.sent.term === term && history.isVote(each.sent));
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
  failWith(
    t,
    `Server ${node} has a majority, but doesn't become the leader. It has ${voters + 1} of ${servers} votes in term ${term}, including its own.`,
    {
      hint: `${majorityOf(servers)} votes are a majority. Does a candidate count its own vote, and is exactly that number enough?`,
      clues: [
        becomes(campaign, 'its own vote'),
        ...votes.slice(-2).map((vote) => gets(vote, `vote of server ${vote.sent.node}`)),
        change(votes.at(-1)!, 'doesn’t take the lead', `${voters + 1} of ${servers} votes`, 'failure'),
      ],
    },
  );
}

/** The first request of a new term gets the vote, unless the candidate's log is behind. */
function expectVote(t: Grading, { node, step, got, before }: Turn, history: History): void {
  if (!got || !before || got.sent.term <= before.term || !history.isRequest(got.sent)) return;
  const { node: candidate, term } = got.sent;
  const { log } = history.turnOf(got.sent).after!;
  const turns = history.turnsOf(node);
  const hasVote = ({ sent }: Turn): boolean => sent.some((each) => history.isVote(each));
  if (
    isAhead(before.log, log) ||
    turns.some((turn) => turn.step >= step && turn.now < got.now + ROUND_TRIP && hasVote(turn))
  )
    return;
  const memory =
    typeof before.votedFor === 'number' && log.length === 0
      ? `last voted before term ${term}`
      : `own ${summarize(before.log)}`;
  const answer = turns
    .flatMap(({ sent }) => sent)
    .find((sent) => sent.step >= step && sent.message.to === candidate && isRefusal(sent));
  failWith(
    t,
    `Server ${node} withholds its vote, and no leader is elected. Server ${candidate} is the first to ask it in term ${term}, with a log that is up to date.`,
    {
      expected: `a vote: the candidate has ${show(log)}, and the voter has ${show(before.log)}`,
      actual: answer ? say(answer) : 'no answer',
      hint: refusalHint(log, before.log, answer, history.turns.some(hasVote)),
      clues: [
        gets(got, `first request of term ${term}`),
        answer ? sends(answer, memory, 'failure') : change(got, 'doesn’t answer', 'no vote', 'failure'),
      ],
    },
  );
}

function refusalHint(
  log: readonly number[],
  own: readonly number[],
  answer: Sending | undefined,
  hasAnyVote: boolean,
): string {
  if (log.length < own.length)
    return "The candidate's log is shorter, but ends in a later term. The length matters only if the last terms are equal.";
  if (isAhead(log, own))
    return "The candidate's log is ahead of the voter's. Check what the request says about it, and the direction of your comparison.";
  if (hasAnyVote && log.length > 0)
    return 'The logs are equal. Do the candidate and the voter compute the last term and the length in the same way?';
  if (hasAnyVote)
    return 'Votes were granted in an earlier term. Does a server clear its old vote when it adopts a later term, before it decides?';
  return answer
    ? 'No vote was ever granted, and all logs are equal. Does your comparison accept an equal log as up to date?'
    : 'Does a server go on to answer the request after it has adopted the later term? An equal log is good enough for a vote.';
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
  const deposing = becomes(turn, 'deposes a healthy leader', 'failure');
  const fail = (message: string, hint: string, clues: Clues): never =>
    failWith(t, message, {
      clues: [wins(history.winOf(leader.node, leader.term)!, 'a healthy leader'), ...clues],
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
      'Only a later term deposes a healthy leader. How do you compare the terms?',
      [resigned.got && gets(resigned.got, 'no later term', 'cause'), becomes(resigned, 'steps down', 'failure')],
    );
  const heard = history.lastBetween(leader.node, node, step);
  if (!heard || history.isRequest(heard.sent) || now - heard.now >= SHORTEST_WAIT)
    fail(
      `Server ${node} gets no heartbeat for a whole election timeout. It starts a new term, although server ${leader.node} has won term ${leader.term}.`,
      'A leader sends every peer a heartbeat as soon as it wins, and then every 50 ms. Look at the timer behind them: it fires only once, and onTimer() gets the tag that it was set with.',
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
