/** Checks that each server votes once per term, and that each leader has a majority. A failure cites the votes. */
import type { Grading } from 'dsim/grading';
import { becomes, change, failWith, sends, wins, type Clue } from './clues.ts';
import { explainCount, votersOf } from './counting.ts';
import { explainLoss, explainSecondVote, type Vote } from './forgetting.ts';
import type { Delivery, Election, History } from './history.ts';
import { termOf } from './messages.ts';
import { majorityOf, type Check, type Server } from './servers.ts';

/** Election Safety: a leader has the votes of a majority, and a term has at most one leader. */
export function fairElections(t: Grading, servers: number): Check {
  const leaders = new Map<number, Election>();
  let seen = 0;
  return (up, _now, history) => {
    for (; seen < history.elections.length; seen++) {
      const election = history.elections[seen]!;
      // Only the learner's code knows which answers are votes, so any of them may be one.
      expectMajority(t, servers, election, election.answers, history);
      const first = leaders.get(election.term) ?? election;
      leaders.set(election.term, first);
      if (first.node !== election.node) failForTwo(t, servers, first, election, history);
    }
    for (const server of up) expectMemory(t, servers, server, history);
  };
}

/** A leader that needed its own vote knows of it after a crash. Otherwise it may vote for somebody else in that term. */
function expectMemory(t: Grading, servers: number, { node, term }: Server, history: History): void {
  const election = history.elections.findLast((each) => each.node === node);
  if (!election || term >= election.term) return;
  const others = new Set(election.answers.map(({ sent }) => sent.node));
  if (others.size >= majorityOf(servers)) return;
  const crashes = history.crashes.filter((crash) => crash.node === node && crash.step > election.step);
  const vote = { ...election.began, candidate: node };
  const { seen, hint, clues = [] } = explainLoss(vote, election.term, crashes, history);
  const request = clues.find((clue) => clue?.effect === 'send');
  failWith(
    t,
    `Server ${node} won term ${election.term}, and forgot that term in a crash. ${request ? `${seen} ` : ''}Now it can vote in that term again.`,
    {
      expected: `term ${election.term} or later`,
      actual: `term ${term}`,
      hint,
      clues: [
        request ?? citeVote(vote, election.term, 'has to survive a crash', 'cause'),
        wins(election, 'counts its own vote'),
        becomes(history.turnsOf(node).at(-1)!, `term ${election.term} is forgotten`, 'failure'),
      ],
    },
  );
}

/** Checks a leader's majority. A server can have voted only if it has answered a request of this term. */
function expectMajority(
  t: Grading,
  servers: number,
  election: Election,
  votes: readonly Delivery[],
  history: History,
): void {
  const { node, term } = election;
  const voters = votersOf(election, votes);
  if (voters.length >= majorityOf(servers)) return;
  const { seen, hint, clues = [] } = explainCount(election, servers, history);
  failWith(t, `Server ${node} leads term ${term} without a majority. ${seen}`, {
    expected: `votes of ${majorityOf(servers)} of ${servers} servers`,
    actual: `${voters.length}, with its own`,
    hint,
    clues: [...clues, wins(election, `only ${voters.length} of ${servers} votes`, 'failure')],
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
  return failForSecondVote(t, one, other, term, history);
}

export function failForSecondVote(t: Grading, one: Vote, other: Vote, term: number, history: History): never {
  const whom = ({ node, candidate }: Vote): string => (candidate === node ? 'itself' : `server ${candidate}`);
  const { seen, hint, clues = [] } = explainSecondVote(one, other, term, history);
  return failWith(
    t,
    `Server ${one.node} voted twice in term ${term}. It voted for ${whom(one)}, and then for ${whom(other)}. ${seen}`,
    {
      hint,
      clues: [citeVote(one, term, 'first vote'), ...clues, citeVote(other, term, 'second vote', 'failure')],
    },
  );
}

function citeVote(vote: Vote, term: number, remark: string, role?: Clue['role']): Clue {
  return vote.sent ? sends(vote.sent, remark, role) : change(vote, `votes for itself in term ${term}`, remark, role);
}
