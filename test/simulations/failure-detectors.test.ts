import assert from 'node:assert/strict';
import * as v from 'valibot';
import { ElementsView, NO_ELEMENTS } from '../../src/contract/elements.ts';
import { Run } from '../../src/engine/sim/run.ts';
import type { Schedule } from '../../src/engine/sim/schedule.ts';
import { SECOND } from '../../src/engine/sim/time.ts';
import { detectorsSimulation } from '../../src/simulations/failure-detectors/definition.ts';
import { valuesOf } from '../../src/simulations/parameters.ts';
import { ms } from '../engine/protocols/runs.ts';

const nameOf = (node: number | null) => (node === null ? 'the network' : `n${node + 1}`);

/** One member is paused for so long that it is declared dead. Another one crashes. */
const FAULTS: Schedule = [
  ms(10_000, { kind: 'pause', node: 2 }),
  ms(20_000, { kind: 'resume', node: 2 }),
  ms(22_000, { kind: 'crash', node: 3 }),
];

function clusterAt(time: number, detector: number) {
  const values = valuesOf(detectorsSimulation.parameters, { detector });
  const run = new Run({ system: detectorsSimulation.build(values), seed: 1, schedule: FAULTS });
  run.advanceUntil(time);
  return { run, moment: { simulator: run.at(run.steps), values, nameOf, trace: run.trace, step: run.steps } };
}

describe('the simulation of failure detectors', () => {
  it('distinguishes false alarms from right ones, which no member can', () => {
    const { moment } = clusterAt(40 * SECOND, 0);
    const { series } = v.parse(ElementsView, { ...NO_ELEMENTS, ...detectorsSimulation.elements?.(moment) });
    const [detection, wrong] = series;
    assert.equal(wrong?.points.at(-1)?.[1], 5);
    assert.equal(detection?.points.length, 5);
    const { simulator } = clusterAt(15 * SECOND, 0).moment;
    assert.deepEqual(detectorsSimulation.standing?.(simulator.nodes[0]!, { ...moment, simulator }), [
      'It believes that n3 is dead. In fact, n3 is only paused.',
    ]);
  });
});
