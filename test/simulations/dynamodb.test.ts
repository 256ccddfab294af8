import assert from 'node:assert/strict';
import type { SimulationView } from '../../src/contract/simulation.ts';
import { SECOND } from '../../src/engine/sim/time.ts';
import { createSession } from '../harness/sessions.ts';

const lastOf = ({ elements }: SimulationView, name: string) =>
  elements.series.find((series) => series.name === name)?.points.at(-1)?.[1] ?? NaN;
const at = (seconds: number) => ({ time: seconds * SECOND });

/** A single item that clients want twice as often as one partition can serve it. */
const HOT_ITEM = { keys: 1, rate: 2_000, writeCapacity: 4_000, readCapacity: 100 };

describe('the simulation of a DynamoDB table', () => {
  it('shows served, throttled and saved units, and the duration of a request', async () => {
    const view = await createSession('dynamodb', HOT_ITEM).seek(at(120));
    assert.ok(Math.abs(lastOf(view, 'Served') - 1_000) < 10);
    assert.ok(Math.abs(lastOf(view, 'Throttled') - 1_000) < 10);
    assert.ok(lastOf(view, 'Latency') < 10_000);
    // The table has 3,000 units a second to spare, but no request can use them.
    assert.ok(lastOf(view, 'Burst credits') > 300_000);
    assert.equal(view.elements.series.find(({ name }) => name === 'Served')?.limit, 4_000);
    assert.equal(
      view.elements.series.find(({ name }) => name === 'Burst credits')?.meaning,
      "Unused write units that the table has saved, five minutes' worth at most.",
    );
  });

  it('shows the keys of a storage node that is down as unavailable', async () => {
    const session = createSession('dynamodb', HOT_ITEM);
    const { nodes } = await session.seek(at(30));
    const view = await session.act({ kind: 'crash', node: nodes.findIndex(({ name }) => name === 'storage2') });
    const ranges = view.elements.ranges[0]!.ranges;
    assert.deepEqual(
      ranges.filter(({ owner }) => owner === null).map(({ label, heat, note }) => [label, heat, note]),
      [['–', 0, 'unavailable']],
    );
    assert.equal(ranges.at(-1)?.to, 1);
  });

  it('keeps the charts of the longest run small', async () => {
    const { elements, cursor } = await createSession('dynamodb', { clients: 3 }).seek(at(2_400));
    assert.equal(cursor.time, 2_400 * SECOND);
    assert.ok(elements.series.every(({ points }) => points.length <= 200));
  });
});
