/** Tests two more requests or crashes, in the middle of the syncs of two requests that overlap. */
import type { Disturb, Grading } from 'dsim/grading';
import { Transcript, type Proposal } from './transcript.ts';

const [LOW, MIDDLE, HIGH, LAST] = [900, 1_000, 2_000, 10_000].map((ballot, index): Proposal => ({
  ballot,
  value: 'wxyz'[index]!,
})) as [Proposal, Proposal, Proposal, Proposal];

const A_YEAR = 365 * 86_400_000;

type Method = 'prepare' | 'accept';

export function disturbInPairs(t: Grading): void {
  for (const first of ['prepare', 'accept'] as const)
    for (const second of ['prepare', 'accept'] as const)
      t.pairs({ runs: 500, run: (t, disturb) => overlap(t, disturb, first, second) });
}

function overlap(t: Grading, disturb: Disturb, first: Method, second: Method): void {
  const transcript = new Transcript(t);
  let acceptor = t.learner.create('Acceptor', t.learner.store);
  const ask = (method: Method, proposal: Proposal) => transcript.ask(acceptor, { method, proposal });
  ask(first, LOW);
  t.advance(0.5);
  ask(second, MIDDLE);
  disturb.advance(10, {
    crash() {
      transcript.crash();
      acceptor = t.learner.create('Acceptor', t.learner.store);
    },
    'a long silence': () => t.advance(A_YEAR),
    repeated: () => ask(second, MIDDLE),
    late: () => ask('accept', LOW),
    prepare: () => ask('prepare', HIGH),
    accept: () => ask('accept', HIGH),
  });
  // The answers show what the acceptor has promised and accepted.
  for (const [method, proposal] of [
    ['accept', LOW],
    ['prepare', MIDDLE],
    ['prepare', LAST],
  ] as const) {
    ask(method, proposal);
    transcript.awaitAnswers();
  }
}
