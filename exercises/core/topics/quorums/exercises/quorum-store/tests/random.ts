/** Tests reads, writes and handoffs, each while any other one waits, and while replicas come and go. */
import type { Grading, History } from 'dsim/grading';
import { Round } from './round.ts';

export function expectEveryWriteFound(t: Grading): void {
  t.histories({ runs: 150, steps: 16, run });
}

function run(t: Grading, history: History): void {
  const n = history.random.between(3, 5);
  const w = history.random.between(1, n);
  const clients = history.random.between(1, 3);
  const round = new Round(t, { n, w, r: n - w + 1 });
  round.replicas.mishap = () => history.pick('lost', 'unanswered', 'slow');
  history.play({
    actions: {
      put: (random) => round.put(random.integer(clients), random.chance(0.25)),
      get: (random) => round.get(random.integer(clients)),
      handOff: (random) => round.handOff(random.integer(clients)),
      replica: (random) => round.change(random.integer(n), random.pick([10, 'none', 1, 90, 'silent', 'none'])),
    },
    check: () => round.endCalls(),
    pauses: [250],
  });
  round.expectAgreement();
}
