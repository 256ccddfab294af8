/** Longer histories of one acceptor, in which any request may come while others wait for the disk. */
import type { Grading, History } from 'dsim/grading';
import { Transcript, type Proposal } from './transcript.ts';

const BALLOTS = [9, 10, 20, 21, 100] as const;
/** A ballot above all others, so the answer to it shows what the acceptor has accepted. */
const LAST = 900;

export function askAtRandom(t: Grading): void {
  t.histories({ runs: 120, steps: 8, run });
}

function run(t: Grading, history: History): void {
  const transcript = new Transcript(t);
  let acceptor = t.learner.create('Acceptor', t.learner.store);
  const proposalOf = (ballot: number): Proposal => ({ ballot, value: ballot % 2 === 0 ? 'x' : 'y' });
  const ask = (method: 'prepare' | 'accept', ballot: number) =>
    transcript.ask(acceptor, { method, proposal: proposalOf(ballot) });
  history.play({
    actions: {
      prepare: (random) => ask('prepare', random.pick(BALLOTS)),
      accept: (random) => ask('accept', random.pick(BALLOTS)),
      crash() {
        transcript.crash();
        acceptor = t.learner.create('Acceptor', t.learner.store);
      },
    },
    check: () => transcript.look(),
  });
  // From the lowest ballot up, the answers show what the acceptor has promised.
  for (const ballot of [...BALLOTS, LAST]) {
    ask('prepare', ballot);
    transcript.awaitAnswers();
  }
}
