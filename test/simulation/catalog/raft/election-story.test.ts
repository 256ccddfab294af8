import assert from 'node:assert/strict';
import { stepToNetworkView } from '../../../harness/network.ts';
import { createSession } from '../../../harness/sessions.ts';

describe('the story of a Raft election', () => {
  it('counts a vote once it has arrived, and not while it is in flight', async () => {
    const session = createSession('raft', { nodes: 3 });
    const countAt = async (title) => {
      await stepToNetworkView(session, title);
      return (await session.snapshot()).main.story.majority.nodes.length;
    };
    assert.deepEqual([await countAt(/votes for/), await countAt(/becomes leader/)], [1, 2]);
  });
});
