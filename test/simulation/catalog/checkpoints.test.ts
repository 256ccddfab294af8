// @tag slow
/** Finds state that a process keeps outside of `state`, or changes where a checkpoint shares it. */
import assert from 'node:assert/strict';
import { chaosOf, drawRandomSchedule } from '#engine/sim/chaos.ts';
import { Random } from '#engine/sim/random.ts';
import { Simulator } from '#engine/sim/simulator.ts';
import type { System } from '#engine/sim/system.ts';
import { SECOND } from '#engine/sim/time.ts';
import { resolveValues } from '#simulation/catalog/parameters.ts';
import { simulations } from '#simulation/catalog/registry.ts';

const CHECKPOINTS = [10, 200, 500];
const STEPS = 800;

function advance(simulator: Simulator<unknown>, step: number): Simulator<unknown> {
  while (simulator.step < step && simulator.advance());
  return simulator;
}

function memoryOf({ nodes }: Simulator<unknown>): readonly unknown[] {
  return nodes.map(({ life }) => life?.capture?.());
}

function assertCheckpointsHold(system: System<unknown>): void {
  const nodes = system.nodes.map((_, node) => node);
  const schedule = drawRandomSchedule(
    Random.fromSeed(1),
    chaosOf('rough', { nodes, from: SECOND, until: 20 * SECOND }),
  );
  const start = () => new Simulator({ system, seed: 1, schedule });
  const whole = start();
  const taken = CHECKPOINTS.map((step) => {
    const checkpoint = advance(whole, step).capture();
    assert.ok(checkpoint, 'a process has no `capture`');
    const memory = checkpoint.nodes.map(({ process }) => process);
    return { checkpoint, memory, copy: structuredClone(memory) };
  });
  const end = memoryOf(advance(whole, STEPS));
  for (const { checkpoint, memory, copy } of taken) {
    const resumed = start();
    resumed.restore(checkpoint);
    assert.deepEqual(memoryOf(advance(resumed, STEPS)), end);
    assert.deepEqual(memory, copy);
  }
}

describe('a checkpoint of a simulation', () => {
  for (const definition of simulations.values()) {
    it(`never changes, and leads to the same end as the run: ${definition.type}`, () => {
      // The first choice of a simulation usually picks the kind of its processes, such as the store or the broker.
      const choice = definition.parameters.find((parameter) => parameter.unit === 'choice');
      for (const given of choice?.choices.map((_, option) => ({ [choice.name]: option })) ?? [{}])
        assertCheckpointsHold(definition.build(resolveValues(definition.parameters, given)));
    });
  }
});
