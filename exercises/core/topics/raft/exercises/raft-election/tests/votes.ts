/** One vote for each server in each term, and a majority for each leader. What is wrong is told with the votes that show it. */
import type { Grading } from 'dsim/grading';
import { explainCount, votersOf } from './counting.ts';
import { explainLoss, explainSecondVote, type Vote } from './forgetting.ts';
import type { Delivery, Election, History } from './history.ts';
import { say, termOf } from './messages.ts';
import { majorityOf, type Check, type Server } from './servers.ts';

/** Election Safety: a leader has the votes of a majority, and a term has at most one leader. */
export function fairElections(t: Grading, servers: number): Check {
  const leaders = new Map<number, Election>();
  let seen = 0;
  return (up, now, history) => {
    for (; seen < history.elections.length; seen++) {
      const election = history.elections[seen]!;
      // Only the learner's code knows which answers are votes, so any of them may be one.
      expectMajority(t, servers, election, election.answers, history);
      const first = leaders.get(election.term) ?? election;
      leaders.set(election.term, first);
      if (first.node !== election.node) failForTwo(t, servers, first, election, history);
    }
    for (const server of up) expectMemory(t, servers, server, now, history);
  };
}

/** A leader that needed its own vote knows of it after a crash. Otherwise it may vote for somebody else in that term. */
function expectMemory(t: Grading, servers: number, { node, term }: Server, now: number, history: History): void {
  const election = history.elections.findLast((each) => each.node === node);
  if (!election || term >= election.term) return;
  const others = new Set(election.answers.map(({ sent }) => sent.node));
  if (others.size >= majorityOf(servers)) return;
  const crashes = history.crashes.filter((crash) => crash.node === node && crash.step > election.step);
  const vote = { ...election.began, candidate: node };
  const { seen, hint } = explainLoss(vote, election.term, crashes, history);
  noteVote(t, vote, election.term);
  noteElection(t, election);
  t.note(`After its restart, server ${node} is in term ${term}.`, { node, at: now, value: `term ${term}` });
  t.expect.fail(
    `Server ${node} voted for itself and became the leader of term ${election.term}. Then it restarted in term ${term}, so it can vote in term ${election.term} again. ${seen}`,
    { expected: `term ${election.term} or later`, actual: `term ${term}`, hint, at: 'RaftServer.onTimer' },
  );
}

/** Nobody can have voted who has not answered a request of this term. */
function expectMajority(
  t: Grading,
  servers: number,
  election: Election,
  votes: readonly Delivery[],
  history: History,
): void {
  const { node, term, got } = election;
  const voters = votersOf(election, votes);
  if (voters.length >= majorityOf(servers)) return;
  for (const { sent, now } of got.slice(-4))
    t.note(`Server ${node} gets ${say(sent)} from server ${sent.node}.`, { node, at: now });
  noteElection(t, election);
  const { seen, hint } = explainCount(election, servers, history);
  t.expect.fail(`Server ${node} has become the leader of term ${term} without a majority. ${seen}`, {
    expected: `votes of ${majorityOf(servers)} of ${servers} servers`,
    actual: `${voters.length}, with its own`,
    hint,
    at: 'RaftServer.onMessage',
  });
}

/** Either a leader has miscounted, or the two majorities have a server in common that has voted twice. */
function failForTwo(t: Grading, servers: number, first: Election, second: Election, history: History): never {
  const { term } = second;
  const [ones = [], others = []] = [first, second].map((election): readonly Vote[] => {
    const { node: candidate, began, answers } = election;
    const votes = answers.filter(({ sent }) => history.isVote(sent) && termOf(sent) >= term);
    expectMajority(t, servers, election, votes, history);
    return [{ ...began, candidate }, ...votes.map(({ sent }) => ({ ...sent, candidate, sent }))];
  });
  const vote = ones.find(({ node }) => others.some((each) => each.node === node))!;
  const rival = others.find(({ node }) => node === vote.node)!;
  const [one, other] = vote.step <= rival.step ? [vote, rival] : [rival, vote];
  for (const election of [first, second]) noteElection(t, election);
  return failForSecondVote(t, one, other, term, history);
}

export function failForSecondVote(t: Grading, one: Vote, other: Vote, term: number, history: History): never {
  for (const each of [one, other]) noteVote(t, each, term);
  const whom = ({ node, candidate }: Vote): string => (candidate === node ? 'itself' : `server ${candidate}`);
  const { seen, hint } = explainSecondVote(one, other, term, history);
  return t.expect.fail(
    `Server ${one.node} voted twice in term ${term}: for ${whom(one)}, and then for ${whom(other)}. ${seen}`,
    { hint, at: 'RaftServer.onMessage' },
  );
}

function noteVote(t: Grading, { node, now, candidate, sent }: Vote, term: number): void {
  if (!sent) {
    t.note(`Server ${node} runs for election in term ${term} and votes for itself.`, { node, at: now });
    return;
  }
  const value = `vote for server ${candidate}`;
  t.note(`Server ${node} sends server ${candidate} its vote: ${say(sent)}.`, { node, at: now, value });
}

function noteElection(t: Grading, { node, now, term }: Election): void {
  t.note(`Server ${node} becomes the leader of term ${term}.`, { node, at: now, value: `leader of term ${term}` });
}
