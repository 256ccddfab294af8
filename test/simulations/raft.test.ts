import assert from 'node:assert/strict';
import { createSession } from '../harness/sessions.ts';
import { learnerAfter } from './sessions.ts';

describe('the Raft simulation', () => {
  it('refuses commands that name a missing server', async () => {
    const learner = await learnerAfter('raft', { spares: 1 }, 'go 1');
    await assert.rejects(learner.follow('tell c1 add n7'), /There is no server n7: the servers are n1 to n6/);
    await assert.rejects(learner.follow('tell c1 members n1 x'), /a server is named n1, n2 and so on, not "x"/);
    await learner.follow('tell c1 add n6');
  });

  it('refuses a choice that it doesn’t have, and more readers than clients', async () => {
    const session = createSession('raft');
    await assert.rejects(
      session.configure({ reads: 3 }),
      /Reads is one of 0 \(through the log\), 1 \(read index\), 2 \(lease\), not 3/,
    );
    await assert.rejects(session.configure({ reads: 0.5 }), /not 0\.5/);
    await assert.rejects(
      session.configure({ readers: 2 }),
      /There are fewer clients \(1\) than read-only clients \(2\): raise one number, or lower the other\./,
    );
  });
});
