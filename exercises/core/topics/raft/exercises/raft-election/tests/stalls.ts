/** Why no leader was elected. These checks run only once a deadline is missed, and fail if they find the reason. */
import type { Grading } from 'dsim/grading';
import { isLeader, majorityOf, type Server } from './servers.ts';
import { failToRun, LONG_SILENCE } from './conduct.ts';
import type { Delivery, History, Sending, Turn } from './history.ts';
import { isAhead, show } from './logs.ts';
import { isRefusal, say, termOf } from './messages.ts';

const at = 'RaftServer.onMessage';
/** In milliseconds: enough for a request, a sync and an answer. */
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
    t.expect.fail('Servers become candidates, but send no messages.', {
      hint: 'A candidate asks every peer for its vote.',
      at: 'RaftServer.onTimer',
    });
  const terms = new Set(finished.map(({ after }) => after!.term));
  if (finished.length > (terms.size * up.length) / 2)
    t.expect.fail('In term after term, the servers run for election at the same time, so the vote is split.', {
      hint: 'Draw a new random timeout between 150 and 300 ms each time you set the election timer.',
      at: 'RaftServer.onTimer',
    });
  const best = up.find((server) => up.every((other) => other === server || isAhead(server.log, other.log)));
  if (best && !campaigns.some(({ node }) => node === best.node)) failToRun(t, best.node, history);
}

function expectCurrentLeader(t: Grading, { node, term, sent }: Delivery, history: History): void {
  const { cause, after } = history.turnOf(sent);
  if (cause === 'timer' && after?.role === 'follower')
    t.expect.fail(`No leader is elected, while server ${sent.node}, a follower, sends ${say(sent)} on a timer.`, {
      hint: 'Is that a heartbeat? It would hold off elections. Stop the heartbeat timer when a leader steps down, or check the role when it fires.',
      at: 'RaftServer.onTimer',
    });
  t.expect.ok(
    sent.term >= term,
    `Server ${node} is in term ${term}, and starts no election while it gets heartbeats of the earlier term ${sent.term}.`,
    {
      hint: 'Check the term of a heartbeat before you restart the election timer. A deposed leader must not hold off elections.',
      at,
    },
  );
  t.expect.ok(sent.term <= term, `Server ${node} gets heartbeats of term ${sent.term}, but stays in term ${term}.`, {
    hint: 'A server adopts a later term from any message, including a heartbeat.',
    at,
  });
}

function expectVictory(t: Grading, servers: number, { node, step, after }: Turn, history: History): void {
  const { term } = after!;
  if (history.elections.some((election) => election.term === term)) return;
  const votes = history
    .deliveriesTo(node, step, Infinity)
    .filter((each) => each.term === term && each.sent.term === term && history.isVote(each.sent));
  const voters = new Set(votes.map(({ sent }) => sent.node)).size;
  if (voters + 1 < majorityOf(servers)) return;
  const outdated = votes.find(({ sent }) => termOf(sent) !== term);
  if (outdated)
    t.expect.fail(
      `Server ${outdated.sent.node} answers a request of term ${term} with ${say(outdated.sent)}, and no leader is elected.`,
      { hint: 'A vote carries the term of the request that it answers.', at },
    );
  t.expect.fail(
    `Server ${node} has ${voters + 1} of ${servers} votes in term ${term}, including its own, but doesn't become the leader.`,
    {
      hint: `${majorityOf(servers)} votes are a majority. Does a candidate count its own vote, and is exactly that number enough?`,
      at,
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
  const answer = turns
    .flatMap(({ sent }) => sent)
    .find((sent) => sent.step >= step && sent.message.to === candidate && isRefusal(sent));
  t.note(`Server ${node} gets ${say(got.sent)} from server ${candidate}.`, { node, at: got.now, isFailure: true });
  t.expect.fail(
    `No leader is elected. Server ${candidate} is the first to ask server ${node} in term ${term}, and its log is up to date, but it gets no vote.`,
    {
      expected: `a vote: the candidate has ${show(log)}, and the voter has ${show(before.log)}`,
      actual: answer ? say(answer) : 'no answer',
      hint: refusalHint(log, before.log, answer, history.turns.some(hasVote)),
      at,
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

/** A server has begun a term although its leader is healthy. */
export function failForNewTerm(
  t: Grading,
  leader: Pick<Server, 'node' | 'term'>,
  node: number,
  history: History,
): never {
  const { before, step, now } = history.turnsOf(node).find(({ after }) => after && after.term > leader.term)!;
  const fail = (problem: string, hint: string, method: string): never =>
    t.expect.fail(`Server ${leader.node} has won term ${leader.term}, but ${problem}.`, {
      hint,
      at: `RaftServer.${method}`,
    });
  if (node === leader.node && before?.role === 'leader')
    fail(
      'then starts a new election itself',
      'A leader has no election timeout. Cancel that timer when it wins, or ignore it while it leads.',
      'onTimer',
    );
  const resigned = history
    .turnsOf(leader.node)
    .find(
      (turn) => turn.before?.role === 'leader' && turn.after?.role === 'follower' && turn.after.term === leader.term,
    );
  if (resigned)
    fail(
      `steps down in that same term${resigned.got ? ` when it gets ${say(resigned.got.sent)}` : ''}`,
      'Only a later term deposes a healthy leader. How do you compare the terms?',
      'onMessage',
    );
  const heard = history.lastBetween(leader.node, node, step);
  if (!heard || history.isRequest(heard.sent) || now - heard.now >= 145)
    fail(
      `server ${node} gets no heartbeat for a whole election timeout, and starts a new term`,
      'A leader sends every peer a heartbeat as soon as it wins, and then every 50 ms. A timer fires only once: do you set it again each time?',
      'onTimer',
    );
  return fail(
    `server ${node}, a ${before?.role}, starts a new term only ${Math.round(now - heard!.now)} ms after a heartbeat`,
    before?.role === 'candidate'
      ? 'A candidate that gets a heartbeat of its own term has lost. It becomes a follower and restarts its election timer.'
      : 'Every heartbeat of the current term has to restart the election timer, with a whole new timeout.',
    'onMessage',
  );
}
