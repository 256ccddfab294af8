// @tag slow
import assert from 'node:assert/strict';
import { Random } from '#engine/sim/random.ts';
import { createSession } from '#harness/sessions.ts';
import { acted, crash, restart, STEADY, violated } from '../../sessions.ts';

describe('three-phase commit under faults', () => {
  it('never decides both ways while messages are in time, and always reaches a decision', async () => {
    for (let seed = 1; seed <= 6; seed++) {
      const session = createSession('three-phase-commit', { participants: 3, transactionsEvery: 300_000, seed });
      const random = Random.fromSeed(seed);
      for (let time = 200_000; time < 3_000_000; time += 400_000) {
        const node = random.integer(4);
        await acted(session, time, crash(node));
        await acted(session, time + 200_000, restart(node));
      }
      const view = await session.seek({ time: 4_000_000 });
      assert.deepEqual(violated(view), [], `seed ${seed}`);
    }
  });
});

describe('the comparison of three-phase commit with two-phase commit', () => {
  const begin = { kind: 'command', node: 0, command: 'T1' };
  const readRows = ({ main }) =>
    main.table.rows.map(({ cells, verdict }) => verdict?.text ?? cells.map(({ text }) => text).join(' | '));

  it('shows the participants that would be blocked, until the coordinator is back', async () => {
    const session = createSession('three-phase-commit', { ...STEADY, participants: 2 });
    await acted(session, 1000, begin);
    await acted(session, 15_000, crash(0));
    assert.deepEqual(readRows(await session.seek({ time: 500_000 })), [
      'no record | crashed',
      'abort | blocked',
      'abort | blocked',
      'With the same faults, 2PC blocks p1 and p2',
    ]);
    assert.deepEqual(readRows(await acted(session, 500_000, restart(0))).slice(1), [
      'abort | abort',
      'abort | abort',
      'With the same faults, 2PC blocks nobody',
    ]);
  });

  /** Begins a transaction in the same instant as an earlier step, and cuts p2 off once so many have voted. */
  async function cutAfterVotes(votes) {
    const session = createSession('three-phase-commit', STEADY);
    const { cursor } = await acted(session, 1000, crash(3), restart(3), begin);
    await session.seek({ step: cursor.step + votes });
    await session.act({ kind: 'partition', groups: [[2], [0, 1, 3]] });
    return session.seek({ time: 500_000 });
  }

  it('blocks a participant that is cut off in the instant of its yes', async () => {
    assert.equal(readRows(await cutAfterVotes(3)).at(-1), 'With the same faults, 2PC blocks p2');
  });

  it('is left out if the fault came between the prepares of one instant', async () => {
    assert.deepEqual((await cutAfterVotes(1)).main.table.columns, ['Precommit', 'Decision']);
  });

  it('is left out after a fault that names one message', async () => {
    const session = createSession('three-phase-commit', STEADY);
    const { messages } = await acted(session, 1000, begin);
    await acted(session, 2000, { kind: 'drop', message: messages[0].id }, crash(0));
    const { main } = await session.seek({ time: 500_000 });
    assert.ok(main.nodes.some(({ detail }) => detail === '★ took over'));
    assert.deepEqual(main.table.columns, ['Precommit', 'Decision']);
  });

  it('agrees with the simulation of two-phase commit under random faults', async () => {
    const timeouts = { voteTimeout: 40_001, acknowledgementTimeout: 40_001, inquiryTimeout: 120_003 };
    const seen = new Set();
    for (let seed = 1; seed <= 20; seed++) {
      const random = Random.fromSeed(seed);
      const alone = random.integer(4);
      const cut = { kind: 'partition', groups: [[alone], [0, 1, 2, 3].filter((node) => node !== alone)] };
      const [time, fault] = [2500 + 1000 * random.integer(30), random.pick([crash(0), cut])];
      const play = async (type, values) => {
        const session = createSession(type, { ...STEADY, ...values });
        await acted(session, 1000, begin);
        await acted(session, time, fault);
        return (await session.seek({ time: 1_000_000 })).main.table;
      };
      const [three, two] = [await play('three-phase-commit', {}), await play('two-phase-commit', timeouts)];
      if (!three.columns.includes('Two-phase')) continue;
      const read = ({ rows }) => rows.slice(1, 4).map(({ cells }) => cells.at(-1)?.text ?? 'no record');
      assert.deepEqual(
        read(three),
        read(two).map((text) => text.replace('in doubt', 'blocked')),
        `seed ${seed}`,
      );
      for (const text of read(three)) seen.add(text);
    }
    assert.ok(
      ['blocked', 'commit', 'abort'].every((text) => seen.has(text)),
      [...seen].join(),
    );
  });
});
