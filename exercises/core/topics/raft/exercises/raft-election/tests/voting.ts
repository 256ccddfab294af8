/** The rules for a vote hold when it leaves, whether or not it goes on to decide an election. */
import type { Grading } from 'dsim/grading';
import type { Ballot } from './ballot.ts';
import type { Finding } from './counting.ts';
import type { Vote } from './forgetting.ts';
import type { Delivery, History, Sending, Turn } from './history.ts';
import { comparisonHint, isAhead, show } from './logs.ts';
import { say, termOf } from './messages.ts';
import { failForSecondVote } from './votes.ts';

/** Makes a check to call after every turn. @param isEarly whether the step about crashes and logs is still to come */
export function lawfulVotes(t: Grading, ballot: Ballot, history: History, isEarly: boolean): (turn: Turn) => void {
  /** The first vote of each server, by term. */
  const votes: Map<number, Vote>[] = [];
  const cast = (vote: Vote, term: number): void => {
    const own = (votes[vote.node] ??= new Map());
    const first = own.get(term) ?? vote;
    own.set(term, first);
    if (first.candidate !== vote.candidate) failForSecondVote(t, first, vote, term, history);
  };
  return ({ node, after, sent }) => {
    if (!after) {
      // A candidate may ask for votes while it saves its own. That one counts after a crash only if it has won.
      const hasWon = (term: number): boolean =>
        history.elections.some((each) => each.node === node && each.term === term);
      for (const [term, { candidate }] of votes[node] ?? [])
        if (isEarly || (candidate === node && !hasWon(term))) votes[node]!.delete(term);
      return;
    }
    const began = history.beganOf(node, after.term);
    const isRunning =
      after.role === 'candidate' && sent.length > 1 && history.turnOf(began).after?.role === 'candidate';
    if (isRunning || after.role === 'leader') cast({ ...began, candidate: node }, after.term);
    for (const sending of sent) {
      const term = ballot(sending);
      if (term === undefined) continue;
      const request = expectRequest(t, sending, term, history);
      if (!isEarly) expectUpToDate(t, sending, term, request, history);
      cast({ ...sending, candidate: sending.message.to, sent: sending }, term);
    }
  };
}

/** @returns the request that a vote answers, which has to be of the vote's term */
function expectRequest(t: Grading, vote: Sending, term: number, history: History): Delivery {
  const heard = history.deliveriesTo(vote.node, 0, vote.step).filter(({ sent }) => sent.node === vote.message.to);
  const asked = heard.filter(({ sent }) => Math.max(sent.term, termOf(sent)) >= term);
  const request = asked.find((each) => each.term <= term);
  if (request) return request;
  const last = asked[0] ?? heard.at(-1);
  if (last && last.term > termOf(last.sent))
    return failForVote(t, vote, term, last, {
      seen: `although it was already in term ${last.term} when it got the request of term ${termOf(last.sent)}`,
      hint: 'A server never grants a request from an earlier term. Compare the terms before you vote.',
    });
  return failForVote(t, vote, term, last, {
    seen: 'without having been asked in that term',
    hint: 'The term can change while a voter waits for its sync. Does the vote carry the term of the request, or the one after the wait?',
  });
}

/** Logs can change during an election, so only a difference that lasts through all of it counts. */
function expectUpToDate(t: Grading, vote: Sending, term: number, request: Delivery, history: History): void {
  const { node: candidate, term: candidateTerm } = request.sent;
  const since = history.beganOf(candidate, candidateTerm).step;
  const logsOf = (server: number): readonly (readonly number[])[] => {
    const turns = history.turnsOf(server).filter(({ after }) => after);
    const first = turns.findLastIndex(({ step }) => step < since);
    return turns.slice(Math.max(0, first)).map(({ after }) => after!.log);
  };
  const [own, theirs] = [logsOf(vote.node), logsOf(candidate)];
  if (own.every((log) => theirs.every((other) => isAhead(log, other))))
    failForVote(t, vote, term, request, {
      seen: `although it has ${show(own[0]!)}, and the candidate only has ${show(theirs[0]!)}`,
      hint: comparisonHint(theirs[0]!, own[0]!),
    });
}

function failForVote(
  t: Grading,
  vote: Sending,
  term: number,
  request: Delivery | undefined,
  { seen, hint }: Finding,
): never {
  const {
    node,
    now,
    message: { to },
  } = vote;
  if (request) t.note(`Server ${node} gets ${say(request.sent)} from server ${to}.`, { node, at: request.now });
  t.note(`Server ${node} sends server ${to} its vote: ${say(vote)}.`, { node, at: now });
  return t.expect.fail(`Server ${node} votes for server ${to} in term ${term}, ${seen}.`, {
    hint,
    at: 'RaftServer.onMessage',
  });
}
