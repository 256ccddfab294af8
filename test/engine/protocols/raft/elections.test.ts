import assert from 'node:assert/strict';
import type { RaftParameters } from '../../../../src/engine/protocols/raft/system.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { crash, restart, partition, ms } from '../runs.ts';
import { answers, ask, CLIENT, cluster, completions, firstLeader, leaders, notes, servers } from './cluster.ts';

const everyone = [0, 1, 2, 3, 4];

describe('elections', () => {
  describe('may have been held before the run', () => {
    const led = { start: 'led' } as const;

    it('also bind servers that crash before they have written anything', () => {
      for (let seed = 1; seed <= 20; seed++) {
        const rest = [2, 3, 4];
        const run = cluster(
          [
            ...rest.map((node) => crash(0, node)),
            partition(1, [0, 1, CLIENT], rest),
            ...rest.map((node) => restart(2, node)),
          ],
          led,
          seed,
        );
        run.advanceUntil(2 * SECOND);
        assert.deepEqual(run.violations, []);
        assert.ok(
          notes(run, 'leader')
            .slice(1)
            .every(({ term }) => term > 1),
        );
      }
    });
  });

  describe('with pre-votes', () => {
    it('change nothing at the servers that are asked', () => {
      const leader = firstLeader({ preVote: true });
      const run = cluster([crash(1000, leader.id)], { preVote: true });
      run.advanceUntil(3 * SECOND);
      const promise = notes(run, 'pre-vote').find(({ granted, time }) => granted && time > SECOND);
      assert.ok(promise && promise.node !== null);
      const step = run.trace.stepAt(promise.time);
      const voter = (at: number) => {
        const node = run.at(at).nodes[promise.node ?? 0];
        return {
          term: node?.disk.get('currentTerm'),
          vote: node?.disk.get('votedFor'),
          timers: node?.timers().map(({ firesAt }) => firesAt),
        };
      };
      const before = voter(run.trace.stepAt(promise.time - 1));
      assert.deepEqual(voter(step), before);
    });
  });

  describe('beside a leader', () => {
    const removal = (options: Partial<RaftParameters>) => {
      const parameters = { ...options, changes: 'single' as const };
      const leader = firstLeader(parameters);
      const removed = everyone.find((node) => node !== leader.id) ?? 0;
      // The leader stops sending to a server that is removed, so it never learns that it was.
      const run = cluster(
        [
          ask(900, 'set x 1'),
          ms(1000, { kind: 'cut', from: leader.id, to: removed }),
          ask(1010, `remove n${removed + 1}`),
          ms(1100, { kind: 'mend', from: leader.id, to: removed }),
        ],
        parameters,
      );
      run.advanceUntil(6 * SECOND);
      assert.equal(completions(run).at(-1)?.value, 'done');
      return notes(run, 'leader').filter(({ time }) => time > SECOND).length;
    };

    it('are started again and again by a removed server if nobody ignores it', () => {
      assert.ok(removal({}) > 2);
    });

    it('are ignored by servers that have heard from the leader lately', () => {
      assert.equal(removal({ leaderStickiness: true }), 0);
    });

    it("aren't started if the server asks first", () => {
      assert.equal(removal({ preVote: true }), 0);
    });

    it('are ignored even if a clock is set, and no longer after it was set back', () => {
      const leader = firstLeader({ leaderStickiness: true });
      const back = everyone
        .filter((node) => node !== leader.id)
        .map((node) => ms(1001, { kind: 'clock', node, offset: -10 * SECOND, drift: 0 }));
      const run = cluster([...back, crash(1001, leader.id)], { leaderStickiness: true });
      run.advanceUntil(3 * SECOND);
      assert.equal(leaders(run).length, 1);
    });
  });
});

describe('a damaged disk', () => {
  it('excludes a server from everything, and the server says so', () => {
    for (let seed = 1; seed <= 10; seed++) {
      const run = cluster(
        [
          ask(1000, 'set x 1'),
          ask(1100, 'set x 2'),
          crash(2000, 1),
          ms(2001, { kind: 'corrupt-disk', node: 1 }),
          restart(2100, 1),
          ask(4000, 'set x 3'),
        ],
        {},
        seed,
      );
      run.advanceUntil(2099 * 1000);
      const before = [...run.trace].length;
      run.advanceUntil(6 * SECOND);
      const [note, ...others] = notes(run, 'out-of-service');
      assert.ok(note && others.length === 0);
      assert.match(note.why, /^(its term|its vote|entry [12] of its log)$/);
      assert.deepEqual(answers(run), [1, 2, 3]);
      for (const { id, kind, node } of run.trace) if (id >= before && node === 1) assert.notEqual(kind, 'send');
      assert.deepEqual(run.violations, []);
    }
  });

  it('keeps a client from using a number again', () => {
    const run = cluster([
      ask(1000, 'add x 1'),
      crash(2000, CLIENT),
      ms(2001, { kind: 'corrupt-disk', node: CLIENT }),
      restart(2002, CLIENT),
      ask(2100, 'add x 1'),
    ]);
    run.advanceUntil(4 * SECOND);
    assert.equal(notes(run, 'out-of-service')[0]?.node, CLIENT);
    assert.equal(servers(run)[0]?.machine.contents().get('x'), 1);
  });
});
