import assert from 'node:assert/strict';
import { createSession } from '../../harness/sessions.ts';

const FORWARD = { skip: 'forward', limit: 60_000_000 };
const BACK = { skip: 'back', limit: 0 };

/** Three servers whose leader, n1, has just crashed. */
async function afterCrash() {
  const session = createSession('raft', { nodes: 3 });
  await session.seek({ time: 700_000 });
  await session.act({ kind: 'crash', node: 0 });
  return session;
}

async function titlesOf(session, target, count) {
  const titles = [];
  while (titles.length < count) titles.push((await session.seek(target)).telling.now.title);
  return titles;
}

describe('telling a run', () => {
  it('steps through an election without its heartbeats, and back the same way', async () => {
    const session = await afterCrash();
    const titles = await titlesOf(session, FORWARD, 4);
    assert.deepEqual(titles, [
      'n2 starts an election in term 2.',
      'n1 is down, and misses “RequestVote (term 2)” from n2.',
      'n3 votes for n2 in term 2.',
      'n2 becomes leader of term 2.',
    ]);
    assert.deepEqual(await titlesOf(session, BACK, 4), [...titles.slice(0, 3).toReversed(), 'n1 crashes.']);
  });

  it('skips a vote that arrives after the election is won', async () => {
    const session = createSession('raft', { nodes: 3 });
    const titles = await titlesOf(session, FORWARD, 5);
    assert.deepEqual(titles.slice(-2), ['n1 becomes leader of term 1.', 'n1 sends heartbeats.']);
  });

  it('steps to a heartbeat if nothing else lies ahead', async () => {
    const session = createSession('raft', { nodes: 3 });
    await session.seek({ time: 700_000 });
    assert.equal((await session.seek(FORWARD)).telling.now.title, 'n1 sends heartbeats.');
  });

  it('tells the latest milestone in a pause after a heartbeat', async () => {
    const { telling } = await createSession('raft', { nodes: 3 }).seek({ time: 700_000 });
    assert.equal(telling.now.title, 'n1 becomes leader of term 1.');
  });

  it('never steps past its limit', async () => {
    const session = await afterCrash();
    assert.ok((await session.seek({ skip: 'forward', limit: 720_000 })).cursor.time <= 720_000);
  });

  it('names the milestones on both sides of the cursor, and tells the latest one before it', async () => {
    const session = await afterCrash();
    await session.seek({ time: 2_000_000 });
    const { telling } = await session.seek({ time: 710_000 });
    assert.deepEqual(
      telling.milestones.map(({ text }) => text),
      ['n1 times out', 'n1 elected', 'n1 crashes', 'n2 times out', 'n2 elected'],
    );
    assert.equal(telling.latest.title, 'n1 crashes.');
  });
});
