// @tag slow
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { CounterfactualPlace, PreventionView } from '#shared/contract/simulation/simulation.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { buildSavedSession } from '#simulation/scenario/session.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import { createSession, replayRun, restoreSession, type Session } from '#harness/sessions.ts';
import {
  acted,
  assertRuleIsNamed,
  endOfJob,
  learnerAfter,
  prevented,
  restart,
  STEADY,
  violated,
  yieldToEventLoop,
} from '../catalog/sessions.ts';

/** A scenario of the course, carried out. */
function playing(path: string): Session {
  const scene = compileOrThrow(
    readFileSync(new URL(`../../../exercises/core/topics/${path}.dsim`, import.meta.url), 'utf8'),
  );
  return restoreSession(
    buildSavedSession(scene, scene.seeds.first, carryOut(scene, scene.seeds.first)),
    yieldToEventLoop,
  );
}

const faultsIn = ({ events }: PreventionView) => events.map(({ what }) => what);
const remediesIn = ({ remedies }: PreventionView) =>
  remedies.map(({ label, prevents }) => `${label}: ${prevents ? 'helps' : 'no help'}`);

/** Two-phase commit, in which this happens while the participants vote. */
const duringVote = (deeds: string) =>
  learnerAfter('two-phase-commit', { ...STEADY, participants: 2 }, `go 0.1; tell c T1; go 0.115; ${deeds}; go 2`);

/** With this flaw, Raft's servers vote for every candidate that asks. */
const FLAWED = { flaw: 3, faults: 3, thinkTime: 20_000, clients: 2, seed: 3 };

describe('how a violation could have been prevented', () => {
  for (const [path, property, title] of [
    ['raft/scenarios/figure-8', 'leader-completeness', 'commits entries of earlier terms'],
    ['raft/scenarios/figure-8', 'linearizability', 'commits entries of earlier terms'],
    ['raft/scenarios/two-changes', 'one-change-at-a-time', 'changes servers while a change is under way'],
    ['raft/scenarios/two-changes', 'state-machine-safety', 'changes servers while a change is under way'],
    [
      'raft/scenarios/first-read-flaw',
      'linearizability',
      'serves reads before it has committed an entry of its own term',
    ],
    ['raft/scenarios/late-append', 'leader-completeness', 'truncates its log without a conflict'],
    ['raft/scenarios/local-read', 'linearizability', 'answers reads from its own state'],
  ] as const) {
    it(`is reported for a scenario: ${path}, ${property}`, async () => {
      assertRuleIsNamed(await prevented(playing(path), property), title);
    });
  }

  it('is reported for a lock without fencing: by the token, by luck with the clock, and by the badly timed pause', async () => {
    const deeds = 'go 0.1; tell c1 work; go 0.2; pause c1; tell c2 work; go 1.5; resume c1; go 2';
    const { session, view } = await learnerAfter('lease', { ...STEADY, flaw: 1, lastLook: 1 }, deeds);
    assert.ok(violated(view).includes('order-of-holders'), violated(view).join());
    const report = await prevented(session, 'order-of-holders');
    assertRuleIsNamed(report, 'the store does not look at tokens');
    const [, look] = report.remedies;
    assert.equal(look?.what, 'A client checks the clock right before it writes.');
    assert.ok(look.prevents);
    assert.deepEqual(faultsIn(report), ['pause c1 at 0.200 s']);
  });

  const clocks = { leaseDuration: 1_000_000, maximumDrift: 200_000, drift: -200_000, workTime: 600_000 };
  for (const [type, values, deeds, property, title] of [
    [
      'lease',
      { ...clocks, flaw: 4 },
      'go 0.1; tell c1 work; go 0.2; cut c1 store; go 0.21; tell c2 work; go 1.34',
      'one-holder',
      'no margin for clocks',
    ],
    [
      'commit-over-groups',
      { groups: 2, flaw: 2 },
      'go 0.1; tell a1 T1; go 0.135; cut a1 a2; cut a1 a3; go 0.145; crash a1; go 2',
      'agreement',
      'tells a commit before its group has it',
    ],
    [
      'raft',
      { nodes: 3, clients: 2, start: 1, flaw: 7 },
      'go 0.1; part n1 c1; tell c1 set x 1; fire n2 election; go 0.2; tell c2 set x 2; go 1.5; fire n3 election; go 1.7; heal; go 1.8',
      'state-machine-safety',
      'commits past the last matching entry',
    ],
    [
      'multi-paxos',
      { nodes: 3, clients: 2, flaw: 7 },
      'go 0.001; fire s1 election; go 0.1; tell c1 set x 1; go 0.2; part s1 c1; go 0.7; tell c2 set x 2; go 1.5; tell c1 get x; go 1.6',
      'linearizability',
      'a leader answers reads by itself',
    ],
  ] as const) {
    it(`is reported for a flaw that no search shows: ${title}`, async () => {
      const after = (flaw: number) => learnerAfter(type, { ...values, ...STEADY, flaw }, deeds);
      const [flawed, sound] = [await after(values.flaw), await after(0)];
      assert.deepEqual([violated(flawed.view), violated(sound.view)], [[property], []]);
      assertRuleIsNamed(await prevented(flawed.session, property), title);
    });
  }

  it("is reported for a lease without an allowance for drift; a wrong clock by a user's command isn't a flaw", async () => {
    const report = await prevented(playing('raft/scenarios/stale-read'), 'linearizability');
    assert.deepEqual(remediesIn(report), ['with read index: helps', 'with a larger drift bound: helps']);
    assert.deepEqual(report.remedies[1]?.change, { kind: 'values', values: { clockDriftBound: 900_000 } });
    assert.ok(report.events.some(({ what }) => what.startsWith("set n1's clock at ")));
  });

  it('names another protocol if no setting helps: three-phase commit in a slow network', async () => {
    const report = await prevented(playing('nonblocking-commit/scenarios/slow-network'), 'agreement');
    assert.deepEqual([report.remedies, report.beyond?.simulation], [[], 'Paxos Commit']);
    assert.deepEqual(faultsIn(report), ['change the network at 0.115 s']);
  });

  it('is also reported for a stuck run: two-phase commit without its coordinator', async () => {
    const { session, view } = await duringVote('crash c');
    assert.ok(view.stuck);
    const report = await prevented(session, null);
    assert.equal(report.title, view.stuck.what);
    assert.deepEqual(remediesIn(report), ['with cooperative termination: no help']);
    assert.match(report.remedies[0]?.verdict ?? '', /^At 2\.000 s it still can't continue: /);
    assert.deepEqual(
      report.events.map(({ what, verdict }) => [what, verdict]),
      [['crash c at 0.115 s', 'At 2.000 s it can continue.']],
    );
    assert.equal(report.beyond?.simulation, 'Paxos Commit');
    await acted(session, 2_100_000, restart(0));
    await session.seek({ time: 4_000_000 });
    await assert.rejects(session.prevent(null), /can continue from here, so there is nothing to prevent/);
  });

  it('says that one fault replaces another if neither is necessary by itself', async () => {
    const { session } = await duringVote('part c; crash c');
    const report = await prevented(session, null);
    assert.equal(report.events[0]?.what, 'all 2 faults together');
    assert.match(report.tried, /One can take another’s place, but without all of them, the run passes\.$/);
  });

  it('distinguishes a failure from another one that the same flaw causes later', async () => {
    const { session, view } = await learnerAfter('raft', { ...FLAWED, faultsUntil: 20_000_000 }, 'go 20');
    const report = await prevented(session, view.violations[0]!.property);
    assert.match(report.remedies[0]?.verdict ?? '', /until 20\.000 s\.$|until 19\.\d+ s\.$/);
    assert.ok(report.events.length > 0, report.tried);
    for (const { verdict } of report.events) assert.match(verdict, /until 2\.\d+ s\.$/);
  });

  it('is honest if nothing that was tried helps', async () => {
    const losses = ['n1', 'n2', 'n3'].map((node) => `crash ${node}; lose-disk ${node}; restart ${node}`).join('; ');
    const deeds = `go 0.6; tell c1 set x 1; go 2; ${losses}; go 3; tell c1 set x 2; go 5`;
    const { session, view } = await learnerAfter('raft', { nodes: 3 }, deeds);
    const report = await prevented(session, violated(view)[0]!);
    assert.deepEqual(report.remedies, []);
    assert.match(report.beyond?.text ?? '', /lost what was on its disk/);
  });
});

describe('an alternative run', () => {
  const RULE: CounterfactualPlace = { report: 0, of: 'remedies', place: 0 };

  async function withReport() {
    const session = playing('raft/scenarios/two-changes');
    const report = await prevented(session, 'one-change-at-a-time');
    return { session, report };
  }

  it('opens as a branch with its own parameters, at the moment of the failure that it avoids', async () => {
    const { session, report } = await withReport();
    const view = await session.openCounterfactual(RULE);
    assert.deepEqual([view.branch, view.branches[1]?.label, view.branches[1]?.forkStep], [1, 'with the rule kept', 0]);
    assert.ok(Math.abs(view.cursor.time - report.time) <= 1);
    assert.deepEqual(violated(await session.seek({ time: report.until })), []);
    assert.equal(view.parameters.find(({ name }) => name === 'flaw')?.value, 0);
    assert.match((await session.compare(0)).text, /In “Overlapping membership changes cause split brain”: /);
    assert.equal((await session.snapshot()).preventions[0]?.remedies[0]?.branch, 1);
  });

  it('is noted in its own entry of its own report, however many there are', async () => {
    const { session } = await withReport();
    await prevented(session, 'state-machine-safety');
    const { preventions } = await session.openCounterfactual({ report: 1, of: 'events', place: 0 });
    assert.deepEqual(
      preventions.map(({ remedies, events }) => [remedies, events].map((each) => each.map(({ branch }) => branch))),
      [
        [[null], [null]],
        [[null], [1]],
      ],
    );
  });

  it('is counted while the search goes on', async () => {
    const session = playing('raft/scenarios/stale-read');
    const seen = new Set<string>();
    session.onJobChange(
      () =>
        void session
          .snapshot()
          .then(({ job }) => job?.state === 'running' && seen.add(`${job.progress} ${job.done ?? '?'}`)),
    );
    await prevented(session, 'linearizability');
    assert.deepEqual(
      [...seen],
      ['0 other runs tried. ?', '0 other runs tried. 0', '1 other run tried. 0.25', '3 other runs tried. 0.75'],
    );
  });

  it('opens once, and is then selected again', async () => {
    const { session } = await withReport();
    await session.openCounterfactual(RULE);
    await session.selectBranch(0);
    const again = await session.openCounterfactual(RULE);
    assert.deepEqual([again.branch, again.branches.length], [1, 2]);
  });

  it('shares everything with the run up to the omitted action', async () => {
    const { session, report } = await withReport();
    for (const [index, { what, verdict }] of report.events.entries()) {
      const view = await session.openCounterfactual({ report: 0, of: 'events', place: index });
      const branch = view.branches[view.branch]!;
      assert.equal(branch.label, `without ${what}`);
      const { commonSteps } = await session.compare(0);
      assert.equal(commonSteps, branch.forkStep, what);
      assert.match(verdict, /holds, at least until 1\.197 s\.$/);
      assert.ok(!violated(await session.seek({ time: report.time + 1_000_000 })).includes('one-change-at-a-time'));
    }
  });

  it('is kept with its report when it is saved, restored, exported and repeated', async () => {
    const { session } = await withReport();
    const view = await session.openCounterfactual(RULE);
    assert.deepEqual(await restoreSession(session.save()).snapshot(), { ...view, job: null });
    const exported = await session.exportRun({ format: 'run', from: 1, to: view.head.step });
    const replay = await replayRun(JSON.parse(exported.text) as unknown);
    assert.equal(replay.deviation, null);
    const restored = restoreSession(session.save(), yieldToEventLoop);
    assert.equal((await restored.openCounterfactual({ report: 0, of: 'events', place: 0 })).branches.length, 3);
  });

  it('is forgotten when the run starts over, and refused if there is none', async () => {
    const { session } = await withReport();
    await assert.rejects(
      session.openCounterfactual({ report: 1, of: 'remedies', place: 0 }),
      /No report has been made/,
    );
    await session.configure({ seed: 9 });
    assert.deepEqual((await session.snapshot()).preventions, []);
    await assert.rejects(session.openCounterfactual(RULE), /No report has been made/);
  });

  it('is searched again on request, and opened ones stay known', async () => {
    const { session } = await withReport();
    await session.openCounterfactual(RULE);
    await session.selectBranch(0);
    const again = await prevented(session, 'one-change-at-a-time');
    assert.equal(again.remedies[0]?.branch, 1);
    assert.equal((await session.snapshot()).preventions.length, 1);
  });

  it('reports how far the search got when it is stopped', async () => {
    const session = createSession('raft', FLAWED, yieldToEventLoop);
    const [property] = violated(await session.seek({ time: 2_000_000 }));
    assert.ok(property !== undefined);
    await session.prevent(property);
    while (!/^[2-9]/.test((await session.snapshot()).job?.progress ?? '')) await yieldToEventLoop();
    await session.endJob();
    const view = await endOfJob(session);
    assert.equal(view.job?.state, 'cancelled');
    assert.match(
      view.preventions[0]?.tried ?? '',
      /^There were \d+ faults\. The run was replayed without each of the latest \d+\./,
    );
  });

  it("doesn't exist if nothing is broken", async () => {
    await assert.rejects(
      createSession('raft', {}, yieldToEventLoop).prevent('election-safety'),
      /“Election Safety” hasn’t been violated in “.+” so far, so there is nothing to prevent/,
    );
  });

  for (const [scene, property, what] of [
    ['caching/scenarios/write-behind', 'durable-writes', 'The cache updates the database before it confirms a write.'],
    [
      'isolation/scenarios/two-withdrawals',
      'no-lost-update',
      'All reads see one snapshot, and a write to a row that has changed since then aborts the transaction. PostgreSQL’s repeatable read.',
    ],
    ['stream-processing/scenarios/rush', 'own-window', 'A click counts in the window in which it happened.'],
    ['stream-processing/scenarios/tunnel', 'no-lost-click', 'A closed window still takes clicks for two minutes.'],
    ['stream-processing/scenarios/forgotten-transaction', 'no-lost-click', 'A transaction stays open for 15 minutes.'],
    ['storage-engines/scenarios/unsynced', 'durable-writes', 'The engine confirms a write once its log is on disk.'],
    [
      'storage-engines/scenarios/failed-fsync',
      'durable-writes',
      'The engine replays its log instead of calling fsync again.',
    ],
  ] as const) {
    it(`names the setting that helps: ${scene}`, async () => {
      const { remedies } = await prevented(playing(scene), property);
      const helping = remedies.flatMap((remedy) => (remedy.prevents ? remedy.what : []));
      assert.deepEqual(helping, [what]);
    });
  }

  for (const [scene, property, label] of [
    ['challenges/scenarios/from-the-future', 'no-lost-write', 'with version vectors'],
    ['cap/scenarios/lost-write', 'no-lost-write', 'with synchronous replication'],
    ['cap/scenarios/two-of-three', 'available', 'with writes at every replica'],
    ['cap/scenarios/cp-or-ap', 'consistent', 'with strongly consistent reads'],
    ['replication/scenarios/waits-for-all', 'available', 'with majorities'],
    ['quorums/scenarios/one-and-one', 'consistent', 'with R + W > N'],
    ['quorums/scenarios/sloppy-quorum', 'consistent', 'with a strict quorum'],
    ['s3-consistency/scenarios/power-cut', 'durability', 'with writes in order'],
  ] as const) {
    it(`answers with the operator’s choice, and never with a request that wasn’t sent: ${scene}`, async () => {
      const { remedies, events } = await prevented(playing(scene), property);
      assert.equal(remedies.find(({ prevents }) => prevents)?.label, label);
      for (const { what } of events) assert.doesNotMatch(what, /^\w+: /);
    });
  }
});
