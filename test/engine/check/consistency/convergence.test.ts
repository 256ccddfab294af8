import { checkConvergence } from '../../../../src/engine/check/consistency/convergence.ts';
import { examples } from '../../examples.ts';
import { historyOf } from './histories.ts';

function verdictOf(text: string): string {
  const [history, moment] = text.split(' from ');
  const verdict = checkConvergence(historyOf(history!), moment ? Number(moment) : undefined);
  if (verdict.kind === 'holds') return `holds ${JSON.stringify([...verdict.values])}`;
  if (verdict.kind !== 'violated') return verdict.kind;
  const told = verdict.disagreements.map(({ key, pattern, reads, message }) => {
    return `${pattern} of ${key} (${reads.map((read) => Object.values(read).join(' ')).join(', ')}): ${message}`;
  });
  return told.join(' ');
}

describe('eventual convergence', () => {
  examples(
    `
    holds if all reads agree in the end, whatever they returned before
      w x 1 | w x 2 | r x 1 @50, r x 2 @110, r y - @130 | r x 2 @120 from 100 → holds [["x",2],["y",null]]
      w x 1 | w x 2 | r x 1 @110, r x 2 @130 | r x 2 @120 from 100 → holds [["x",2]]
    is violated if two reads disagree, or if all return a value that nobody wrote
      w x 1 | w x 2 | r x 1 @120 | r x 2 @130, r y - @140 | r x 2 @110 from 100
        → divergence of x (2 1 2, 3 2 3, 4 2 5): Of x, process 2 reads 1, processes 3 and 4 read 2.
      w x 1 | w x 2 | r x 7 @110 | r x 7 @120 from 100
        → ThinAirRead of x (2 7 2, 3 7 3): All read 7 from x, which nobody has written.
    isn't an agreement on nothing if something is known to have been written
      w x 1 | w x 2 | r x - @110 | r x - @120 from 100
        → lost-write of x (2  2, 3  3): All find nothing in x, although it was written.
      w x 1 @0-Infinity | r x - @110 | r x - @120 from 100 → holds [["x",null]]
      w x 1 @0-Infinity | r x 1 @110 | r x - @120 from 100
        → divergence of x (1 1 1, 2  2): Of x, process 1 reads 1, process 2 reads null.
    is judged once the last write has returned, unless told otherwise
      w x 1 | w x 2 | r x 1 @5.5 | r x 2 @6 → holds [["x",2]]
      w x 1 | w x 2 | r x 1 @6 | r x 2 @6 → divergence of x (2 1 2, 3 2 3): Of x, process 2 reads 1, process 3 reads 2.
    is undecided if nobody has read, and isn't judged while something is being written
      w x 1 | r x 1 @50 from 100 → undecided
      w x 1 @150 from 100
        → RangeError: Operation 0 writes at 155, after the moment 100 from which on reads are to agree.
    `,
    verdictOf,
  );
});
