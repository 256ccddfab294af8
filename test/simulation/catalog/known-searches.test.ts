// @tag second-half
/** Checks that searches find the well-known failures of consensus and commit protocols. */
import assert from 'node:assert/strict';
import type { Values } from '#simulation/catalog/kit/definition.ts';
import { commitOverGroupsSimulation } from '#simulation/catalog/consensus/commit-over-groups/definition.ts';
import { multiPaxosSimulation } from '#simulation/catalog/consensus/multi-paxos/definition.ts';
import { paxosSimulation } from '#simulation/catalog/consensus/paxos/definition.ts';
import { paxosCommitSimulation } from '#simulation/catalog/consensus/paxos-commit/definition.ts';
import { restoreSession } from '#harness/sessions.ts';
import { threePhaseSimulation } from '#simulation/catalog/consensus/three-phase-commit/definition.ts';
import { twoPhaseSimulation } from '#simulation/catalog/consensus/two-phase-commit/definition.ts';
import { searchForViolation, searchIn } from './searches.ts';

const method = 'breadth-first';

async function crashedIn(saved: unknown): Promise<string> {
  const { nodes } = await restoreSession(saved).snapshot();
  return nodes.flatMap(({ name, status }) => (status === 'crashed' ? [name.charAt(0)] : [])).join('');
}

describe('searches in consensus and commit protocols', () => {
  it('find the two values that a lost promise of Paxos allows', async () => {
    const parameters = { flaw: 1, latencyMin: 10_000, latencyMax: 10_000, seed: 1 };
    const { found, counts, saved } = searchForViolation(paxosSimulation, parameters, { method });
    assert.deepEqual([found.property, found.length, found.brevity], ['agreement', 14, 'shortest']);
    assert.ok(counts.worlds > 23_000 && counts.worlds < 25_000, `${counts.worlds} worlds`);
    assert.match(found.message, /^Two values are chosen: x in ballot 1 by a\d, a\d, and y in ballot 2 by a\d, a\d\.$/);
    const titles = (await restoreSession(saved).events(0, 500)).map(({ title }) => title);
    const [forgetful] = titles.flatMap((title) => /^(a\d) crashes/.exec(title)?.[1] ?? []);
    const told = titles.filter(
      (title) => title.startsWith(`${forgetful} `) && / promises ballot 2| crashes| restarts| accepts /.test(title),
    );
    assert.deepEqual(told, [
      `${forgetful} promises ballot 2`,
      `${forgetful} crashes`,
      `${forgetful} restarts`,
      `${forgetful} accepts x in ballot 1`,
    ]);

    const whole = searchIn(paxosSimulation, { ...parameters, flaw: 0 }, { method });
    assert.equal(whole.report.outcome, 'clear');
    assert.ok(whole.counts.worlds > 150_000);
    const ignoring = searchForViolation(paxosSimulation, { ...parameters, flaw: 3 }, { method }).found;
    assert.deepEqual(
      [ignoring.property, ignoring.length, ignoring.schedule.some(({ action }) => action.kind === 'crash')],
      ['agreement', 12, false],
    );
  });

  it('find the lost promise in Multi-Paxos', () => {
    const parameters = { nodes: 3, clients: 2, latencyMin: 10_000, latencyMax: 10_000, flaw: 1, seed: 5 };
    const { found } = searchForViolation(multiPaxosSimulation, parameters, { method, bounds: { crashes: 1 } });
    assert.deepEqual([found.property, found.length, found.brevity], ['promises', 4, 'shortest']);
    const whole = searchIn(
      multiPaxosSimulation,
      { ...parameters, flaw: 0 },
      { method, bounds: { servers: 2, begins: 0, timeouts: 1, crashes: 1 } },
    );
    assert.equal(whole.report.outcome, 'clear');
    const filling = searchForViolation(multiPaxosSimulation, { ...parameters, flaw: 3 }, { method }).found;
    assert.deepEqual([filling.property, filling.length], ['agreement', 9]);
  });

  it('find how two-phase commit blocks', () => {
    const parameters = { participants: 2, seed: 1 };
    for (const cooperative of [0, 1]) {
      const { property, length, schedule } = searchForViolation(
        twoPhaseSimulation,
        { ...parameters, cooperative },
        { method, bounds: { restarts: 0 } },
      ).found;
      assert.deepEqual([property, length], ['nonblocking', 6]);
      assert.ok(schedule.some(({ action }) => action.kind === 'crash' && action.node === 0));
    }
    assert.equal(searchIn(twoPhaseSimulation, { ...parameters, cooperative: 1 }, { method }).report.outcome, 'clear');
    const flaws = twoPhaseSimulation.parameters.find(({ name }) => name === 'flaw');
    assert.ok(flaws?.unit === 'choice');
    const flaw = flaws.choices.findIndex(({ label }) => label === 'forgets a commit at the first acknowledgement');
    const { property, length } = searchForViolation(
      twoPhaseSimulation,
      { ...parameters, cooperative: 1, flaw },
      { method },
    ).found;
    assert.deepEqual([property, length], ['agreement', 10]);
  });

  it('find the effect of late messages on three-phase commit, and the purpose of each phase', () => {
    const parameters = { participants: 2, seed: 1 };
    const search = (changes: Values, bounds: Values) =>
      searchForViolation(threePhaseSimulation, { ...parameters, ...changes }, { method, bounds }).found;
    assert.equal(searchIn(threePhaseSimulation, parameters, { method }).report.outcome, 'clear');
    const late = search({}, { messages: 1, crashes: 0, losses: 0 });
    assert.deepEqual([late.property, late.length], ['agreement', 8]);
    assert.ok(late.schedule.every(({ action }) => action.kind !== 'crash' && action.kind !== 'drop'));
    const skipping = search({ flaw: 1 }, {});
    assert.deepEqual([skipping.property, skipping.length], ['agreement', 12]);
    const leaderless = search({ flaw: 7 }, {});
    assert.deepEqual([leaderless.property, leaderless.length], ['nonblocking', 6]);
  });

  it('find that Paxos Commit waits only for a majority, and the purpose of its rules', async () => {
    const parameters = { resourceManagers: 2, seed: 1 };
    const search = (changes: Values, bounds: Values) =>
      searchForViolation(paxosCommitSimulation, { ...parameters, ...changes }, { method, bounds });
    assert.equal(
      searchIn(paxosCommitSimulation, parameters, { method, bounds: { restarts: 0, crashes: 1 } }).report.outcome,
      'clear',
    );
    const { found, saved } = search({}, { restarts: 0, crashes: 2 });
    assert.deepEqual([found.property, found.length, await crashedIn(saved)], ['termination', 4, 'ss']);
    const consenting = search({ flaw: 4 }, {}).found;
    assert.deepEqual([consenting.property, consenting.length], ['validity', 8]);
    const hasty = search({ flaw: 2 }, { servers: 2, timeouts: 2 }).found;
    assert.deepEqual([hasty.property, hasty.length], ['agreement', 10]);
  });

  it('find that groups only block without a majority, and what they must agree on', async () => {
    const parameters = { groups: 2, seed: 1 };
    const search = (changes: Values, bounds: Values) =>
      searchForViolation(commitOverGroupsSimulation, { ...parameters, ...changes }, { method, bounds });
    const single = search({}, { restarts: 0 }).found;
    assert.deepEqual([single.property, single.length], ['termination', 3]);
    const { found, saved } = search({}, { members: 3, crashes: 2, restarts: 0 });
    assert.equal(found.property, 'termination');
    assert.match(await crashedIn(saved), /^(aa|bb)$/);
    const early = search({ flaw: 1 }, { members: 2 }).found;
    assert.ok(early.property === 'validity' && early.length <= 8, `${early.property}, ${early.length}`);
  });
});
