import assert from 'node:assert/strict';
import * as v from 'valibot';
import { ElementsView, NO_ELEMENTS } from '../../src/contract/elements.ts';
import { Run } from '../../src/engine/sim/run.ts';
import type { Schedule } from '../../src/engine/sim/schedule.ts';
import { hashRingSimulation } from '../../src/simulations/hash-ring/definition.ts';
import { valuesOf } from '../../src/simulations/parameters.ts';
import { tell } from '../engine/protocols/runs.ts';

const OPERATOR = 6;
const nameOf = (node: number | null) =>
  ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'admin', 'app'][node ?? -1] ?? 'the network';

function ringAt(time: number, schedule: Schedule, changes = {}) {
  const values = valuesOf(hashRingSimulation.parameters, changes);
  const run = new Run({ system: hashRingSimulation.build(values), seed: 1, schedule });
  run.advanceUntil(time);
  return { run, moment: { simulator: run.at(run.steps), values, nameOf, trace: run.trace, step: run.steps } };
}

describe('the simulation of a hash ring', () => {
  it('shows the owners of all keys, now and after a change, without gaps', () => {
    const { moment } = ringAt(1_500_000, [tell(1_000, OPERATOR, 'add n6')]);
    const { ranges } = v.parse(ElementsView, { ...NO_ELEMENTS, ...hashRingSimulation.elements?.(moment) });
    assert.deepEqual(
      ranges.map(({ name }) => name),
      ['Ring', 'Next ring'],
    );
    for (const { ranges: parts } of ranges)
      assert.deepEqual([...parts.map(({ from }) => from), 1], [0, ...parts.map(({ to }) => to)]);
    assert.deepEqual(
      ranges.map(({ ranges: parts }) => parts.some(({ label }) => label === 'n6')),
      [false, true],
    );
  });
});
