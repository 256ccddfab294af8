/** Restarts long after the last sync has ended, so only the saved value and its use can be at fault. */
import type { Grading } from 'dsim/grading';
import { explainSkip } from './diagnosis.ts';
import { timestampOf } from './ids.ts';
import { HOUR, Machine } from './machine.ts';

/** Restarts with a clock that is behind. @returns how far the timestamp skips past that of the `last` ID */
function restart(t: Grading, machine: Machine, last: number, times = 1): number {
  machine.moveClock(-2 * HOUR);
  for (let crashes = 0; crashes < times; crashes++) {
    t.advance(10);
    machine.crash();
  }
  const skipped = timestampOf(machine.next()) - timestampOf(last);
  const { message, hint } = explainSkip(skipped, times);
  t.expect.ok(skipped <= 2_000, message, { hint, evidence: () => machine.citeLatest() });
  return skipped;
}

export function restartAtRest(t: Grading): void {
  /** Makes an ID, and more of them after the clock has jumped. Then it restarts. */
  const play = (jump: number, calls: number): number => {
    let skipped = 0;
    t.seeds(1, (t) => {
      const machine = new Machine(t, 7);
      machine.stopClock();
      let last = machine.next();
      if (jump > 0) machine.moveClock(jump);
      for (let call = 0; call < calls; call++) last = machine.next();
      skipped = restart(t, machine, last);
    });
    return skipped;
  };
  // The first skip shows where this generator's reservation ends.
  const reserved = play(0, 0);
  for (const jump of [20, HOUR, reserved - 1, reserved, reserved + 1]) play(jump, 2);
  play(reserved - 2, 4 * 64);

  t.seeds(10, (t) => {
    const machine = new Machine(t, t.random.integer(64));
    // A restart without a call gives no reason to skip further.
    for (const times of [1, 1, 3, 5]) {
      machine.next();
      machine.moveClock(t.random.between(1, 900));
      restart(t, machine, machine.next(), times);
    }
  });
}
