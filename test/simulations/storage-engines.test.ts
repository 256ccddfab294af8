import assert from 'node:assert/strict';
import { MILLISECOND, SECOND } from '../../src/engine/sim/time.ts';
import { createSession } from '../harness/sessions.ts';

const QUIET = { writes: 0, reads: 0 };
const [CLIENTS, LSM, BTREE] = [0, 1, 2];

describe('the simulation of storage engines', () => {
  it('shows the places of a row, before a checkpoint and after a crash', async () => {
    const session = createSession('storage-engines', QUIET);
    await session.seek({ time: 100 * MILLISECOND });
    await session.act({ kind: 'command', node: CLIENTS, command: 'write k1' });
    const fieldsOf = async (time: number) => {
      const { nodes } = await session.seek({ time });
      return nodes.slice(LSM).map(({ fields }) => fields.map(({ label, value }) => `${label}: ${value}`));
    };
    assert.deepEqual(await fieldsOf(SECOND), [
      ['k1: version 1', 'rows in memory: 1', 'files: 1', 'compaction: leveled'],
      ['k1: version 1', 'k1 on disk: version 0', 'changed pages: 1', 'log: 1 write'],
    ]);
    await session.act({ kind: 'crash', node: BTREE });
    await session.seek({ time: 2 * SECOND });
    await session.act({ kind: 'restart', node: BTREE });
    assert.deepEqual((await fieldsOf(3 * SECOND))[1], [
      'k1: version 1',
      'k1 on disk: version 1',
      'changed pages: 0',
      'log: 0 writes',
    ]);
    session.close();
  });

  it('follows a row through memory, log and disk, also while the engine is down', async () => {
    const session = createSession('storage-engines', { ...QUIET, engines: 2 });
    const tell = (node: number, command: string) => session.act({ kind: 'command', node, command });
    const placesAt = async (time: number): Promise<string[]> => {
      const { tables } = (await session.seek({ time })).elements;
      return tables.flatMap(({ rows }) => rows.map(({ name, cells }) => `${name}: ${cells.join(' | ')}`));
    };
    await session.seek({ time: 100 * MILLISECOND });
    await tell(CLIENTS, 'write k1');
    assert.deepEqual(await placesAt(200 * MILLISECOND), [
      'in memory: version 1 | version 0',
      // The copy of the page has k2 as well.
      'in the log: version 1 | version 0',
      'in its page on disk: version 0 | version 0',
    ]);
    await session.act({ kind: 'crash', node: 1 });
    assert.deepEqual(await placesAt(300 * MILLISECOND), [
      'in memory:  | ',
      'in the log: version 1 | version 0',
      'in its page on disk: version 0 | version 0',
    ]);
    await session.act({ kind: 'restart', node: 1 });
    assert.deepEqual(await placesAt(400 * MILLISECOND), [
      'in memory: version 1 | version 0',
      'in the log:  | ',
      'in its page on disk: version 1 | version 0',
    ]);
    // A millisecond after a checkpoint has begun, a crash would tear the page.
    await tell(CLIENTS, 'write k2');
    await session.seek({ time: 500 * MILLISECOND });
    await tell(1, 'checkpoint');
    assert.equal((await placesAt(501 * MILLISECOND)).at(-1), 'in its page on disk: being written | being written');
    session.close();
  });

  it('compares what both engines get done, and what it costs them', async () => {
    const session = createSession('storage-engines', { writes: 400 });
    const { elements } = await session.seek({ time: 10 * SECOND });
    const [lsm, btree] = elements.series.filter(({ chart }) => chart === 'Confirmed writes');
    assert.equal(lsm!.points.at(-1)![1], 400);
    assert.ok(btree!.points.at(-1)![1] < 250);
    const [table] = elements.tables;
    assert.deepEqual(table!.columns, ['lsm', 'btree']);
    const [written, read, copies] = table!.rows.map(({ cells }) => cells.map(Number));
    assert.ok(written![0]! < 10 && written![1]! > 40, String(written));
    assert.deepEqual(read, [1, 1]);
    assert.ok(copies![0]! > 1 && copies![1] === 1, String(copies));
    assert.deepEqual(
      elements.lanes.map(({ name }) => name),
      ['Level 0', 'Level 1', 'Level 2', 'Level 3', 'Level 4', 'Pages in memory'],
    );
    session.close();
  });
});
