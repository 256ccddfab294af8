import assert from 'node:assert/strict';
import type { SimulationView } from '../../src/contract/simulation.ts';
import { SECOND } from '../../src/engine/sim/time.ts';
import { createSession } from '../harness/sessions.ts';

const nodeNamed = ({ nodes }: SimulationView, name: string) => nodes.find((node) => node.name === name)!;
const lastOf = ({ elements }: SimulationView, name: string) =>
  elements.series.find((series) => series.name === name)?.points.at(-1)?.[1] ?? NaN;
const at = (seconds: number) => ({ time: seconds * SECOND });

describe('the simulation of Lambda', () => {
  it('keeps throttled messages of a queue, and backs off', async () => {
    const queue = { source: 3, rate: 0, initialization: 0, reserved: 10, duration: SECOND };
    const session = createSession('lambda', queue);
    await session.act({ kind: 'command', node: 0, command: 'send 2000' });
    const view = await session.seek(at(60));
    assert.deepEqual(
      nodeNamed(view, 'sqs')
        .fields.slice(0, 2)
        .map(({ label, value }) => [label, value]),
      [
        ['handled', '2,000'],
        ['dead letters', '0'],
      ],
    );
  });

  it('calls a function less often while it fails for everything from a queue', async () => {
    const failing = { source: 3, rate: 0, timeout: SECOND, duration: 2 * SECOND };
    const session = createSession('lambda', failing);
    await session.act({ kind: 'command', node: 0, command: 'send 100000' });
    assert.ok(lastOf(await session.seek(at(60)), 'Concurrency') < 20);
  });
});
