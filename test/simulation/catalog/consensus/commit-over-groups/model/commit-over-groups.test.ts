// @tag slow
import assert from 'node:assert/strict';
import {
  recordIn,
  type GroupMessage,
  type GroupNote,
  type GroupRecord,
} from '#simulation/catalog/consensus/commit-over-groups/model/messages.ts';
import { groupProblem, type GroupBounds } from '#simulation/catalog/consensus/commit-over-groups/model/search.ts';
import { groupSystem, type GroupParameters } from '#simulation/catalog/consensus/commit-over-groups/model/system.ts';
import { TransactionTable } from '#simulation/catalog/consensus/commit-over-groups/model/transaction-table.ts';
import type { Run } from '#engine/sim/run.ts';
import type { Schedule } from '#engine/sim/schedule.ts';
import { groupParameters } from '#simulation/catalog/consensus/commit-over-groups/parameters.ts';
import { itFinds, verdictOf } from '../../../models/hunts.ts';
import { crash, notesIn, restart, runOf, STEADY, tell } from '../../../models/runs.ts';
import { inOrder } from '../../../models/trials.ts';
import { groupMutants } from './mutants.ts';

const [A1, A2, A3] = [0, 1, 2] as const;

/** Runs two groups of three members each. */
const run = (schedule: Schedule, parameters: Partial<GroupParameters> = {}) =>
  runOf(groupSystem({ ...groupParameters({}), groups: 2, ...STEADY, ...parameters }), schedule);

const notes = <Kind extends GroupNote['note']>(of: Run<GroupMessage>, kind: Kind) =>
  notesIn<GroupNote, Kind>(of as Run<never>, kind);

/** The decision of each group, according to the first member that knows it. */
function outcomes(of: Run<GroupMessage>): readonly string[] {
  const first = new Map<string, string>();
  for (const { by, transaction, decision, time } of notes(of, 'decided')) {
    const key = `${by.charAt(0)} ${transaction}`;
    if (!first.has(key)) first.set(key, `${key} ${decision} ${time / 1000}`);
  }
  return [...first.values()];
}

describe("a group's log", () => {
  const common = { participants: [0, 1], coordinator: 0 };
  const table = (...records: readonly (readonly [GroupRecord['record'], string])[]) => {
    const made = new TransactionTable();
    for (const [record, transaction] of records) made.execute({ record, transaction, ...common });
    return Object.fromEntries(
      made.all().map(({ transaction, hasPrepared, decision }) => [transaction, [hasPrepared, decision]]),
    );
  };

  it('has the first decision, whatever comes after it', () => {
    assert.deepEqual(table(['prepare', 'T1'], ['commit', 'T1'], ['abort', 'T1']), { T1: [true, 'commit'] });
    assert.deepEqual(table(['abort', 'T1'], ['prepare', 'T1'], ['commit', 'T1']), { T1: [false, 'abort'] });
  });

  it('has one holder of its resource at a time: the first to prepare', () => {
    assert.deepEqual(table(['prepare', 'T1'], ['prepare', 'T2']), { T1: [true, null], T2: [false, 'abort'] });
    assert.deepEqual(table(['prepare', 'T1'], ['commit', 'T1'], ['prepare', 'T2']), {
      T1: [true, 'commit'],
      T2: [true, null],
    });
  });
});

describe('two-phase commit over groups', () => {
  it('commits if all groups vote for it: decided after six delays, and known after nine', () => {
    assert.deepEqual(outcomes(run([tell(100, A1, 'T1')])), ['a T1 commit 160', 'b T1 commit 190']);
  });

  it('follows the log when the leader that counted the votes is gone', () => {
    const decided = (time: number) => notes(run([tell(100, A1, 'T1'), crash(time, A1)]), 'decided');
    const outcomeOf = (time: number) => [...new Set(decided(time).map(({ decision }) => decision))].join();
    // The commit record leaves a1 after 140 ms.
    for (const time of [125, 139]) assert.equal(outcomeOf(time), 'abort', `crash at ${time} ms`);
    for (const time of [141, 170]) assert.equal(outcomeOf(time), 'commit', `crash at ${time} ms`);
  });

  it('repeats nothing when a group comes back that had finished everything', () => {
    const outage = [A1, A2, A3].flatMap((node) => [crash(1000, node), restart(1100, node)]);
    const of = run(inOrder([tell(100, A1, 'T1'), ...outage]));
    assert.deepEqual(notes(of, 'presumed-abort'), []);
    assert.deepEqual(notes(of, 'in-doubt'), []);
    const { log } = of.at(of.steps).nodes[A1]!.disk;
    const kinds = Array.from({ length: log.length }, (_, index) => recordIn(log.at(index))?.record ?? 'no-op');
    assert.deepEqual(kinds, ['no-op', 'prepare', 'commit', 'end', 'no-op']);
  });

  it('is two-phase commit if groups have one member', () => {
    assert.deepEqual(outcomes(run([tell(100, 0, 'T1')], { members: 1 })), ['a T1 commit 120', 'b T1 commit 130']);
    assert.deepEqual(notes(run([tell(100, 0, 'T1'), crash(115, 0)], { members: 1 }), 'decided'), []);
  });

  it('reports invalid parameters', () => {
    assert.throws(() => run([], { groups: 27 }), /1 to 26 groups, not 27/);
    assert.throws(() => run([], { members: 0 }), /at least one member, not 0/);
  });
});

describe('a search of two-phase commit over groups', () => {
  const search = (bounds: Partial<GroupBounds>) => {
    const small = { groups: 2, members: 1, crashes: 1, timeouts: 2, ...bounds };
    return verdictOf(groupProblem(groupParameters({}), small), { states: 30_000 });
  };

  it('finds no violation within small bounds', () => {
    for (const bounds of [{}, { groups: 3, crashes: 0 }, { members: 2, crashes: 0, timeouts: 0 }])
      assert.equal(search(bounds), 'exhausted');
  });

  it("finds that a group of one blocks when it is down, and a group of three doesn't", () => {
    assert.equal(search({ timeouts: undefined }), 'violated');
    assert.equal(search({ members: 3, timeouts: undefined }), 'cut short');
  });

  itFinds(groupMutants);
});
