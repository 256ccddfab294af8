// @tag slow
/** What the simulations of protocols promise under random faults, and what they don't. */
import assert from 'node:assert/strict';
import { MILLISECOND, SECOND } from '#engine/sim/time.ts';
import type { Values } from '#simulation/catalog/kit/definition.ts';
import { asRestored, createSession, replayRun, restoreSession } from '#harness/sessions.ts';
import { endOfJob, STEADY, viewAfter, violated } from './sessions.ts';

const TRANSACTIONS = { transactionsEvery: 150 * MILLISECOND };

/**
 * For each simulation, the parameters that generate work, and the goal that has to be reached once the faults have
 * stopped.
 */
const BUSY: readonly (readonly [type: string, values: Values, goal: string, seconds: number])[] = [
  ['raft', { thinkTime: 100 * MILLISECOND }, 'progress', 10],
  ['paxos', { wishes: 3, proposers: 3 }, 'progress', 20],
  ['paxos', { wishes: 3, layout: 1 }, 'progress', 20],
  ['multi-paxos', { nodes: 3, clients: 2, thinkTime: 50 * MILLISECOND, snapshotInterval: 5 }, 'progress', 10],
  ['two-phase-commit', { ...TRANSACTIONS, coordinators: 2 }, 'termination', 12],
  ['paxos-commit', TRANSACTIONS, 'termination', 20],
  ['commit-over-groups', TRANSACTIONS, 'termination', 20],
  ['lease', { clients: 3, pieces: 6, lastLook: 1, workTime: 50 * MILLISECOND }, 'work-is-done', 60],
];

const GOALS = new Set(BUSY.map(([, , goal]) => goal));

describe('random faults', () => {
  for (const [type, values, goal, seconds] of BUSY) {
    const name = `${type} with ${Object.keys(values).join(', ')}`;
    const faulty = { ...values, faultsUntil: 4 * SECOND };

    it(`break nothing at any level, and the work is done after them: ${name}`, async () => {
      for (let seed = 1; seed <= 12; seed++) {
        const view = await viewAfter(type, { ...faulty, faults: 1 + (seed % 3), seed }, `go ${seconds}`);
        const { id, openUntil } = view.properties.at(-1)!;
        assert.deepEqual([violated(view), id, openUntil], [[], goal, null], `seed ${seed}`);
      }
    });

    it(`are the same in a run that is exported and repeated: ${name}`, async () => {
      const session = createSession(type, { ...faulty, faults: 2 });
      const view = await session.seek({ time: 3 * SECOND });
      const { text } = await session.exportRun({ format: 'run', from: 1, to: 1 });
      const { session: again, deviation } = await replayRun(JSON.parse(text));
      assert.deepEqual([deviation, await again.snapshot()], [null, asRestored(view)]);
    });
  }

  it('break each rule’s property in two-phase commit and Paxos, once the rule is left out', async () => {
    const transactions = { ...TRANSACTIONS, participants: 2, loss: 0.1 };
    const proposals = { wishes: 3, proposers: 3, loss: 0.3 };
    for (const [type, values, property] of [
      ['two-phase-commit', { ...transactions, flaw: 1 }, 'validity'],
      ['two-phase-commit', { ...transactions, flaw: 2 }, 'agreement'],
      ['two-phase-commit', { ...transactions, flaw: 3 }, 'agreement'],
      ['two-phase-commit', { ...transactions, flaw: 4 }, 'validity'],
      ['two-phase-commit', { ...transactions, flaw: 5 }, 'agreement'],
      ['paxos', { ...proposals, flaw: 2 }, 'promises-are-kept'],
      ['paxos', { ...proposals, flaw: 3 }, 'agreement'],
      ['paxos', { ...proposals, flaw: 5 }, 'learning'],
    ] as const) {
      let found: readonly string[] = [];
      for (let seed = 1; seed <= 40 && !found.includes(property); seed++) {
        const session = createSession(type, { ...values, faults: 3, faultsUntil: 5 * SECOND, seed });
        found = violated(await session.seek({ time: 6 * SECOND }));
      }
      assert.ok(found.includes(property), `${type}, flaw ${values.flaw}`);
    }
  });
});

describe('progress', () => {
  it('is expected only after random faults, and only if there is work that can be finished', async () => {
    for (const [type, values, isExpected] of [
      ['raft', { thinkTime: 0 }, false],
      ['raft', { thinkTime: 100_000, faults: 0 }, false],
      ['multi-paxos', {}, false],
      ['multi-paxos', { thinkTime: 50_000, faults: 0 }, false],
      ['paxos', {}, true],
      ['paxos', { backOff: 0 }, false],
      ['paxos', { backOff: 0, distinguished: 1 }, true],
      ['paxos', { inquiryTimeout: 0 }, false],
      ['paxos', { faults: 0 }, false],
      ['lease', {}, false],
      ['lease', { pieces: 1, faults: 0 }, false],
    ] as const) {
      const { properties } = await createSession(type, { faults: 1, ...values }).snapshot();
      const hasGoal = properties.some(({ id }) => GOALS.has(id));
      assert.equal(hasGoal, isExpected, `${type} ${JSON.stringify(values)}`);
    }
  });

  it('is waived while a learner’s own fault lasts, but not for a node that is up and takes a minute', async () => {
    const [commit, paxos] = ['go 1.99; tell c T1; go 2.005', 'go 1.99; tell p1 x; go 2.005'];
    for (const [type, values, deeds, expected] of [
      ['two-phase-commit', {}, `${commit}; crash c`, []],
      ['two-phase-commit', {}, `${commit}; part c`, []],
      ['two-phase-commit', {}, `${commit}; crash c; restart c`, []],
      ['two-phase-commit', {}, `${commit}; stall c`, ['termination']],
      ['paxos', {}, `${paxos}; crash a1; crash a2`, []],
      ['paxos', {}, `${paxos}; stall p1`, ['progress']],
      ['multi-paxos', { nodes: 3, thinkTime: 50_000 }, 'go 2.1; crash s1; crash s2', []],
      // Unlike the others, Raft reports a lack of progress even if a majority is down.
      ['raft', { nodes: 3, thinkTime: 100_000 }, 'go 2; crash n1; crash n2', ['progress']],
    ] as const) {
      const view = await viewAfter(
        type,
        { ...STEADY, ...values, faults: 1, faultsUntil: 2 * SECOND },
        `${deeds}; go 30`,
      );
      assert.deepEqual(violated(view), expected, `${type}: ${deeds}`);
    }
  });
});

describe('a run that random faults have broken', () => {
  const lock = { clients: 4, pieces: 10, leaseDuration: 100_000, workTime: 20_000, lastLook: 1 };
  const commit = { coordinators: 2, participants: 4, transactionsEvery: 50_000 };
  const log = { nodes: 5, clients: 2, thinkTime: 50_000 };
  /** By simulation: its parameters, when the faults stop, and the property that they break. */
  const BROKEN: Readonly<Record<string, readonly [values: Values, seconds: number, property: string]>> = {
    paxos: [{ wishes: 3, proposers: 3, flaw: 3, faults: 3 }, 5, 'agreement'],
    'multi-paxos': [{ ...log, flaw: 6, faults: 3 }, 4, 'learning'],
    'two-phase-commit': [{ ...commit, flaw: 5, faults: 3, seed: 11 }, 5, 'agreement'],
    'three-phase-commit': [{ transactionsEvery: 100_000, faults: 2, seed: 15 }, 10, 'agreement'],
    'paxos-commit': [{ ...TRANSACTIONS, servers: 5, flaw: 4, faults: 2 }, 4, 'validity'],
    'commit-over-groups': [{ ...TRANSACTIONS, flaw: 4, faults: 2, seed: 6 }, 4, 'agreement'],
    lease: [{ ...lock, flaw: 1, faults: 3, seed: 4 }, 6, 'no-lost-update'],
  };
  const LEFT: Readonly<Record<string, string>> = {
    paxos: '94 faults became 0, 3 commands became 2, 7 nodes became 3, 5 s became 107 ms',
    'multi-paxos': '7 nodes became 3, 476 ms became 462 ms',
    'two-phase-commit': '3 faults became 1, 22 commands became 1, 6 nodes became 3, 1.3 s became 308 ms',
    'three-phase-commit': '12 commands became 1, 4 nodes became 3, 1.2 s became 168 ms',
    'paxos-commit': '2 faults became 1, 15 commands became 1, 8 nodes became 3, 1.8 s became 302 ms',
    'commit-over-groups': '3 faults became 1, 13 commands became 1, 2.2 s became 2.1 s',
    lease: '90 faults became 1, 40 commands became 3, 6 nodes became 4',
  };
  for (const [type, [values, seconds, property]] of Object.entries(BROKEN)) {
    it(`is shrunk to what it needs, and opens at the violation: ${type}`, async () => {
      const session = createSession(type, { ...values, faultsUntil: seconds * SECOND });
      await session.seek({ time: (seconds + 1) * SECOND });
      await session.shrink(property);
      const view = await endOfJob(session);
      assert.equal(view.job?.outcome?.split('. ')[0], LEFT[type]);
      assert.equal(view.properties.find(({ id }) => id === property)?.violation?.step, view.cursor.step);
      assert.deepEqual(await restoreSession(session.save()).snapshot(), { ...asRestored(view), job: null });
    });
  }
});
