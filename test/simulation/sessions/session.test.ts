// @tag slow
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Action } from '#shared/contract/simulation/simulation.ts';
import { asRestored, createSession, restoreSession } from '#harness/sessions.ts';
import { acted, stepToFirstLeader, learnerAfter } from '../catalog/sessions.ts';

const CLIENT = 5;

/** A run with these values takes far more steps than a session has room for. */
const LONG = { nodes: 15, heartbeatInterval: 10_000, clients: 3, thinkTime: 10_000 };

const withLeader = () => stepToFirstLeader(createSession('raft'));

describe('a session', () => {
  it('begins before anything has happened', async () => {
    const view = await createSession('raft').snapshot();
    assert.deepEqual(view.cursor, { step: 0, time: 0 });
    assert.equal(view.nextTime, 0);
    assert.deepEqual(view.messages, []);
    assert.deepEqual(view.now, []);
  });

  it('shows the same moment again after going elsewhere', async () => {
    const session = createSession('raft', { thinkTime: 50_000 });
    const before = await session.seek({ step: 120 });
    await session.seek({ step: 400 });
    const again = await session.seek({ step: 120 });
    // The run has grown, and so have the milestones that lie ahead.
    const upToCursor = ({ head: _, telling: { now, latest }, ...view }) => ({ ...view, told: [now, latest] });
    assert.deepEqual(upToCursor(again), upToCursor(before));
  });

  it('also goes to a time or an event', async () => {
    const session = createSession('raft');
    const view = await session.seek({ time: 400_000 });
    assert.equal(view.cursor.time, 400_000);
    assert.ok(view.nextTime !== null && view.nextTime > 400_000);
    const [event] = await session.events(30, 1);
    assert.equal((await session.seek({ event: 30 })).cursor.step, event?.step);
    await assert.rejects(session.seek({ event: 1e6 }), /There is no event 1000000/);
  });

  it('pauses for other work in a long run, and answers requests one after the other', async () => {
    let yields = 0;
    const session = createSession('raft', { thinkTime: 10_000, heartbeatInterval: 10_000, nodes: 9 }, async () => {
      yields++;
    });
    const [far, near] = await Promise.all([session.seek({ time: 10_000_000 }), session.seek({ step: 5 })]);
    assert.ok(far.head.step > 10_000 && yields >= 9, `${yields} yields in ${far.head.step} steps`);
    assert.equal(far.cursor.time, 10_000_000);
    assert.equal(near.cursor.step, 5);
  });

  it('ends at its horizon', async () => {
    const session = createSession('raft');
    const view = await session.seek({ time: 1e12 });
    assert.equal(view.cursor.time, view.horizon);
    assert.equal(view.nextTime, null);
    assert.deepEqual((await session.seek({ step: 1e9 })).cursor.step, view.head.step);
  });

  it('leaves a goal open until its deadline, and no longer if nothing happens anymore', async () => {
    const session = createSession('paxos', { wishes: 1, faults: 1, faultsUntil: 4_000_000 });
    const goalAt = async (time: number) => (await session.seek({ time })).properties.at(-1)?.openUntil;
    assert.equal(await goalAt(16_799_999), 16_800_000);
    assert.equal(await goalAt(16_800_000), null);
  });

  it("doesn't let a goal hold because everything has crashed before it was reached", async () => {
    const session = createSession('raft', { thinkTime: 100_000, faults: 1, faultsUntil: 2_000_000 });
    const { nodes } = await session.seek({ time: 2_000_001 });
    for (const node of nodes.keys()) await session.act({ kind: 'crash', node, torn: false });
    assert.equal((await session.seek({ time: 20_000_000 })).properties.at(-1)?.openUntil, 7_000_000);
  });

  it('stops after very many steps, including the clock, and continues on request', async () => {
    const session = createSession('raft', LONG);
    const stopped = await session.seek({ time: 60_000_000 });
    assert.equal(stopped.cursor.step, 200_000);
    assert.equal(stopped.head.step, 200_000);
    assert.equal(stopped.nextTime, null);
    assert.equal(stopped.isCutShort, true);
    assert.ok(stopped.cursor.time < 60_000_000, 'the clock goes no further than the picture');
    assert.deepEqual((await session.seek({ time: 60_000_000 })).cursor, stopped.cursor);
    assert.equal((await session.seek({ step: 100 })).isCutShort, false);
    await session.seek({ time: 60_000_000 });
    const longer = await session.extendRun();
    assert.deepEqual(
      { isCutShort: longer.isCutShort, cursor: longer.cursor },
      { isCutShort: false, cursor: stopped.cursor },
    );
    assert.equal((await session.seek({ step: 200_010 })).cursor.step, 200_010);
    assert.equal((await restoreSession(session.save()).snapshot()).cursor.step, 200_010);
  });

  describe('acting', () => {
    it('at the head continues the branch', async () => {
      const { session, leader } = await withLeader();
      const view = await session.act({ kind: 'crash', node: leader });
      assert.equal(view.branches.length, 1);
      assert.equal(view.nodes[leader]?.status, 'crashed');
      assert.equal(view.now[0]?.title, `n${leader + 1} crashes`);
    });

    it('in the past begins a branch, and keeps the old one', async () => {
      const { session, leader, view } = await withLeader();
      const future = await session.seek({ step: view.cursor.step + 200 });
      await session.seek({ step: view.cursor.step });
      const branched = await session.act({ kind: 'crash', node: leader });
      assert.equal(branched.branches.length, 2);
      assert.equal(branched.branch, 1);
      assert.deepEqual(branched.branches[1], {
        id: 1,
        parent: 0,
        forkStep: view.cursor.step,
        label: `crash n${leader + 1} at ${(view.cursor.time / 1e6).toFixed(3)} s`,
      });
      await session.selectBranch(0);
      const again = await session.seek({ step: future.cursor.step });
      assert.deepEqual(again.nodes, future.nodes);
      assert.equal(again.nodes[leader]?.status, 'up');
    });

    it('keeps the moment when a branch is selected, including the shown one', async () => {
      const { session, leader, view } = await withLeader();
      assert.deepEqual((await session.selectBranch(0)).cursor, view.cursor);
      await session.seek({ step: view.cursor.step + 50 });
      await session.seek({ step: view.cursor.step });
      const { cursor } = await session.act({ kind: 'pause', node: leader });
      const there = await session.selectBranch(0);
      assert.equal(there.cursor.time, cursor.time);
      assert.ok(there.cursor.step <= view.cursor.step + 50);
    });

    it('delays a message in flight, and names the branch after that', async () => {
      const { session, view } = await withLeader();
      await session.seek({ step: view.cursor.step + 20 });
      const { id: message, arrivesAt } = (await session.seek({ step: view.cursor.step })).messages[0]!;
      const { messages, branches, now } = await session.act({ kind: 'delay', message, by: 80_000 });
      assert.equal(messages.find(({ id }) => id === message)?.arrivesAt, arrivesAt + 80_000);
      assert.match(branches[1]!.label, /^delay a message by 80 ms at /);
      assert.equal((await session.inspectEvent(now[0]!.id)).message?.label, view.messages[0]!.label);
      const end = await session.seek({ time: 2_000_000 });
      const delivery = (await session.events(0, 500)).find(
        ({ kind, cause }) => kind === 'deliver' && cause === message,
      );
      assert.equal(delivery?.time, arrivesAt + 80_000);
      assert.deepEqual(await restoreSession(session.save()).snapshot(), asRestored(end));
    });

    it('refuses to delay a message that already waits at a paused node, and says why', async () => {
      const { session, view } = await withLeader();
      const [message] = view.messages;
      assert.ok(message);
      await session.act({ kind: 'pause', node: message.to });
      await session.seek({ time: message.arrivesAt + 1 });
      await assert.rejects(
        session.act({ kind: 'delay', message: message.id, by: 5_000 }),
        /It has come to n\d already, which is paused and takes it later/,
      );
    });

    it('refuses to deliver a message before earlier ones if its link keeps them in order, and says what to do first', async () => {
      const session = createSession('raft');
      await acted(session, 10_000, {
        kind: 'network',
        quality: { latency: { kind: 'constant', value: 100_000 }, loss: 0, duplication: 0, ordered: true },
      });
      const requests: readonly Action[] = [0, 1].map(() => ({ kind: 'fire', node: 0, timer: 'election' }));
      const [first, second] = (await acted(session, 11_000, ...requests)).messages.filter(({ to }) => to === 1);
      await assert.rejects(session.act({ kind: 'deliver', message: second!.id }), {
        message:
          'The link from n1 to n2 keeps messages in order, and one that was sent before this one has yet to arrive: deliver that one first.',
      });
      await session.act({ kind: 'deliver', message: first!.id });
      await session.act({ kind: 'deliver', message: second!.id });
    });

    it('is refused with an explanation if it is impossible, and changes nothing', async () => {
      const { session, view } = await withLeader();
      await assert.rejects(session.act({ kind: 'restart', node: 0 }), /n1 is running/);
      await assert.rejects(
        session.act({ kind: 'command', node: CLIENT, command: 'jump' }),
        /A command is "set KEY NUMBER"/,
      );
      await assert.rejects(
        session.act({ kind: 'command', node: 0, command: 'get x' }),
        /n1 takes no commands: they are given to c1\./,
      );
      await assert.rejects(session.act({ kind: 'drop', message: 1e6 }), /not in flight/);
      assert.deepEqual(await session.snapshot(), view);
    });
  });

  describe('parameters', () => {
    it('start a new run', async () => {
      const session = createSession('raft');
      await session.seek({ step: 50 });
      const view = await session.configure({ nodes: 3, seed: 9 });
      assert.equal(view.nodes.length, 4);
      assert.equal(view.cursor.step, 0);
      assert.equal(view.parameters.find(({ name }) => name === 'seed')?.value, 9);
    });

    it('that are out of range, unknown or contradictory are refused with an explanation, and the run stays', async () => {
      const session = createSession('raft');
      const before = await session.seek({ step: 50 });
      await assert.rejects(session.configure({ nodes: 2 }), /Servers is between 3 and 50, not 2/);
      await assert.rejects(session.configure({ loss: 7 }), /Loss is between 0% and 100%, not 700%/);
      await assert.rejects(session.configure({ latencyMin: 20_000 }), /maximum latency \(15 ms\) is below the minimum/);
      await assert.rejects(
        session.configure({ heartbeatInterval: 200_000 }),
        /heartbeat interval .* not below the shortest election timeout/,
      );
      await assert.rejects(session.configure({ speed: 1 }), /no parameter "speed"/);
      assert.deepEqual(await session.snapshot(), before);
    });
  });

  describe('after being saved', () => {
    it('is restored at the same moment with all its branches', async () => {
      await fc.assert(
        fc.property(fc.nat({ max: 250 }), fc.nat({ max: 4 }), fc.nat({ max: 300_000 }), async (step, node, later) => {
          const session = createSession('raft', { thinkTime: 40_000, seed: 3 });
          await session.seek({ step: 300 });
          await session.seek({ step });
          await session.act({ kind: 'crash', node });
          const { cursor } = await session.seek({ step: step + 40 });
          const before = await session.seek({ time: cursor.time + later });
          const restored = restoreSession(JSON.parse(JSON.stringify(session.save())));
          assert.deepEqual(await restored.snapshot(), asRestored(before));
        }),
        { numRuns: 30 },
      );
    });

    it('by another version of the engine is restored with its branches, at the same time, whatever its runs have become', async () => {
      const deeds = 'go 0.9; crash n1; go 1.4; go 0.7; part n1 n2; go 1';
      const { session, view: before } = await learnerAfter('raft', { thinkTime: 40_000, seed: 3 }, deeds);
      const saved = session.save();
      // With another seed the same schedule meets another run, as it does in another engine.
      const restored = restoreSession({ ...saved, engine: 99, values: { ...saved.values, seed: 8 } });
      const after = await restored.snapshot();
      assert.deepEqual(
        after.branches.map(({ label }) => label),
        before.branches.map(({ label }) => label),
      );
      assert.deepEqual(
        { branch: after.branch, time: after.cursor.time },
        { branch: before.branch, time: before.cursor.time },
      );
      await restored.selectBranch(0);
      assert.equal((await restored.seek({ time: 1_400_000 })).nodes[0]?.status, 'crashed');
    });

    it('is refused with an explanation if the data is anything else', () => {
      assert.throws(() => restoreSession(null), /isn’t a saved simulation of version 2/);
      assert.throws(() => restoreSession({ version: 99 }), /isn’t a saved simulation of version 2/);
      const saved = createSession('raft').save();
      assert.throws(() => restoreSession({ ...saved, type: 'chess' }), /no simulation of type "chess"; there is raft/);
      assert.throws(() => restoreSession({ ...saved, values: { nodes: 99 } }), /Servers is between 3 and 50/);
      assert.throws(
        () => restoreSession({ ...saved, branches: [{ ...saved.branches[0], parent: 3 }] }),
        /a branch has no parent before it/,
      );
    });
  });
});
