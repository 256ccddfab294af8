/** Tests two disturbances at once, while a replica that has missed a write comes back. */
import type { Disturb, Grading } from 'dsim/grading';
import { Round } from './round.ts';

const [ADA, BOB, EVE] = [0, 1, 2];

export function disturbInPairs(t: Grading): void {
  // Read repair hides a lost hint, so the first pass has no reads.
  for (const reads of [false, true]) t.pairs({ runs: 450, run: (t, disturb) => comeBack(t, disturb, reads) });
}

function comeBack(t: Grading, disturb: Disturb, reads: boolean): void {
  const round = new Round(t, { n: 3, r: 2, w: 2 });
  round.replicas.mishap = () => disturb.pick('lost', 'unanswered', 'slow');
  const events = {
    'next write': () => round.put(ADA),
    'other writer': () => round.put(BOB),
    ...(reads ? { read: () => round.get(BOB) } : { 'hand off': () => round.handOff(ADA) }),
  };
  const wait = (): void =>
    disturb.advance(120, events, () => {
      round.endCalls();
      return false;
    });
  round.change(1, 20);
  round.change(2, 'none');
  round.put(ADA);
  wait();
  if (!reads) {
    round.handOff(ADA);
    wait();
  }
  round.change(2, 5);
  if (reads) round.get(EVE);
  else round.handOff(ADA);
  wait();
  round.replicas.mishap = () => undefined;
  if (reads) round.get(EVE);
  round.expectAgreement();
}
