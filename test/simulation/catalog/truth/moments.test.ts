/** Moments that need exact timing, which random play seldom hits. */
import assert from 'node:assert/strict';
import { play } from '../inside.ts';

const sentencesOf = async (scenario, ...times) => (await play(scenario).read(...times)).map(({ sentence }) => sentence);

describe('the sentence off the prepared path', () => {
  it('tells a Raft follower’s catch-up in place of its restart', async () => {
    const [sentence] = await sentencesOf(
      `system raft { nodes 3, clients 1, start with-a-leader } until 2s view cluster
       at 500ms { crash n3 c1 does "set x 2" wait 1s restart n3 }`,
      1_700_000,
    );
    assert.match(sentence, /^n3 catches up with the leader/);
  });

  it('says that a promise came before the partition that has taken the majority', async () => {
    const played = play(`system paxos { latency-min 10ms, latency-max 10ms } until 200ms view cluster
      at 100ms { crash a1 p1 does "x" wait 15ms delay first promise from a3 by 10ms wait 10ms partition a2 from the rest }`);
    const [{ now }] = await played.read(played.noted('proposes')[0].at);
    assert.match(now.rule, /promise arrived before the partition, and still counts/);
  });

  it('doesn’t say that of a promise that came over a mended link', async () => {
    const played = play(`system paxos { latency-min 10ms, latency-max 10ms } until 200ms view cluster
      at 100ms { crash a1 partition a2 from the rest mend a2 to p1 mend p1 to a2 p1 does "x" }`);
    const [{ now }] = await played.read(played.noted('proposes')[0].at);
    assert.match(now.rule, /^A majority has promised/);
  });

  it('says why a participant that had aborted is back at its yes vote', async () => {
    const sentences = await sentencesOf(
      `system two-phase-commit { participants 2 } until 2s view cluster
       at 100ms { p2 does "T1" c does "T1" } at 1s { crash p1 } at 1500ms { restart p1 }`,
      1_000_000,
      1_500_000,
    );
    for (const sentence of sentences) assert.match(sentence, /had aborted T1, but an abort record isn’t forced/);
  });

  it('doesn’t say that of a participant whose vote never reached its disk', async () => {
    const [sentence] = await sentencesOf(
      `system two-phase-commit { participants 2, flaw votes-before-its-prepare-record-is-forced } until 2s view cluster
       at 100ms { p2 does "T1" c does "T1" } at 1s { crash p1 }`,
      1_000_000,
    );
    assert.match(sentence, /p1/);
    assert.doesNotMatch(sentence, /has the yes vote/);
  });
});
