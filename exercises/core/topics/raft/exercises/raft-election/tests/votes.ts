/** One vote for each server in each term, and a majority for each leader. What is wrong is told with the votes that show it. */
import type { Grading } from 'dsim/grading';
import { majorityOf, named, type Check, type Server } from './cluster.ts';
import type { Crash, Delivery, Election, Happening, History, Sending } from './history.ts';

/** In whose favor a server has voted, and when. */
interface Vote extends Happening {
  readonly candidate: number;
  /** The message that says so; a candidate needs none for its own vote. */
  readonly delivery?: Delivery;
}

/** Election Safety: a leader has the votes of a majority, and a term has at most one leader. */
export function fairElections(t: Grading, servers: number): Check {
  const leaders = new Map<number, Election>();
  let seen = 0;
  return (up, now, history) => {
    for (; seen < history.elections.length; seen++) {
      const election = history.elections[seen]!;
      expectMajority(t, servers, election, history);
      const first = leaders.get(election.term) ?? election;
      leaders.set(election.term, first);
      if (first.node !== election.node) failForTwo(t, first, election, history);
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
  noteVote(t, { ...election.began, candidate: node }, election.term);
  noteElection(t, election);
  t.note(`After its restart, server ${node} is in term ${term}.`, { node, at: now, value: `term ${term}` });
  t.expect.fail(
    `Server ${node} voted for itself and became the leader of term ${election.term}. Then it restarted in term ${term}, so it can vote in term ${election.term} again.${lossOf(crashes)}`,
    { expected: `term ${election.term} or later`, actual: `term ${term}`, at: 'RaftServer.onTimer' },
  );
}

/** Nobody can have voted who has not answered a request of this term. */
function expectMajority(t: Grading, servers: number, election: Election, history: History): void {
  const { node, term, got, answers } = election;
  const voters = new Set([node, ...answers.map(({ sent }) => sent.node)]);
  if (voters.size >= majorityOf(servers)) return;
  const last = got.at(-1);
  if (last) t.note(`Server ${node} gets ${say(last.sent)} from server ${last.sent.node}.`, { node, at: last.now });
  noteElection(t, election);
  const why = last ? reasonOf(election, last, servers, history) : reasonWithoutMessages(election, history);
  t.expect.fail(`Server ${node} has become the leader of term ${term} without a majority: ${why}.`, {
    expected: `votes of ${majorityOf(servers)} of ${servers} servers`,
    actual: `${voters.size}, with its own`,
    at: 'RaftServer.onMessage',
  });
}

/** Nothing has reached it in this term. So whatever made it the leader began in an earlier one. */
function reasonWithoutMessages({ node, term, began }: Election, history: History): string {
  return history.deliveriesTo(node, 0, began.step).length === 0
    ? 'nobody has voted for it'
    : `it has got no message in this term. If it was elected in an earlier one, it has entered term ${term} before it began to lead. Look at the term again after each wait`;
}

/** What it has counted although it is no vote of this term, or no further one. */
function reasonOf({ node, term, got, answers }: Election, last: Delivery, servers: number, history: History): string {
  const { sent } = last;
  const twice = answers.find((answer, at) => answers.findIndex((other) => other.sent.node === answer.sent.node) < at);
  if (twice && answers.length + 1 >= majorityOf(servers))
    return `server ${twice.sent.node} has answered more than once, and each answer was counted. Count voters, not messages`;
  const late = got.findLast((each) => each.sent.term < term && contentOf(each, term) === contentOf(last, term));
  if (late)
    return `it has counted what server ${late.sent.node} sent in term ${late.sent.term}. A vote counts only in its own term`;
  const asked = history.lastBetween(node, sent.node, sent.step);
  if (asked && asked.sent.term < term)
    return `it had asked server ${sent.node} for its vote in term ${asked.sent.term}. A vote is for the term of the request, even if the voter is in a later one by now`;
  if (asked && asked.term > term)
    return `server ${sent.node} was in term ${asked.term} already when it was asked for its vote in term ${term}. It has to refuse`;
  const voters = [...new Set([node, ...answers.map((answer) => answer.sent.node)])].sort();
  return `only ${named(voters.map((voter) => ({ node: voter })))} can have voted for it`;
}

/** Two majorities have a server in common, and it has voted twice. */
function failForTwo(t: Grading, first: Election, second: Election, history: History): never {
  const { term } = second;
  const details = {
    expected: `one leader in term ${term}`,
    actual: `server ${first.node}, then server ${second.node}`,
    at: 'RaftServer.onMessage',
  };
  const pairs = votesOf(first).flatMap((one) =>
    votesOf(second)
      .filter((other) => other.node === one.node)
      .map((other) => (one.step <= other.step ? ([one, other] as const) : ([other, one] as const))),
  );
  const [[one, other] = []] = pairs;
  if (!one || !other) t.expect.fail(`Two servers were elected in term ${term}.`, details);
  const crashes = history.crashes.filter(({ node, step }) => node === one.node && step > one.step && step < other.step);
  for (const vote of [one, other]) noteVote(t, vote, term);
  for (const election of [first, second]) noteElection(t, election);
  const refusal = [one, other].find(({ delivery }) => delivery && isRefusal(delivery));
  if (refusal)
    t.expect.fail(
      `Server ${refusal.candidate} has become the leader of term ${term} by counting an answer that is no vote: ${say(refusal.delivery!.sent)}.`,
      details,
    );
  const vote = ({ node, candidate }: Vote): string =>
    `voted for ${candidate === node ? 'itself' : `server ${candidate}`} in term ${term}`;
  t.expect.fail(
    `A server has one vote in each term. Server ${one.node} ${vote(one)}, ${crashes.length > 0 ? 'restarted, and' : 'and then'} ${vote(other)}.${crashes.length > 0 ? lossOf(crashes) : ''}`,
    details,
  );
}

/** Its own vote, and the answers that say the same as the one that made it the leader. */
function votesOf({ node, term, began, answers }: Election): readonly Vote[] {
  const last = answers.at(-1);
  return [
    { ...began, candidate: node },
    ...answers
      .filter((answer) => last && contentOf(answer, term) === contentOf(last, term))
      .map((delivery) => ({ ...delivery.sent, candidate: node, delivery })),
  ];
}

/** What a message says, whatever the term. */
function contentOf({ sent }: Delivery, term: number): string {
  return JSON.stringify(sent.message.content, (_key, value: unknown) =>
    value === term || value === sent.term ? 'term' : value,
  );
}

/** Learners write their answers as they like; most say no with `false`. */
function isRefusal({ sent }: Delivery): boolean {
  const text = JSON.stringify(sent.message.content);
  return text.includes('false') && !text.includes('true');
}

/** Why the first vote was gone after a crash. */
function lossOf(crashes: readonly Crash[]): string {
  const lost = crashes.flatMap((crash) => crash.lost);
  const keys = [...new Set(lost.map(({ key }) => `"${key}"`))].join(' and ');
  if (lost.length === 0) return ' Its first vote was not on the disk, or it did not read it when it restarted.';
  return lost.some(({ isSyncing }) => isSyncing)
    ? ` When it crashed, the sync of ${keys} had not finished.`
    : ` When it crashed, ${keys} had been written, but not synced.`;
}

function noteVote(t: Grading, { node, now, candidate, delivery }: Vote, term: number): void {
  if (!delivery) {
    t.note(`Server ${node} runs for election in term ${term} and votes for itself.`, { node, at: now });
    return;
  }
  const value = `vote for server ${candidate}`;
  t.note(`Server ${node} sends server ${candidate} its vote: ${say(delivery.sent)}.`, { node, at: now, value });
}

function noteElection(t: Grading, { node, now, term }: Election): void {
  t.note(`Server ${node} becomes the leader of term ${term}.`, { node, at: now, value: `leader of term ${term}` });
}

function say({ message }: Sending): string {
  return JSON.stringify(message.content);
}
