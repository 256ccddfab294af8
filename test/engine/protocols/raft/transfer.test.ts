import assert from 'node:assert/strict';
import type { RaftParameters } from '../../../../src/engine/protocols/raft/system.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { crash } from '../runs.ts';
import { answers, ask, CLIENT, cluster, firstLeader, leaders, sends } from './cluster.ts';

function parts(parameters: Partial<RaftParameters> = {}) {
  const leader = firstLeader(parameters);
  const [target = 0, ...others] = [0, 1, 2, 3, 4].filter((node) => node !== leader.id);
  return { leader: leader.id, term: leader.term, target, others };
}

describe('a handover', () => {
  for (const [title, parameters] of [
    ['', {}],
    [' though servers ask before they stand', { preVote: true }],
    [' though voters heed no candidates', { leaderStickiness: true }],
    [' though the leader has a lease', { reads: 'lease' }],
  ] as const) {
    it(`makes the wanted server the leader within a few messages${title}`, () => {
      const { term, target } = parts(parameters);
      const run = cluster([ask(1000, 'set x 1'), ask(1500, `transfer n${target + 1}`), ask(2000, 'get x')], parameters);
      run.advanceUntil(1600 * 1000);
      assert.deepEqual(leaders(run), [{ id: target, term: term + 1 }]);
      run.advanceUntil(3 * SECOND);
      assert.deepEqual(answers(run), [1, 'done', 1]);
      assert.equal(sends(run, 'TimeoutNow'), 1);
      assert.deepEqual(run.violations, []);
    });
  }

  it("is already done if the leader is the target, and refused if the target isn't a member", () => {
    const { leader } = parts({ spares: 1 });
    const run = cluster([ask(1000, `transfer n${leader + 1}`), ask(1500, 'transfer n5'), ask(2000, 'transfer n7')], {
      spares: 1,
    });
    run.advanceUntil(3 * SECOND);
    assert.deepEqual(answers(run), ['done', 'not-a-member', 'unknown-server']);
  });

  it("can't run at the same time as another one", () => {
    const { target, others } = parts();
    const [other = 0] = others;
    const run = cluster(
      [
        crash(900, target),
        ask(1000, `transfer n${target + 1}`, CLIENT),
        ask(1050, `transfer n${other + 1}`, CLIENT + 1),
      ],
      { clients: 2 },
    );
    run.advanceUntil(3 * SECOND);
    assert.deepEqual(answers(run), ['transfer-under-way', 'transfer-timed-out']);
  });
});
