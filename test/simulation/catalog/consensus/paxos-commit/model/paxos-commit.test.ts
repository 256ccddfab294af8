// @tag slow
import assert from 'node:assert/strict';
import type { Bounds } from '#engine/check/search/model.ts';
import {
  outcomeOf,
  chooseProposal,
  type Accepted,
  type Value,
} from '#simulation/catalog/consensus/paxos-commit/model/ballots.ts';
import { CommitServer } from '#simulation/catalog/consensus/paxos-commit/model/server.ts';
import { resourceManagersAlike } from '#simulation/catalog/consensus/paxos-commit/model/symmetry.ts';
import {
  paxosCommitSystem,
  type PaxosCommitFactory,
  type PaxosCommitParameters,
} from '#simulation/catalog/consensus/paxos-commit/model/system.ts';
import type { Schedule } from '#engine/sim/schedule.ts';
import { paxosCommitParameters } from '#simulation/catalog/consensus/paxos-commit/parameters.ts';
import { deciding, SAFE } from '../../atomic-commitment/model/campaign.ts';
import { assertReduces, itFinds, verdictOf } from '../../../models/hunts.ts';
import { making } from '../../../models/trials.ts';
import { countOf, runOf, STEADY, tell } from '../../../models/runs.ts';
import { smallTransaction } from './campaign.ts';
import { paxosCommitMutants } from './mutants.ts';

/** Runs three servers and two resource managers. */
const run = (schedule: Schedule, parameters: Partial<PaxosCommitParameters> = {}) =>
  runOf(paxosCommitSystem({ ...paxosCommitParameters({}), resourceManagers: 2, ...STEADY, ...parameters }), schedule);

const problem = (bounds: Bounds, parameters: Partial<PaxosCommitParameters> = {}) => ({
  model: { ...smallTransaction(undefined, parameters), bounds },
  goals: SAFE,
});

/** Searches a synchronous network to check that the nodes that are up decide, even if this many others are down. */
function decides(down: number, limits: Bounds, factory?: Partial<PaxosCommitFactory>): string {
  const bounds = { synchronous: true, crashes: down, ...limits };
  return verdictOf({ model: { ...smallTransaction(factory), network: 'bag', bounds }, goals: deciding(150, down) });
}

describe('the arithmetic of Paxos Commit', () => {
  it('proposes the value that may have been chosen, or gives up on the resource manager', () => {
    const at = (instance: number, ballot: number, value: Value): Accepted => ({ instance, ballot, value });
    const table: readonly (readonly [accepted: readonly Accepted[], value: Value])[] = [
      [[], 'aborted'],
      [[at(7, 0, 'prepared')], 'prepared'],
      [[at(8, 0, 'prepared')], 'aborted'],
      [[at(7, 0, 'prepared'), at(7, 2, 'aborted')], 'aborted'],
      [[at(7, 3, 'prepared'), at(7, 2, 'aborted'), at(8, 9, 'aborted')], 'prepared'],
    ];
    for (const [accepted, value] of table) {
      assert.equal(chooseProposal(7, accepted), value);
      assert.equal(chooseProposal(7, [...accepted].reverse()), value);
    }
  });

  it('has an outcome when all are prepared, or one is not', () => {
    const outcome = (...chosen: readonly (readonly [number, Value])[]) => outcomeOf([7, 8], new Map(chosen));
    assert.equal(outcome(), undefined);
    assert.equal(outcome([7, 'prepared']), undefined);
    assert.equal(outcome([7, 'prepared'], [9, 'prepared']), undefined);
    assert.equal(outcome([7, 'prepared'], [8, 'prepared']), 'commit');
    assert.equal(outcome([8, 'aborted']), 'abort');
    assert.equal(outcome([7, 'prepared'], [8, 'aborted']), 'abort');
  });
});

describe('Paxos Commit', () => {
  it('forces one record at each resource manager, and one for each proposal at each acceptor', () => {
    const of = run([tell(100, 0, 'T1')]);
    assert.deepEqual(countOf(of, 'sync'), { s1: 2, s2: 2, s3: 2, r1: 1, r2: 1 });
    // The leader sends the prepare and the decision, the other acceptors send phase 2b, and each resource manager sends
    // phase 2a to all acceptors.
    assert.deepEqual(countOf(of, 'send'), { s1: 4, s2: 2, s3: 2, r1: 3, r2: 3 });
  });

  it('reports invalid parameters', () => {
    assert.throws(() => run([], { servers: 0 }), /at least one server, not 0/);
    assert.throws(() => run([], { resourceManagers: 0.5 }), /at least one resource manager, not 0.5/);
  });
});

describe('a search of Paxos Commit', () => {
  it('finds no violation within small bounds', () => {
    assert.equal(verdictOf(problem({ timers: 1 })), 'exhausted');
    assert.equal(verdictOf(problem({ crashes: 1, restarts: true, timers: 0 })), 'exhausted');
    assert.equal(verdictOf(problem({ crashes: 1, restarts: true, timers: 1 }, { resourceManagers: 1 })), 'exhausted');
  });

  it("finds that it doesn't block with any one node down, but blocks with two of three servers down", () => {
    assert.equal(decides(1, {}), 'exhausted');
    assert.equal(decides(2, { crashable: [0, 1, 2] }), 'violated');
  });

  it('finds that it would block with one server down if it waited for all of them', () => {
    class WaitsForAll extends CommitServer {
      override quorum(): number {
        return this.options.servers;
      }
    }
    assert.equal(decides(1, {}, { server: making(WaitsForAll) }), 'violated');
  });

  it('reaches the same verdict in fewer states with a reduction', () =>
    assertReduces({ ...problem({ timers: 2 }, { servers: 2 }), symmetry: resourceManagersAlike([2, 3]) }));

  itFinds(paxosCommitMutants);
});
