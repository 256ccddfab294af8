// @tag slow
import assert from 'node:assert/strict';
import { checkLinearizability } from '#engine/check/linearizability/check.ts';
import { keyValueStore } from '#simulation/catalog/consensus/key-value/model/history.ts';
import { APPLICATIONS, DISKS, INDEX } from '#simulation/catalog/amazon/s3-inside/model/layout.ts';
import { InsideSafety } from '#simulation/catalog/amazon/s3-inside/model/properties.ts';
import { s3InsideSystem } from '#simulation/catalog/amazon/s3-inside/model/system.ts';
import { Random } from '#engine/sim/random.ts';
import { Simulator } from '#engine/sim/simulator.ts';
import { SECOND } from '#engine/sim/time.ts';
import { seeds } from '#harness/seeds.ts';
import { crash, ms, notesIn, restart, runOf, tell } from '../../../models/runs.ts';
import { inOrder } from '../../../models/trials.ts';
import { faultedRegion } from './campaign.ts';

const [ANA, BEN] = APPLICATIONS;

/** A retried PUT can commit more than once, so each further version of it is a write of unknown outcome. */
function judge(seed: number, hasWitness: boolean) {
  const simulator = new Simulator({ ...faultedRegion(seed, hasWitness), seed });
  const safety = new InsideSafety();
  const [operations, commits, violated] = [new Map(), new Set<string>(), new Set<string>()];
  const isBusy = () =>
    simulator.now < 13 * SECOND || APPLICATIONS.some((node) => simulator.nodes[node].life.state.request);
  while (isBusy() && simulator.advance()) {
    assert.ok(simulator.now < 60 * SECOND, `seed ${seed}: requests are stuck`);
    for (const { property } of safety.afterStep(simulator)) violated.add(property);
    for (const { note, serial, key, value, data, entries } of simulator.lastNotes) {
      const id = `${simulator.lastNode}.${serial}`;
      const input = value === null ? { op: 'get', key } : { op: 'set', key, value: Number(value) };
      if (note === 'called') operations.set(id, { input, invoked: simulator.now });
      if (note === 'written') commits.add(data);
      if (note !== 'answered') continue;
      const output = operations.get(id).input.value ?? input.value ?? null;
      Object.assign(operations.get(id), { returned: simulator.now, output, data: entries[0]?.data });
    }
  }
  const repeated = [...commits].flatMap((data) => {
    const put = operations.get(data.split('.', 2).join('.'));
    return put.data === data ? [] : [{ ...put, returned: Infinity, output: undefined }];
  });
  // A request that its application gave up on has no result, and its commits are among the repeated ones.
  const answered = [...operations.values()].filter(({ returned }) => returned !== undefined);
  const history = [...answered, ...repeated].map((operation, process) => ({ ...operation, process }));
  return {
    violated: [...violated],
    isLinearizable: checkLinearizability(keyValueStore, history).kind === 'linearizable',
  };
}

/** The faults strike the nodes that both designs have, and destroy three disks and an index replica. */
function readAfterFaults(seed: number, hasWitness: boolean) {
  const random = Random.fromSeed(seed);
  const losses = [...[0, 1, 2].map(() => random.pick(DISKS)), random.pick(INDEX)].flatMap((node) => {
    const time = random.between(1_000, 12_000);
    return [crash(time, node), ms(time, { kind: 'lose-disk', node }), restart(time, node)];
  });
  const faults = faultedRegion(seed, false)
    .schedule.filter(({ action }) => action.kind !== 'command')
    .map(({ at, action }) => ({ at: at + SECOND, action }));
  const requests = [tell(0, ANA, 'put y kept'), tell(25_000, ANA, 'put z new'), tell(27_000, BEN, 'get y')];
  const system = s3InsideSystem({ hasWitness, reconfigures: true });
  const ran = runOf(system, inOrder(requests, faults, losses), 30 * SECOND);
  const [, put, get] = notesIn(ran, 'answered');
  return put?.status === 200 ? get?.value : 'no PUT';
}

describe('S3 under random faults', () => {
  it('is linearizable, loses no object, and ends every request', () => {
    for (let seed = 1; seed <= seeds(20); seed++)
      assert.deepEqual(judge(seed, true), { violated: [], isLinearizable: true }, `seed ${seed}`);
  });

  it('keeps every object that the design before 2020 keeps under the same faults, and recovers', () => {
    for (let seed = 1; seed <= seeds(12); seed++) {
      const [before, today] = [false, true].map((hasWitness) => readAfterFaults(seed, hasWitness));
      assert.equal(before, 'kept', `seed ${seed}, before 2020`);
      assert.equal(today, before, `seed ${seed}`);
    }
  });

  it('serves stale reads without the witness', () => {
    assert.deepEqual(judge(2, false), { violated: ['strong-reads'], isLinearizable: false });
  });
});
