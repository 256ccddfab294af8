import assert from 'node:assert/strict';
import type { RaftParameters, ServerFactory } from '../../../../src/engine/protocols/raft/system.ts';
import type { RaftServer } from '../../../../src/engine/protocols/raft/server.ts';
import type { Run } from '../../../../src/engine/sim/run.ts';
import type { RaftMessage } from '../../../../src/engine/protocols/raft/messages.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { restart, partition, ms } from '../runs.ts';
import { answers, ask, CLIENT, cluster, completions, firstLeader, leaders, notes, servers } from './cluster.ts';
import { raftMutants } from './mutants.ts';

/** Three members, n1 to n3, and two servers that wait to be added. */
const spare = (schedule: Schedule, parameters: Partial<RaftParameters> = {}, seed = 1) =>
  cluster(schedule, { spares: 2, ...parameters }, seed);

function committed(run: Run<RaftMessage>): RaftServer[] {
  return servers(run).filter(({ membership }) => membership.isCommitted);
}

describe('membership', () => {
  for (const changes of ['single', 'joint'] as const) {
    describe(changes === 'single' ? 'one server at a time' : 'with joint consensus', () => {
      it('confirms changes that have already been made', () => {
        const run = spare([ask(1000, 'members n1 n2 n3'), ask(1500, 'add n2'), ask(2000, 'remove n4')], { changes });
        run.advanceUntil(3 * SECOND);
        assert.deepEqual(answers(run), ['done', 'done', 'done']);
        assert.deepEqual(notes(run, 'configuration'), []);
      });

      it('refuses impossible changes', () => {
        // n5 is the last server there is.
        const run = spare([ask(1000, 'add n6'), ask(1500, 'members n1 n6')], { changes });
        run.advanceUntil(3 * SECOND);
        assert.deepEqual(answers(run), ['unknown-server', 'unknown-server']);
        const alone = cluster([ask(1000, 'remove n1', 1)], { servers: 1, changes });
        alone.advanceUntil(3 * SECOND);
        assert.deepEqual(answers(alone), ['no-member-left']);
      });

      it('gives up on a missing server', () => {
        const run = spare([ms(500, { kind: 'crash', node: 3 }), ask(1000, 'add n4'), ask(1100, 'add n5')], { changes });
        run.advanceUntil(3 * SECOND);
        assert.deepEqual(answers(run), ['not-caught-up', 'done']);
        assert.deepEqual(servers(run)[0]?.membership.configuration, [[0, 1, 2, 4]]);
      });

      it('continues a change whose leader crashed in the middle of it', () => {
        let unfinished = 0;
        for (let crash = 0; crash <= 60; crash += 4) {
          const old = firstLeader({ spares: 2, changes });
          const run = spare(
            [ask(1000, 'add n4'), ms(1010 + crash, { kind: 'crash', node: old.id }), restart(2500, old.id)],
            { changes },
          );
          run.advanceUntil(1010 * 1000 + crash * 1000);
          if (completions(run).length === 0) unfinished++;
          run.advanceUntil(8 * SECOND);
          assert.deepEqual(answers(run), ['done'], `crash after ${crash} ms`);
          const members = committed(run).filter(({ membership }) => membership.isMember);
          assert.deepEqual(
            members.map(({ membership }) => membership.configuration),
            [0, 1, 2, 3].map(() => [[0, 1, 2, 3]]),
          );
          assert.deepEqual(run.violations, []);
        }
        assert.ok(unfinished >= 5);
      });

      it('falls back on the previous configuration if the latest one was removed from the log', () => {
        const old = firstLeader({ spares: 2 });
        const rest = [0, 1, 2, 3].filter((node) => node !== old.id);
        const run = spare(
          [
            partition(1000, [old.id, 4, CLIENT], rest),
            ask(900, 'set x 1'),
            ask(1010, 'add n5'),
            partition(3000, [old.id, 4], [...rest, CLIENT]),
            ask(3010, 'set x 2'),
            ms(5000, { kind: 'heal' }),
          ].sort((one, other) => one.at - other.at),
          { changes },
        );
        run.advanceUntil(2900 * 1000);
        const stale = servers(run)[old.id];
        assert.deepEqual(
          [stale?.membership.configuration, stale?.membership.isCommitted],
          [
            changes === 'single'
              ? [[0, 1, 2, 4]]
              : [
                  [0, 1, 2],
                  [0, 1, 2, 4],
                ],
            false,
          ],
        );
        run.advanceUntil(4900 * 1000);
        // The client keeps asking the new leader, which can't reach the new server.
        assert.ok(completions(run).some(({ value }) => value === 'not-caught-up'));
        run.advanceUntil(7 * SECOND);
        assert.deepEqual(servers(run)[old.id]?.membership.configuration, [[0, 1, 2]]);
        assert.deepEqual(run.violations, []);
      });
    });
  }

  it('replaces all servers at once with joint consensus, and refuses to do so one at a time', () => {
    const joint = spare([ask(1000, 'set x 1'), ask(1100, 'members n4 n5'), ask(3000, 'get x')], {
      changes: 'joint',
      preVote: true,
    });
    joint.advanceUntil(8 * SECOND);
    assert.deepEqual(answers(joint), [1, 'done', 1]);
    assert.deepEqual(
      [...new Set(notes(joint, 'configuration').map(({ configuration }) => JSON.stringify(configuration)))],
      ['[[0,1,2],[3,4]]', '[[3,4]]'],
    );
    const [leader] = leaders(joint);
    assert.ok(leader && leader.id >= 3);
    assert.deepEqual(joint.violations, []);
    const single = spare([ask(1000, 'members n4 n5'), ask(1100, 'members n1 n2 n3 n4')], { changes: 'single' });
    single.advanceUntil(3 * SECOND);
    assert.deepEqual(answers(single), ['one-at-a-time', 'done']);
  });

  it('is judged by what the leader knew when it proposed the change', () => {
    const change = (create?: ServerFactory) => {
      const run = cluster([ask(1000, 'members n1 n4 n5')], { spares: 2, changes: 'joint' }, 1, create);
      run.advanceUntil(5 * SECOND);
      return run;
    };
    // The joint configuration is committed and the next one proposed in one step, in this order.
    const inOrder = change();
    const isOf =
      (name: string) =>
      ({ kind, payload }: { kind: string; payload: unknown }) =>
        kind === 'note' && (payload as { note: string }).note === name;
    const steps = Array.from({ length: inOrder.steps }, (_, step) => inOrder.trace.eventsOf(step + 1));
    assert.ok(
      steps.some(
        (events) =>
          events.some(isOf('configuration')) &&
          events.findIndex(isOf('committed')) < events.findIndex(isOf('configuration')) &&
          events.some(isOf('committed')),
      ),
    );
    assert.deepEqual(inOrder.violations, []);
    const { create } = raftMutants.find(
      ({ name }) => name === 'the next configuration proposed just before the last one is committed',
    )!;
    assert.deepEqual(
      change(create).violations.map(({ property }) => property),
      ['one-change-at-a-time'],
    );
  });

  it('gives up a new server that is slow to catch up in each of ten rounds', () => {
    const rounds = (latency: number) => {
      const quality = { latency: { kind: 'constant', value: latency }, loss: 0, duplication: 0 } as const;
      const links = [0, 1, 2].flatMap(
        (other) =>
          [
            [other, 3],
            [3, other],
          ] as const,
      );
      const run = spare(
        [...links.map(([from, to]) => ms(900, { kind: 'link', from, to, quality })), ask(1000, 'add n4')],
        { retryTimeout: 8 * SECOND },
      );
      run.advanceUntil(8 * SECOND);
      return [notes(run, 'catching-up').length, completions(run)[0]?.value];
    };
    assert.deepEqual(rounds(10_000), [1, 'done']);
    // There and back takes longer than the shortest election timeout, and less than the longest.
    assert.deepEqual(rounds(130_000), [10, 'not-caught-up']);
  });

  it('is stored in a snapshot as of its last entry, not as changed by later ones', () => {
    const leader = firstLeader({ spares: 2 });
    // The leader brings n5 up to date, but can't commit that it is a member.
    const run = spare(
      [
        ask(900, 'set x 1'),
        partition(
          1000,
          [leader.id, 4, CLIENT],
          [0, 1, 2, 3].filter((server) => server !== leader.id),
        ),
        ask(1010, 'add n5'),
        ask(1500, `snapshot n${leader.id + 1}`),
      ],
      { changes: 'single' },
    );
    run.advanceUntil(2 * SECOND);
    const { log, membership } = servers(run)[leader.id]!;
    assert.deepEqual([membership.configuration, membership.isCommitted], [[[0, 1, 2, 4]], false]);
    assert.deepEqual(log.state.snapshot?.configuration, [[0, 1, 2]]);
  });
});
