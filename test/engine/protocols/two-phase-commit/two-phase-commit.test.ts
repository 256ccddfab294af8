import assert from 'node:assert/strict';
import { BreadthFirst } from '../../../../src/engine/check/search/breadth-first.ts';
import type { Bounds, SearchModel, WorldView } from '../../../../src/engine/check/search/model.ts';
import {
  COMMITMENT_INVARIANTS,
  leadsToDecisions,
  NONBLOCKING,
} from '../../../../src/engine/protocols/atomic-commitment/properties.ts';
import { participantsAlike } from '../../../../src/engine/protocols/atomic-commitment/symmetry.ts';
import type { TwoPhaseMessage, TwoPhaseNote } from '../../../../src/engine/protocols/two-phase-commit/messages.ts';
import { Participant } from '../../../../src/engine/protocols/two-phase-commit/participant.ts';
import { twoPhaseSystem, type TwoPhaseParameters } from '../../../../src/engine/protocols/two-phase-commit/system.ts';
import type { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { twoPhaseParameters } from '../../../../src/simulations/two-phase-commit/parameters.ts';
import { itFinds } from '../hunts.ts';
import { countOf, notesIn, runOf, tell } from '../runs.ts';
import { ABORT, smallTransaction } from './campaign.ts';
import { twoPhaseMutants } from './mutants.ts';

/** A coordinator and two participants, with a message of 10 ms. */
function run(schedule: Schedule, parameters: Partial<TwoPhaseParameters> = {}): Run<TwoPhaseMessage> {
  return runOf(
    twoPhaseSystem({
      ...twoPhaseParameters({}),
      participants: 2,
      latency: { kind: 'constant', value: 10_000 },
      ...parameters,
    }),
    schedule,
  );
}

const notes = <Kind extends TwoPhaseNote['note']>(of: Run<TwoPhaseMessage>, kind: Kind) =>
  notesIn<TwoPhaseNote, Kind>(of as Run<never>, kind);

const decisions = (of: Run<TwoPhaseMessage>) =>
  notes(of, 'decided').map(({ by, transaction, decision, time }) => [by, transaction, decision, time / 1000]);

const recordsOf = (of: Run<TwoPhaseMessage>) =>
  Object.fromEntries(of.at(of.steps).nodes.map(({ name, disk }) => [name, disk.log.length]));

function search(
  bounds: Bounds,
  parameters: Partial<TwoPhaseParameters> = {},
  reduction: Partial<SearchModel<TwoPhaseMessage>> = {},
) {
  return new BreadthFirst(
    { ...smallTransaction(undefined, parameters), bounds, ...reduction },
    { invariants: COMMITMENT_INVARIANTS },
  ).run();
}

describe('two-phase commit with presumed abort', () => {
  it("writes and sends as much as R* counts for a commit: two records each, of which only the end isn't forced", () => {
    const of = run([tell(100, 0, 'T1')]);
    assert.deepEqual(recordsOf(of), { c: 2, p1: 2, p2: 2 });
    assert.deepEqual(countOf(of, 'sync'), { c: 1, p1: 2, p2: 2 });
    assert.deepEqual(countOf(of, 'send'), { c: 4, p1: 2, p2: 2 });
  });

  it('writes and sends as much as R* counts for an abort: only a vote for yes is forced, and nothing is acknowledged', () => {
    const of = run([tell(90, 1, 'T1'), tell(100, 0, 'T1')]);
    assert.deepEqual(decisions(of), [
      ['p1', 'T1', 'abort', 90],
      ['c', 'T1', 'abort', 120],
      ['p2', 'T1', 'abort', 130],
    ]);
    assert.deepEqual(recordsOf(of), { c: 1, p1: 1, p2: 2 });
    assert.deepEqual(countOf(of, 'sync'), { c: 0, p1: 0, p2: 1 });
    // Participants that voted no aren't told.
    assert.deepEqual(countOf(of, 'send'), { c: 3, p1: 1, p2: 1 });
  });

  it('forgets: a coordinator that has finished everything has an empty log', () => {
    const of = run(
      [tell(100, 0, 'T1'), tell(200, 0, 'T2'), tell(190, 1, 'T2')].sort((one, other) => one.at - other.at),
    );
    const { log } = of.at(of.steps).nodes[0]!.disk;
    assert.equal(log.start, log.length);
  });

  it('reports invalid parameters', () => {
    assert.throws(
      () => twoPhaseSystem({ ...twoPhaseParameters({}), participants: 0 }),
      /at least one participant, not 0/,
    );
    assert.throws(
      () => twoPhaseSystem({ ...twoPhaseParameters({}), coordinators: 1.5 }),
      /at least one coordinator, not 1.5/,
    );
  });
});

describe('a search of two-phase commit', () => {
  it('finds no violation within small bounds', () => {
    const users = { commands: [{ node: 0, command: 'T1' }, ABORT] };
    for (const result of [
      search({ crashes: 2, restarts: true }, {}, users),
      search({ crashes: 2, restarts: true }, { cooperative: true }, users),
      search({ crashes: 1, restarts: true }, { participants: 3 }),
    ]) {
      assert.equal(result.kind, 'exhausted');
    }
  });

  it('finds that everyone decides once all are up', () => {
    const model = { ...smallTransaction(), bounds: { crashes: 2, restarts: true } };
    assert.equal(new BreadthFirst(model, { leadsTo: [leadsToDecisions(30, 0)] }).run().kind, 'exhausted');
  });

  it('finds that everybody comes back and decides if crashed nodes restart', () => {
    const decided = leadsToDecisions(40, 0);
    const allUpAndDecided = {
      ...decided,
      holds: (world: WorldView<TwoPhaseMessage>) => world.nodes.every(({ isUp }) => isUp) && decided.holds(world),
    };
    const verdict = (restarts: boolean) =>
      new BreadthFirst(
        { ...smallTransaction(), bounds: { crashes: 2, restarts } },
        { leadsTo: [allUpAndDecided] },
      ).run().kind;
    assert.deepEqual([verdict(true), verdict(false)], ['exhausted', 'violated']);
  });

  it('finds that it blocks, on a shortest path: all have voted, and the coordinator crashes', () => {
    for (const cooperative of [false, true]) {
      const search = new BreadthFirst<TwoPhaseMessage>(
        { ...smallTransaction(undefined, { cooperative }), bounds: { crashes: 1, crashable: [0] } },
        { atRest: [NONBLOCKING] },
      );
      const result = search.run();
      assert.ok(result.kind === 'violated');
      assert.match(result.message, /is in doubt about T1, and nothing that can still happen will tell it more/);
      const steps = result.path.choices.map((choice) =>
        choice.kind === 'deliver' ? search.space.message(choice.message).message.type : choice.kind,
      );
      assert.deepEqual(steps, ['command', 'prepare', 'prepare', 'crash', 'timer', 'timer']);
    }
  });

  it('is not blocked by the crash of a participant', () => {
    const model = { ...smallTransaction(), bounds: { crashes: 1, crashable: [1, 2] } };
    assert.equal(new BreadthFirst(model, { leadsTo: [leadsToDecisions(40, 1)] }).run().kind, 'exhausted');
  });

  it("finds what a thousand runs with faults don't: an abort on which a peer relies must be forced", () => {
    class VouchesBeforeForcing extends Participant {
      protected override vouch(transaction: string): void {
        if (!this.state.outcomes.has(transaction)) this.abort(transaction, 'asked-by-a-peer');
      }
    }
    const model = smallTransaction(
      { participant: (...args) => new VouchesBeforeForcing(...args) },
      { cooperative: true },
    );
    const result = new BreadthFirst(model, { invariants: COMMITMENT_INVARIANTS }).run();
    assert.ok(result.kind === 'violated');
    assert.deepEqual([result.property, result.path.codes.length], ['agreement', 10]);
  });

  it('reaches the same verdict in fewer states with a reduction', () => {
    const bounds = { crashes: 1, restarts: true };
    const whole = search(bounds, { participants: 3 });
    const ordered = search(bounds, { participants: 3 }, { partialOrder: true });
    const alike = search(bounds, { participants: 3 }, { symmetry: participantsAlike([1, 2, 3]) });
    assert.deepEqual([ordered.kind, alike.kind], [whole.kind, whole.kind]);
    assert.equal(ordered.coverage.states, whole.coverage.states);
    assert.ok(ordered.coverage.transitions < whole.coverage.transitions / 2);
    assert.ok(alike.coverage.states < whole.coverage.states / 4);
    assert.equal(alike.coverage.depth, whole.coverage.depth);
  });

  itFinds(twoPhaseMutants);
});
