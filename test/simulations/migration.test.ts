import assert from 'node:assert/strict';
import { SECOND } from '../../src/engine/sim/time.ts';
import { createSession } from '../harness/sessions.ts';

const QUIET = { load: 0, changes: 0, rows: 3 };
const [CUSTOMERS, APP1, APP2, APP3, OLD, NEW, BACKFILL] = [0, 1, 2, 3, 4, 5, 6];

describe('the simulation of a move to a new table', () => {
  it('shows both tables, and which of their rows are the same', async () => {
    const session = createSession('migration', QUIET);
    await session.seek({ time: SECOND });
    for (const node of [APP1, APP2, APP3]) await session.act({ kind: 'command', node, command: 'deploy write-both' });
    await session.act({ kind: 'command', node: CUSTOMERS, command: 'change k2' });
    const lanes = async (time: number) => {
      const { elements } = await session.seek({ time });
      return elements.lanes.map(({ entries }) => entries.map(({ mark, settled }) => `${mark}${settled ? '=' : ''}`));
    };
    assert.deepEqual(await lanes(2 * SECOND), [
      ['1', '2=', '1'],
      ['–', '2=', '–'],
    ]);
    await session.act({ kind: 'command', node: BACKFILL, command: 'copy' });
    assert.deepEqual(await lanes(4 * SECOND), [
      ['1=', '2=', '1='],
      ['1=', '2=', '1='],
    ]);
    session.close();
  });

  it('compares the servers by the experience of their customers', async () => {
    const session = createSession('migration', { load: 60, changes: 0 });
    await session.seek({ time: SECOND });
    await session.act({ kind: 'command', node: APP2, command: 'deploy read-new' });
    const { nodes, elements } = await session.seek({ time: 4 * SECOND });
    assert.deepEqual(elements.tables[0]!.rows, [
      { name: 'app1', cells: ['old-only', '20', '0', '0'] },
      { name: 'app2', cells: ['read-new', '0', '0', '20'] },
      { name: 'app3', cells: ['old-only', '20', '0', '0'] },
    ]);
    assert.deepEqual(
      elements.rates.map(({ from, to, perSecond }) => [from, to, perSecond]),
      [
        [APP1, OLD, 20],
        [APP2, NEW, 20],
        [APP3, OLD, 20],
      ],
    );
    assert.deepEqual(
      nodes.map(({ role }) => role),
      ['served', 'old-only', 'read-new', 'old-only', 'table', 'table', 'idle'],
    );
    await session.act({ kind: 'crash', node: APP1 });
    const { elements: later } = await session.seek({ time: 6 * SECOND });
    assert.deepEqual(
      later.tables[0]!.rows.map(({ cells }) => cells.join(' ')),
      ['down 0 0 0', 'read-new 0 0 20', 'old-only 20 0 0'],
    );
    session.close();
  });
});
