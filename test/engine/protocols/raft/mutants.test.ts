import assert from 'node:assert/strict';
import type { Violation } from '../../../../src/engine/check/monitor.ts';
import { RaftSafety } from '../../../../src/engine/protocols/raft/safety.ts';
import { Simulator } from '../../../../src/engine/sim/simulator.ts';
import { faultedCluster, hunt, huntBlindly } from './campaign.ts';
import { raftMutants, type RaftMutant } from './mutants.ts';

const SEEDS = 1000;

interface Found {
  readonly seed: number;
  readonly violation: Violation;
}

/** The first seed at which a hunt finds something, and what. */
function firstFound({ given, create }: RaftMutant, search: typeof hunt): Found {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { violation } = search(seed, given, create);
    if (violation) return { seed, violation };
  }
  return assert.fail(`${SEEDS} seeds did not catch it`);
}

/** Several tests need the same hunts. */
const caught = new Map<RaftMutant, Found>();

function firstCaught(mutant: RaftMutant): Found {
  const found = caught.get(mutant) ?? firstFound(mutant, hunt);
  caught.set(mutant, found);
  return found;
}

describe('Raft', () => {
  for (const mutant of raftMutants) {
    it(`is caught when broken: ${mutant.name}`, () => {
      const { seed, violation } = firstCaught(mutant);
      assert.ok(
        (mutant.breaks as readonly string[]).includes(violation.property),
        `seed ${seed} breaks ${violation.property}: ${violation.message}`,
      );
    });
  }

  describe("is caught by the clients' observations alone", () => {
    for (const mutant of raftMutants.filter(({ breaks }) =>
      breaks.every((property) => property === 'linearizability'),
    )) {
      it(`when broken: ${mutant.name}`, () => {
        assert.match(firstFound(mutant, huntBlindly).violation.message, /^No order explains what the clients saw/);
      });
    }
  });
});

describe("Raft's properties", () => {
  it('are checked the same way by a monitor that takes over from another one', () => {
    for (const mutant of raftMutants.filter(({ breaks }) => !breaks.includes('progress'))) {
      const { seed, violation } = firstCaught(mutant);
      const { given, create, name } = mutant;
      const { system, schedule } = faultedCluster(seed, given, create);
      const simulator = new Simulator({ system, seed, schedule });
      let monitor = new RaftSafety();
      let found: readonly Violation[] = [];
      while (found.length === 0 && simulator.advance()) {
        found = monitor.afterStep(simulator);
        if (simulator.step % 400 > 0) continue;
        const left = monitor.capture();
        monitor = new RaftSafety();
        monitor.restore(left);
      }
      assert.deepEqual([found[0]?.property, found[0]?.message], [violation.property, violation.message], name);
    }
  });
});
