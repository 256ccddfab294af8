/** Random calls, compared with what vector clocks are by definition. */
import type { Draw, Grading } from 'dsim/grading';
import type { VectorClock } from './clocks.ts';
import { Process } from './process.ts';
import { expectRelation } from './relations.ts';
import { expectReconciled } from './versions.ts';

/** These are more processes than a solution would reserve fixed slots for. */
const NAMES = ['ann', 'bob', 'cat', 'dan', ...Array.from({ length: 796 }, (_, index) => `ann${index + 2}`)];

function drawClock(random: Draw, names: readonly string[], most: number): VectorClock {
  return Object.fromEntries(names.map((name) => [name, random.upTo(most)] as const).filter(([, count]) => count > 0));
}

/** Checks that one process among hundreds of others never forgets an entry. */
export function expectClocks(t: Grading): void {
  t.steps({
    runs: 20,
    steps: 30,
    // A step is a message whose clock may have hundreds of entries, or null for a local event.
    step: (random) =>
      random.pick([
        null,
        { first: random.integer(NAMES.length), others: random.upTo(NAMES.length), count: 1 + random.upTo(1_000_000) },
      ]),
    run(t, steps) {
      const ann = new Process(t, 'ann');
      for (const step of steps) {
        const names = step ? NAMES.slice(step.first, step.first + step.others + 1) : [];
        // No process knows more events of ann than she does herself.
        const sent = Object.fromEntries(names.filter((name) => name !== 'ann').map((name) => [name, step!.count]));
        if (step) ann.receive(sent);
        else ann.tick();
      }
    },
  });
}

/** Compares clocks of many processes, of which most entries are equal. */
export function expectRelations(t: Grading): void {
  t.steps({
    runs: 20,
    steps: 40,
    step: (random) => {
      const common = drawClock(random, NAMES.slice(0, 40), 1_000_000);
      const change = (): VectorClock => ({ ...common, [random.pick(['ann', 'bob', 'ann37'])]: random.upTo(1_000_000) });
      return [change(), change()] as const;
    },
    run(t, steps) {
      for (const [a, b] of steps) expectRelation(t, a, b);
    },
  });
}

/** Reconciles up to twenty versions in any order, some of them several times. */
export function expectVersions(t: Grading): void {
  const names = ['ann', 'bob', 'cat'];
  t.steps({
    runs: 100,
    steps: 20,
    step: (random): VectorClock => ({ ann: 1, ...drawClock(random, names, 3) }),
    run(t, clocks) {
      const textOf = (clock: VectorClock): string => `edit ${names.map((name) => clock[name] ?? 0).join('')}`;
      expectReconciled(
        t,
        clocks.map((clock) => ({ text: textOf(clock), clock })),
      );
    },
  });
}
