// @tag slow
import assert from 'node:assert/strict';
import { checkLinearizability } from '#engine/check/linearizability/check.ts';
import { APPLICATIONS, FIRST_ROUTE, STORAGE_NODES } from '#simulation/catalog/amazon/dynamodb-inside/model/layout.ts';
import { InsideSafety } from '#simulation/catalog/amazon/dynamodb-inside/model/properties.ts';
import { dynamoInsideSystem } from '#simulation/catalog/amazon/dynamodb-inside/model/system.ts';
import { keyValueStore } from '#simulation/catalog/consensus/key-value/model/history.ts';
import { Random } from '#engine/sim/random.ts';
import { Simulator } from '#engine/sim/simulator.ts';
import { SECOND } from '#engine/sim/time.ts';
import { insideParameters } from '#simulation/catalog/amazon/dynamodb-inside/parameters.ts';
import { seeds } from '#harness/seeds.ts';
import { crash, ms, notesIn, restart, runOf, tell } from '../../../models/runs.ts';
import { inOrder } from '../../../models/trials.ts';
import { faultedPartition, FAULTS_END } from './campaign.ts';

/** Each attempt is an operation of its own, whose outcome is unknown unless it was answered. */
function attemptsOf(seed: number) {
  const { system, schedule } = faultedPartition(seed);
  const lastReads = APPLICATIONS.map((node) => tell(75_000, node, 'get x'));
  const simulator = new Simulator({ system, seed, schedule: inOrder(schedule, lastReads) });
  const safety = new InsideSafety();
  const attempts = new Map();
  while (simulator.nextTime < FAULTS_END + 45 * SECOND && simulator.advance()) {
    assert.deepEqual(safety.afterStep(simulator), [], `seed ${seed}`);
    for (const { note, client, serial, command, value, why } of simulator.lastNotes) {
      const id = `${client}.${serial}`;
      if (note === 'called')
        attempts.set(id, { process: simulator.step, input: command, invoked: simulator.now, returned: Infinity });
      if (note === 'answered') Object.assign(attempts.get(id), { returned: simulator.now, output: value });
      if (note === 'failed' && why === 'no-route') attempts.delete(id);
    }
  }
  return [...attempts.values()];
}

/**
 * Causes outages that last long enough for replacements, one of which destroys a disk. Then it reads, with all nodes
 * up.
 */
function readAfterOutages(seed: number, addsLogReplicas: boolean) {
  const random = Random.fromSeed(seed);
  const outages = Array.from({ length: 6 }, (_, index) => {
    const [node, from] = [random.pick(index < 4 ? FIRST_ROUTE.members : STORAGE_NODES), random.between(1_000, 40_000)];
    const loss = index === 0 ? [ms(from, { kind: 'lose-disk', node })] : [];
    return [crash(from, node), ...loss, restart(from + random.between(1_000, 20_000), node)];
  });
  const [writer, reader] = APPLICATIONS;
  const system = dynamoInsideSystem({ ...insideParameters({}), addsLogReplicas });
  const schedule = inOrder([tell(0, writer, 'set x 1'), tell(75_000, reader, 'get x')], ...outages);
  return notesIn(runOf(system, schedule, 85 * SECOND), 'answered')[1]?.value;
}

describe('a DynamoDB partition under random faults', () => {
  it('keeps its item and recovers with log replicas wherever it does with full copies', () => {
    for (let seed = 1; seed <= seeds(20); seed++)
      assert.deepEqual([readAfterOutages(seed, false), readAfterOutages(seed, true)], [1, 1], `seed ${seed}`);
  });

  it('is linearizable, loses no acknowledged write, and serves again afterward', () => {
    for (let seed = 1; seed <= seeds(20); seed++) {
      const attempts = attemptsOf(seed);
      assert.notEqual(attempts.at(-1).returned, Infinity, `seed ${seed}: the last read failed`);
      assert.equal(checkLinearizability(keyValueStore, attempts).kind, 'linearizable', `seed ${seed}`);
    }
  });
});
