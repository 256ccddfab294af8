// @tag slow
import assert from 'node:assert/strict';
import { changesOf, loweredValues, subjectOf } from '#simulation/sessions/shrink.ts';
import { raftSimulation } from '#simulation/catalog/consensus/raft/definition.ts';
import { createSession, replayRun, restoreSession } from '#harness/sessions.ts';
import { searchForViolation } from '../catalog/searches.ts';
import { endOfJob, learnerAfter, violated, yieldToEventLoop } from '../catalog/sessions.ts';

/** With this flaw, Raft's servers vote for every candidate that asks. */
const FLAWED = { flaw: 3, faults: 3, thinkTime: 20_000, clients: 2, seed: 3 };

/** A session that has begun to shrink its first violation. */
async function shrinking() {
  const { session, view: before } = await learnerAfter('raft', FLAWED, 'go 2');
  const property = violated(before)[0]!;
  assert.equal((await session.shrink(property)).job?.state, 'running');
  return { session, before, property };
}

async function shrunk() {
  const begun = await shrinking();
  return { ...begun, after: await endOfJob(begun.session) };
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
    // Five servers decide something and then lose everything they knew, among faults that don't matter.
    const losses = [1, 2, 3, 4, 5].map((at) => `crash n${at}; lose-disk n${at}; restart n${at}`).join('; ');
    const calm = 'go 0.6; tell c1 set y 7; go 1; tell c1 set x 1; advance n2; go 1.5; pause n4; go 1.6; resume n4';
    const { session, view } = await learnerAfter('raft', {}, `${calm}; go 2; ${losses}; go 2.6; tell c1 set x 2; go 5`);
    const [property] = violated(view);
    assert.ok(property !== undefined, 'nothing is broken');
    await session.shrink(property);
    const after = await endOfJob(session);
    assert.ok(violated(after).includes(property));
    assert.match(after.job?.outcome ?? '', /\d+ faults became \d+/);
    assert.match(after.job?.outcome ?? '', /loses its disk/);
  });

  it('may be a run that a search has found, with messages and timers taken one by one', async () => {
    const { saved } = searchForViolation(
      raftSimulation,
      { flaw: 2 },
      { bounds: { commands: 0, maximalTerm: 1, crashes: 1 } },
    );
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
    // A run is exported whole, whatever steps are given.
    const exported = await session.exportRun({ format: 'run', from: 1, to: after.head.step + 1 });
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
    const { session } = await shrinking();
    assert.equal((await session.configure({})).job, null);
    // Only one job can run at a time, so the first one is over.
    const [next] = violated(await session.seek({ time: 2_000_000 }));
    assert.equal((await session.shrink(next!)).branches.length, 1);
    session.close();
  });

  it('opens nothing in a new run, even if the learner started over just before it would have opened', async () => {
    const { session } = await shrinking();
    while (!/faults became/.test((await session.snapshot()).job?.progress ?? '')) await yieldToEventLoop();
    // The job ends while the session is busy, so the shrunk run has to wait until the session has started over.
    const requests = [session.endJob(), session.seek({ time: 10_000_000 }), session.configure({})];
    await Promise.all(requests);
    assert.equal((await session.snapshot()).branches.length, 1);
  });

  it('is as small as it has become when the learner stops shrinking', async () => {
    const { session, before, property } = await shrinking();
    while (!/faults became/.test((await session.snapshot()).job?.progress ?? '')) await yieldToEventLoop();
    assert.match((await session.snapshot()).job?.progress ?? '', / so far; \d+ runs tried\.$/);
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

describe('the report on a smaller run', () => {
  const size = { faults: 2, commands: 2, nodes: 3, time: 1_049_000 };

  it('names only what has changed', () => {
    assert.deepEqual(changesOf(size, { ...size, faults: 1, time: 999_400 }), [
      '2 faults became 1',
      '1 s became 999 ms',
    ]);
    assert.deepEqual(changesOf({ ...size, commands: 1 }, { ...size, commands: 0 }), ['1 command became 0']);
  });

  it('leaves out times that are the same when rounded to tenths of a second', () =>
    assert.deepEqual(changesOf({ ...size, time: 1_149_000 }, { ...size, time: 1_050_000 }), []));
});

describe('simpler parameters', () => {
  const initial = { servers: 3, clients: 3, timeout: 300, seed: 1 };
  const parameters = [
    { name: 'servers', label: 'Servers', unit: 'count', initial: initial.servers },
    { name: 'clients', label: 'Clients', unit: 'count', initial: initial.clients },
    { name: 'timeout', label: 'Timeout', unit: 'duration', initial: initial.timeout },
    { name: 'seed', label: 'Seed', unit: 'seed', initial: initial.seed },
  ];
  const simplerThan = (change, shrinking = {}) => [
    ...subjectOf({ definition: { parameters, shrinking } }).simpler({ ...initial, ...change }),
  ];

  it('go back to their initial values, one at a time', () =>
    assert.deepEqual(simplerThan({ servers: 5, timeout: 100 }), [
      { ...initial, timeout: 100 },
      { ...initial, servers: 5 },
    ]));

  it('never raise a count or change the seed', () => assert.deepEqual(simplerThan({ clients: 1, seed: 9 }), []));

  it("include the simulation's own suggestions", () => {
    const simpler = (values) => [{ ...values, clients: 1 }];
    assert.deepEqual(simplerThan({}, { simpler }), [{ ...initial, clients: 1 }]);
  });

  it('are reported if a count was lowered to something other than its initial value', () => {
    const definition = { parameters, shrinking: { simpler: () => [] } };
    const before = { servers: 4, clients: 2, timeout: 200, seed: 9 };
    const after = { servers: initial.servers, clients: 1, timeout: 100, seed: 2 };
    assert.deepEqual(loweredValues(definition, before, after), ['“Clients” went from 2 to 1.']);
    assert.deepEqual(loweredValues(definition, after, after), []);
  });
});
