import assert from 'node:assert/strict';
import { MILLISECOND, SECOND } from '../../src/engine/sim/time.ts';
import { createSession } from '../harness/sessions.ts';

describe('the simulation of transactions', () => {
  it('shows the versions in a snapshot, and why a transaction is refused', async () => {
    const session = createSession('isolation', { isolation: 2, retries: 1 });
    const during = await session.seek({ time: 110 * MILLISECOND });
    assert.deepEqual(
      during.elements.lanes.map(({ name, entries, cursors }) => [
        name,
        entries.map(({ mark, settled }) => (settled ? mark : `(${mark})`)).join(' '),
        cursors.map((cursor) => `${cursor.name} at ${cursor.position}`).join(', '),
      ]),
      [['balance', '100 (20)', 'T1 at 1, T2 at 1']],
    );
    const { elements, violations } = await session.seek({ time: SECOND });
    assert.deepEqual(
      elements.operations.flatMap(({ label, problem }) => (problem ? [`${label}: ${problem.why}`] : [])),
      ['write balance: balance has changed since T1’s snapshot, and the first to commit wins.'],
    );
    assert.equal(elements.verdict!.summary, 'Serializable so far');
    assert.deepEqual(violations, []);
    session.close();
  });

  it('shows which transactions wait for each other', async () => {
    const session = createSession('isolation', { example: 5, isolation: 5 });
    const tell = (node: number, command: string) => session.act({ kind: 'command', node, command });
    await tell(0, 'begin, write balance = 1');
    await session.seek({ time: 100 * MILLISECOND });
    await tell(1, 'begin, read balance');
    const { nodes, elements } = await session.seek({ time: 200 * MILLISECOND });
    assert.deepEqual(
      nodes.map(({ standing }) => standing),
      [[], ['c2 is waiting for database to answer “read balance”.'], ['T2 waits until T1 ends.']],
    );
    assert.deepEqual(elements.operations.at(-1), {
      id: 3,
      client: 1,
      label: 'read balance',
      result: null,
      from: elements.operations.at(-1)!.from,
      to: null,
      problem: null,
    });
    session.close();
  });

  it('shows the transactions of the moment, and those before them on request', async () => {
    const session = createSession('isolation');
    const shownAt = async (time: number): Promise<string[]> => {
      const { operations, verdict } = (await session.seek({ time })).elements;
      const shown = operations.flatMap(({ isOver, label, problem }) =>
        isOver ? [] : [problem ? `⊘ ${label}` : label],
      );
      return [verdict!.summary, ...shown];
    };
    assert.deepEqual((await shownAt(SECOND)).slice(0, 2), ['Lost update between T1 and T2', 'begin']);
    await session.act({ kind: 'command', node: 2, command: 'isolation snapshot' });
    await session.act({ kind: 'command', node: 0, command: 'begin, read balance for update, wait 50 ms' });
    assert.deepEqual(await shownAt(1040 * MILLISECOND), [
      'Lost update earlier, between T1 and T2',
      'begin',
      'read balance (lock)',
    ]);
    // The next attempt of a refused transaction is a new one.
    await session.seek({ time: 1100 * MILLISECOND });
    const slow = 'begin, read balance, wait 200 ms, write balance = 7, commit';
    await session.act({ kind: 'command', node: 1, command: slow });
    await session.seek({ time: 1200 * MILLISECOND });
    await session.act({ kind: 'command', node: 0, command: 'write balance = 5, commit' });
    assert.deepEqual((await shownAt(2 * SECOND)).slice(1), ['begin', 'read balance', 'write balance = 7', 'commit']);
    session.close();
  });
});
