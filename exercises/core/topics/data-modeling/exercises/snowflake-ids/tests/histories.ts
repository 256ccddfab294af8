/** Random calls, clock jumps and crashes, which may happen while other calls wait for the disk. */
import type { Draw, Grading, History } from 'dsim/grading';
import { HOUR, Machine } from './machine.ts';

export function callAtRandom(t: Grading): void {
  t.histories({ runs: 150, steps: 16, run });
}

function run(t: Grading, history: History): void {
  const machine = new Machine(t, history.random.integer(64));
  if (history.random.chance(0.3)) machine.stopClock();
  // Round numbers are where a reservation of timestamps ends.
  const jump = (random: Draw): number =>
    random.chance(0.5)
      ? random.pick([1_000, 2_000, 500, 100, HOUR]) + random.pick([0, -1, 1])
      : 1 + random.upTo(10_000);
  history.play({
    actions: {
      next: () => machine.start(1),
      'many calls': (random) => machine.start(random.pick([2, 3, 2, 3, 5, 64, 70])),
      ahead(random) {
        machine.moveClock(jump(random));
        return machine.start(random.pick([1, 0]));
      },
      back: (random) => machine.moveClock(-jump(random)),
      crash: () => machine.crash(),
    },
    pauses: [1, 1_000, 3_000],
  });
  machine.start(1);
  machine.finish();
}
