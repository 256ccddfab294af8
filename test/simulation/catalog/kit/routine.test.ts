import assert from 'node:assert/strict';
import { networkWhen } from '../../../harness/network.ts';
import { createSession } from '../../../harness/sessions.ts';

/** The titles of the next steps, up to and without the one that matches. */
async function stepsUntil(session, last) {
  const titles = [];
  for (;;) {
    const { title } = (await session.seek({ skip: 'forward', limit: 60_000_000 })).telling.now;
    if (last.test(title) || titles.length > 20) return titles;
    titles.push(title);
  }
}

describe('the steps that matter', () => {
  it('tell once that a crashed node misses the same message from several senders', async () => {
    const session = createSession('two-phase-commit');
    await session.seek({ time: 1000 });
    await session.act({ kind: 'command', node: 0, command: 'T1' });
    await networkWhen(session, /votes yes/);
    await session.act({ kind: 'crash', node: 0 });
    const titles = await stepsUntil(session, /in doubt/);
    assert.equal(titles.filter((title) => title.startsWith('Not delivered')).length, 1, titles.join('\n'));
  });

  it('tell once that several participants ask for the same decision', async () => {
    const session = createSession('two-phase-commit');
    await session.seek({ time: 1000 });
    await session.act({ kind: 'command', node: 0, command: 'T1' });
    await networkWhen(session, /votes yes/);
    await session.act({ kind: 'crash', node: 0 });
    await networkWhen(session, /in doubt/);
    assert.deepEqual(await stepsUntil(session, /Not delivered/), []);
  });

  it('tell once that several followers reject a stale leader', async () => {
    const [N1, CLIENT] = [0, 5];
    const session = createSession('raft', { clients: 1 });
    await networkWhen(session, /n1 becomes leader/);
    await session.act({
      kind: 'partition',
      groups: [
        [N1, CLIENT],
        [1, 2, 3, 4],
      ],
    });
    await session.act({ kind: 'command', node: CLIENT, command: 'set x 1' });
    await networkWhen(session, /becomes leader/);
    const [{ id: leader }] = (await session.snapshot()).nodes.filter(({ id, role }) => role === 'leader' && id !== N1);
    await session.seek({ time: (await session.snapshot()).cursor.time + 30_000 });
    // The new leader stays away, so that the old one can only learn of its term from a rejection.
    await session.act({ kind: 'crash', node: leader });
    await session.act({ kind: 'heal' });
    const titles = await stepsUntil(session, /steps down/);
    assert.equal(titles.filter((title) => title.includes('rejects')).length, 1, titles.join('\n'));
  });

  it('include the last heartbeat of a crashed leader, and no other', async () => {
    const session = createSession('raft');
    await networkWhen(session, /sends heartbeats/);
    const leader = (await session.snapshot()).nodes.find(({ role }) => role === 'leader');
    await session.act({ kind: 'crash', node: leader.id });
    const titles = await stepsUntil(session, /starts an election/);
    assert.equal(titles.filter((title) => title.includes('receives heartbeat')).length, 1, titles.join('\n'));
  });
});
