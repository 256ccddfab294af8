import assert from 'node:assert/strict';
import { OPERATIONS, partitionsFor, unitsOf } from '../../../../src/engine/protocols/dynamodb/capacity.ts';
import { bestCut, keyName, KEYS } from '../../../../src/engine/protocols/dynamodb/key-space.ts';
import type { DynamoNote } from '../../../../src/engine/protocols/dynamodb/messages.ts';
import { StorageNode } from '../../../../src/engine/protocols/dynamodb/storage-node.ts';
import { dynamoSystem, rangesOf } from '../../../../src/engine/protocols/dynamodb/system.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { dynamoParameters } from '../../../../src/simulations/dynamodb/parameters.ts';
import { crash, ms, notesIn, tell } from '../runs.ts';
import { isAbout, rateOf, tableRun, type TableRun } from './tables.ts';

const KB = 1024;

const notes = <Kind extends DynamoNote['note']>({ run }: TableRun, kind: Kind) =>
  notesIn<DynamoNote, Kind>(run as never, kind);

function assertRate(
  { clients: [seconds = []] }: TableRun,
  count: 'served' | 'throttled',
  from: number,
  to: number,
  expected: number,
): void {
  const actual = rateOf(seconds, count, from, to);
  assert.ok(isAbout(actual, expected), `${actual} ${count} per second from ${from} s to ${to} s, not ${expected}`);
}

describe('capacity units', () => {
  it('round up to the next 4 KB or 1 KB for each item', () => {
    const costs = (bytes: number) => OPERATIONS.map((operation) => unitsOf(operation, bytes));
    assert.deepEqual(costs(1), [0.5, 1, 2, 1, 2]);
    assert.deepEqual(costs(4 * KB), [0.5, 1, 2, 4, 8]);
    assert.deepEqual(costs(4 * KB + 1), [1, 2, 4, 5, 10]);
  });

  it('are not defined for impossible items', () => {
    assert.throws(() => unitsOf('write', 400 * KB + 1), /up to 409600 bytes, not 409601/);
    assert.throws(() => unitsOf('write', 0), /not 0/);
  });

  it('decide how many partitions a table starts with', () => {
    assert.equal(partitionsFor({ read: 1, write: 1 }), 1);
    // The example of the paper, section 4.
    assert.equal(partitionsFor({ read: 1, write: 3_200 }), 4);
    assert.equal(partitionsFor({ read: 7_000, write: 1_000 }), 3);
  });
});

describe('the best cut of a range', () => {
  const all = { from: 0, to: KEYS };

  it('halves the load, not the keys', () => {
    const cut = bestCut(
      [
        { from: 0, to: 1_000, amount: 30 },
        { from: 1_000, to: KEYS, amount: 10 },
      ],
      all,
    );
    assert.ok(cut && Math.abs(cut.at - 667) <= 1 && cut.busierHalf < 0.501);
  });

  it('leaves a single item whole', () => assert.equal(bestCut([{ from: 5, to: 6, amount: 9 }], all)?.busierHalf, 1));

  it('respects the granularity', () => {
    assert.equal(bestCut([{ from: 256, to: 512, amount: 9 }], { from: 256, to: 512 }, 256), undefined);
    assert.equal(bestCut([{ from: 0, to: 1_024, amount: 9 }], all, 256)?.at, 512);
  });

  it("isn't possible if there is one key, or no load", () => {
    assert.equal(bestCut([{ from: 5, to: 6, amount: 9 }], { from: 5, to: 6 }), undefined);
    assert.equal(bestCut([], all), undefined);
  });

  it('names keys by hash and sort key', () => assert.equal(keyName(0x5a03), '5a:03'));
});

describe('a table in DynamoDB', () => {
  it('serves the provisioned throughput, wherever the keys are', () => {
    const even = tableRun({ throughput: { read: 10, write: 4_000 }, rate: 5_000 }, 60);
    assertRate(even, 'served', 10, 60, 4_000);
    assertRate(even, 'throttled', 10, 60, 1_000);
    assert.deepEqual(
      notes(even, 'throttled').map(({ reason }) => reason),
      ['provisioned-throughput'],
    );
    assert.deepEqual(even.run.violations, []);
  });

  it('has a limit for reads, too', () => {
    const strong = {
      throughput: { read: 10_000, write: 10 },
      pattern: 'one-item',
      rate: 8_000,
      itemBytes: 4 * KB,
    } as const;
    assertRate(tableRun({ ...strong, operation: 'strong read' }, 60), 'served', 10, 60, 3_000);
    assertRate(tableRun({ ...strong, operation: 'eventual read' }, 60), 'served', 10, 60, 6_000);
  });

  it('uses up to five minutes of saved capacity, and then throttles', () => {
    const burst = (idle: number) =>
      tableRun(
        {
          throughput: { read: 150, write: 1 },
          operation: 'strong read',
          itemBytes: 4 * KB,
          rate: 200,
          startsAt: idle * SECOND,
        },
        idle + 1_000,
      );
    for (const idle of [300, 700]) {
      const table = burst(idle);
      assertRate(table, 'served', idle, idle + 890, 200);
      assertRate(table, 'served', idle + 910, idle + 1_000, 150);
      assertRate(table, 'throttled', idle + 910, idle + 1_000, 50);
      assert.equal(notes(table, 'throttled').length, 1);
    }
    // Half the time to save gives half of the burst.
    assertRate(burst(150), 'served', 620, 700, 150);
  });

  it('charges transactions twice', () => {
    // Ten items of 1.5 KB cost 40 units: 25 such transactions a second.
    assertRate(
      tableRun(
        { throughput: { read: 10, write: 1_000 }, operation: 'transactional write', itemBytes: 1.5 * KB, rate: 500 },
        60,
      ),
      'served',
      10,
      60,
      250,
    );
  });

  it('gains nothing from splits if items are written in order', () => {
    assertRate(tableRun({ pattern: 'in-order', rate: 3_000 }, 1_200), 'served', 1_100, 1_200, 1_000);
  });

  it('gives clients that together want too much the same share each', () => {
    const command = tell(0, 1, 'load 100');
    const { clients } = tableRun(
      { clients: 2, throughput: { read: 10, write: 10_000 }, pattern: 'one-item', rate: 2_000 },
      100,
      { schedule: [command] },
    );
    const [large, small] = clients.map((seconds) => rateOf(seconds, 'served', 10, 100));
    assert.ok(
      isAbout(large!, (2_000 * 1_000) / 2_100) && isAbout(small!, (100 * 1_000) / 2_100),
      `${large} and ${small}`,
    );
  });

  it("throttles writes, but not reads, if the table's index lacks units", () => {
    const indexed = { throughput: { read: 1_000, write: 1_000, index: 400 }, rate: 1_000 };
    const writes = tableRun(indexed, 60);
    assertRate(writes, 'served', 15, 60, 400);
    assert.deepEqual(
      notes(writes, 'throttled').map(({ reason }) => reason),
      ['index-throughput'],
    );
    assertRate(tableRun({ ...indexed, operation: 'strong read' }, 60), 'served', 10, 60, 1_000);
  });

  describe('whose routers have to look up partitions', () => {
    const restart = (): Schedule => [crash(20_000, 1), ms(20_100, { kind: 'restart', node: 1 })];
    const load = { operation: 'eventual read', throughput: { read: 10_000, write: 1 }, rate: 10_000 } as const;
    const map = { tables: 20_000, capacity: 2_000, isRefreshed: false };

    it('doesn’t notice empty caches if each hit causes a lookup as well', () => {
      const table = tableRun({ ...load, map: { ...map, capacity: 11_000, isRefreshed: true } }, 60, {
        schedule: restart(),
      });
      assertRate(table, 'served', 21, 60, 10_000);
    });

    it('goes on without the metadata service as long as caches are warm', () => {
      const table = tableRun({ ...load, map }, 60, { schedule: [crash(20_000, 6)] });
      assertRate(table, 'served', 21, 60, 9_975);
    });
  });

  it('answers within a few milliseconds', () => {
    const [seconds = []] = tableRun({}, 60).clients;
    assert.deepEqual([...new Set(seconds.map(({ latency }) => latency))], [4_500]);
  });

  it('keeps the halves of a split through a crash, and serves again after it', () => {
    const storage = dynamoSystem(dynamoParameters({})).nodes.findIndex(({ name }) => name === 'storage2');
    const table = tableRun({ pattern: 'one-collection', rate: 1_500 }, 400, {
      schedule: [crash(350_000, storage), ms(360_000, { kind: 'restart', node: storage })],
    });
    const life = table.run.at(table.run.steps).nodes[storage]?.life;
    assert.ok(life instanceof StorageNode);
    assert.deepEqual(
      life.partitions.map(({ range }) => range.name),
      ['p2a', 'p2b'],
    );
    assertRate(table, 'served', 370, 390, 1_500);
  });

  it('needs far fewer steps for half an hour than a session may take', () => {
    assert.ok(tableRun({ clients: 3, rate: 3_000 }, 1_800).run.steps < 100_000);
  });

  it('reports invalid parameters', () => {
    assert.throws(() => dynamoSystem({ ...dynamoParameters({}), clients: 0 }), /at least one client, not 0/);
    assert.throws(
      () => dynamoSystem({ ...dynamoParameters({}), throughput: { read: 0, write: 5 } }),
      /at least one read unit per second, not 0/,
    );
  });
});

describe('the promises of a table', () => {
  it('cover all keys from the start', () => {
    const ranges = rangesOf({ throughput: { read: 1, write: 6_999 }, admission: 'global', partitions: 1 });
    assert.deepEqual([ranges[0]?.from, ranges.at(-1)?.to], [0, KEYS]);
    assert.ok(ranges.every(({ from }, position) => position === 0 || from === ranges[position - 1]?.to));
  });

  it('allow more partitions than the throughput needs, if told so', () => {
    const partitionsWith = (partitions: number): number =>
      rangesOf({ throughput: { read: 100, write: 3_500 }, admission: 'global', partitions }).length;
    assert.deepEqual([partitionsWith(1), partitionsWith(8)], [4, 8]);
  });
});
