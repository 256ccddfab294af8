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

  it('tell once that several followers reject a stale leader', async () => {
    const session = createSession('raft');
    await networkWhen(session, /becomes leader/);
    const { nodes } = await session.snapshot();
    const isLeader = ({ role }) => role === 'leader';
    const groups = [nodes.filter(isLeader), nodes.filter((node) => !isLeader(node))];
    await session.act({ kind: 'partition', groups: groups.map((group) => group.map(({ id }) => id)) });
    await networkWhen(session, /becomes leader/);
    const heartbeat = new RegExp(`${groups[0][0].name} sends heartbeats`);
    while (
      !heartbeat.test((await session.seek({ step: (await session.snapshot()).cursor.step + 1 })).telling.now.title)
    );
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
