import assert from 'node:assert/strict';
import { BreadthFirst } from '../../../../src/engine/check/search/breadth-first.ts';
import {
  recordIn,
  type GroupMessage,
  type GroupNote,
  type GroupRecord,
} from '../../../../src/engine/protocols/commit-over-groups/messages.ts';
import { groupProblem, type GroupBounds } from '../../../../src/engine/protocols/commit-over-groups/search.ts';
import { groupSystem, type GroupParameters } from '../../../../src/engine/protocols/commit-over-groups/system.ts';
import { TransactionTable } from '../../../../src/engine/protocols/commit-over-groups/transaction-table.ts';
import type { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { groupParameters } from '../../../../src/simulations/commit-over-groups/parameters.ts';
import { itFinds } from '../hunts.ts';
import { crash, notesIn, restart, runOf, tell } from '../runs.ts';
import { groupMutants } from './mutants.ts';

const [A1, A2, A3] = [0, 1, 2] as const;

/** Two groups of three, with a message of 10 ms. */
function run(schedule: Schedule, parameters: Partial<GroupParameters> = {}): Run<GroupMessage> {
  return runOf(
    groupSystem({ ...groupParameters({}), groups: 2, latency: { kind: 'constant', value: 10_000 }, ...parameters }),
    schedule,
  );
}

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
    const outcomeOf = (time: number) => [
      ...new Set(notes(run([tell(100, A1, 'T1'), crash(time, A1)]), 'decided').map(({ decision }) => decision)),
    ];
    // The commit record leaves a1 after 140 ms.
    assert.deepEqual(
      [outcomeOf(125), outcomeOf(139), outcomeOf(141), outcomeOf(170)],
      [['abort'], ['abort'], ['commit'], ['commit']],
    );
  });

  it('repeats nothing when a group comes back that had finished everything', () => {
    const group = [A1, A2, A3] as const;
    const of = run([
      tell(100, A1, 'T1'),
      ...group.map((node) => crash(1000, node)),
      ...group.map((node) => restart(1100, node)),
    ]);
    assert.deepEqual([notes(of, 'presumed-abort'), notes(of, 'in-doubt')], [[], []]);
    const kinds = Array.from(
      { length: of.at(of.steps).nodes[A1]!.disk.log.length },
      (_, position) => recordIn(of.at(of.steps).nodes[A1]!.disk.log.at(position))?.record ?? 'no-op',
    );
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
    const { model, goals } = groupProblem(groupParameters({}), {
      groups: 2,
      members: 1,
      crashes: 1,
      timeouts: 2,
      ...bounds,
    });
    return new BreadthFirst(model, goals, { states: 30_000 }).run().kind;
  };

  it('finds no violation within small bounds', () => {
    assert.deepEqual(
      [search({}), search({ groups: 3, crashes: 0 }), search({ members: 2, crashes: 0, timeouts: 0 })],
      ['exhausted', 'exhausted', 'exhausted'],
    );
  });

  it("finds that a group of one blocks when it is down, and a group of three doesn't", () => {
    assert.deepEqual(
      [search({ timeouts: undefined }), search({ members: 3, timeouts: undefined })],
      ['violated', 'cut short'],
    );
  });

  itFinds(groupMutants);
});
