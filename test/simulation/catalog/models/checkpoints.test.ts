// @tag slow
import { FAULTED_RUNS } from './faulted-runs.ts';
import { assertGoesOnFromCopies } from './runs.ts';

describe('a run with faults', () => {
  for (const [name, { draw, seeds, interrupted = seeds, until }] of Object.entries(FAULTED_RUNS)) {
    it(`continues from any copy of its state: ${name}`, () => {
      for (let seed = 1; seed <= interrupted; seed++) {
        const { system, schedule } = draw(seed);
        assertGoesOnFromCopies(system, schedule, seed, until);
      }
    });
  }
});
