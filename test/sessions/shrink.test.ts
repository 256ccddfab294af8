import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import type { Action } from '../../src/contract/simulation.ts';
import { raftSimulation } from '../../src/simulations/raft/definition.ts';
import { createSession, replayRun, restoreSession, type Session } from '../harness/sessions.ts';
import { foundIn } from '../simulations/searches.ts';
import { endOfJob, violated } from '../simulations/sessions.ts';

const yieldToEventLoop = async (): Promise<void> => setImmediate();

/** Servers vote for everybody who asks. */
const FLAWED = { flaw: 3, faults: 3, thinkTime: 20_000, clients: 2, seed: 3 };

async function shrunk(values = FLAWED) {
  const session = createSession('raft', values, yieldToEventLoop);
  const before = await session.seek({ time: 2_000_000 });
  const property = violated(before)[0]!;
  assert.equal((await session.shrink(property)).job?.state, 'running');
  return { session, before, property, after: await endOfJob(session) };
}

/** Five servers decide something and then lose everything they knew, among many faults that don't matter. */
async function withLostDisks(): Promise<Session> {
  const session = createSession('raft', {}, yieldToEventLoop);
  const act = async (time: number, ...actions: Action[]): Promise<void> => {
    await session.seek({ time });
    for (const action of actions) await session.act(action);
  };
  await act(600_000, { kind: 'slow', node: 2, perInput: 300 }, { kind: 'command', node: 5, command: 'set y 7' });
  await act(
    1_000_000,
    { kind: 'command', node: 5, command: 'set x 1' },
    { kind: 'clock', node: 1, offset: 5_000, drift: 20 },
  );
  await act(1_500_000, { kind: 'pause', node: 3 });
  await act(1_600_000, { kind: 'resume', node: 3 });
  for (let node = 0; node < 5; node++)
    await act(2_000_000 + node, { kind: 'crash', node }, { kind: 'lose-disk', node }, { kind: 'restart', node });
  await session.seek({ time: 2_500_000 });
  await act(2_600_000, { kind: 'command', node: 5, command: 'set x 2' });
  await session.seek({ time: 5_000_000 });
  return session;
}

describe('a failure that a session shrinks', () => {
  it('opens as a branch of its own, at the moment of the violation', async () => {
    const { before, property, after } = await shrunk();
    assert.equal(after.job?.state, 'ended');
    assert.equal(
      after.job?.outcome,
      '4 faults became 1, 7 nodes became 5, 1.3 s became 541 ms. Back to the initial values: “Clients”, “Random faults”. What is left: cut n4 → n2. If you leave out anything else, it no longer fails.',
    );
    assert.equal(after.branches.length, before.branches.length + 1);
    assert.equal(after.branch, after.branches.length - 1);
    assert.ok(violated(after).includes(property));
    assert.equal(after.properties.find(({ id }) => id === property)?.violation?.step, after.cursor.step);
    assert.ok(after.nodes.length < before.nodes.length);
    assert.equal(after.parameters.find(({ name }) => name === 'faults')?.value, 0);
  });

  it("is found if Raft loses its disks, for which it isn't made", async () => {
    const session = await withLostDisks();
    const before = await session.snapshot();
    const [property] = violated(before);
    assert.ok(property !== undefined, 'nothing is broken');
    await session.shrink(property);
    const after = await endOfJob(session);
    assert.ok(violated(after).includes(property));
    assert.match(after.job?.outcome ?? '', /\d+ faults became \d+/);
    assert.match(after.job?.outcome ?? '', /loses its disk/);
  });

  it('may be a run that a search has found, with messages and timers taken one by one', async () => {
    const { saved } = foundIn(raftSimulation, { flaw: 2 }, { bounds: { commands: 0, maximalTerm: 1, crashes: 1 } });
    const session = restoreSession(saved, yieldToEventLoop);
    const before = await session.snapshot();
    await session.shrink('election-safety');
    const after = await endOfJob(session);
    assert.equal(after.job?.state, 'ended');
    assert.ok(violated(after).includes('election-safety'));
    assert.equal(after.nodes.length, before.nodes.length);
    assert.ok(after.cursor.time <= before.cursor.time);
  });

  it('is kept when it is saved, restored, exported, repeated, compared and continued', async () => {
    const { session, after } = await shrunk();
    const restored = await restoreSession(session.save()).snapshot();
    assert.deepEqual(restored, { ...after, job: null });
    const exported = await session.exportRun({ format: 'run', from: 1, to: after.head.step });
    assert.equal((await replayRun(JSON.parse(exported.text) as unknown)).deviation, null);
    assert.match((await session.compare(0)).text, /In “first run”: /);
    await session.seek({ step: 5 });
    const forked = await session.act({ kind: 'crash', node: 0 });
    assert.equal(forked.nodes.length, after.nodes.length);
    assert.equal((await session.selectBranch(0)).nodes.length, 7);
  });

  it('stays as it is if nothing more can go', async () => {
    const { session, property, after } = await shrunk();
    await session.shrink(property);
    const { job, branches } = await endOfJob(session);
    assert.deepEqual(
      [job?.outcome, branches],
      ['If you leave out anything else, it no longer fails. The run is as it was.', after.branches],
    );
  });

  it('is abandoned with its run when the learner starts over', async () => {
    const session = createSession('raft', FLAWED, yieldToEventLoop);
    const [property] = violated(await session.seek({ time: 2_000_000 }));
    await session.shrink(property!);
    assert.equal((await session.configure({})).job, null);
    // Only one job can run at a time, so the first one is over.
    const [next] = violated(await session.seek({ time: 2_000_000 }));
    assert.equal((await session.shrink(next!)).branches.length, 1);
    session.close();
  });

  it('opens nothing in a new run, even if the learner started over just before it would have opened', async () => {
    const session = createSession('raft', FLAWED, yieldToEventLoop);
    const [property] = violated(await session.seek({ time: 2_000_000 }));
    await session.shrink(property!);
    while (!/faults became/.test((await session.snapshot()).job?.progress ?? '')) await yieldToEventLoop();
    // The job ends while the session is busy, so the shrunk run has to wait until the session has started over.
    const requests = [session.endJob(), session.seek({ time: 10_000_000 }), session.configure({})];
    await Promise.all(requests);
    assert.equal((await session.snapshot()).branches.length, 1);
  });

  it('is as small as it has become when the learner stops shrinking', async () => {
    const session = createSession('raft', FLAWED, yieldToEventLoop);
    const before = await session.seek({ time: 2_000_000 });
    const property = violated(before)[0]!;
    await session.shrink(property);
    while (!/faults became/.test((await session.snapshot()).job?.progress ?? '')) await yieldToEventLoop();
    await session.endJob();
    const after = await endOfJob(session);
    assert.equal(after.job?.state, 'cancelled');
    assert.match(after.job?.outcome ?? '', /It was stopped early, so there may be more to leave out\.$/);
    assert.ok(violated(after).includes(property));
    assert.equal(after.branches.length, before.branches.length + 1);
  });

  it("doesn't exist if the property isn't broken, or if another job is running", async () => {
    const session = createSession('raft', FLAWED, yieldToEventLoop);
    await assert.rejects(
      session.shrink('election-safety'),
      /“Election Safety” hasn’t been violated in “first run” so far, so there is nothing to shrink/,
    );
    const property = violated(await session.seek({ time: 2_000_000 }))[0]!;
    await session.shrink(property);
    await assert.rejects(session.shrink(property), /is still running: wait for it, or cancel it first/);
    session.close();
  });
});
