// @tag slow
import assert from 'node:assert/strict';
import { BreadthFirst } from '#engine/check/search/breadth-first.ts';
import type { Bounds } from '#engine/check/search/model.ts';
import { NONBLOCKING } from '#simulation/catalog/consensus/atomic-commitment/model/properties.ts';
import { Site } from '#simulation/catalog/consensus/three-phase-commit/model/site.ts';
import {
  threePhaseSystem,
  type ThreePhaseParameters,
} from '#simulation/catalog/consensus/three-phase-commit/model/system.ts';
import { terminationRule, type State } from '#simulation/catalog/consensus/three-phase-commit/model/termination.ts';
import type { Schedule } from '#engine/sim/schedule.ts';
import { MILLISECOND } from '#engine/sim/time.ts';
import { threePhaseParameters } from '#simulation/catalog/consensus/three-phase-commit/parameters.ts';
import { deciding, SAFE } from '../../atomic-commitment/model/campaign.ts';
import { assertReduces, itFinds, verdictOf } from '../../../models/hunts.ts';
import { runOf, STEADY, tell } from '../../../models/runs.ts';
import { smallTransaction } from './campaign.ts';
import { threePhaseMutants } from './mutants.ts';

/** A coordinator and three participants. Each message takes 10 ms, and the protocol allows it 20 ms. */
const system = (parameters: Partial<ThreePhaseParameters> = {}) =>
  threePhaseSystem({ ...threePhaseParameters({}), ...STEADY, ...parameters });

const run = (schedule: Schedule) => runOf(system(), schedule);

const problem = (bounds: Bounds, participants = 2) => ({
  model: { ...smallTransaction({}, participants), bounds: { synchronous: true, ...bounds } },
  goals: { ...SAFE, ...(!bounds.restarts && { atRest: [NONBLOCKING] }) },
});

describe('the rule of the termination protocol', () => {
  it('follows the table', () => {
    const table: readonly (readonly [states: readonly State[], step: string])[] = [
      [['uncertain'], 'abort'],
      [['uncertain', 'uncertain'], 'abort'],
      [['uncertain', 'aborted'], 'abort'],
      [['aborted', 'precommitted'], 'abort'],
      [['precommitted'], 'commit'],
      [['precommitted', 'precommitted'], 'commit'],
      [['precommitted', 'uncertain'], 'precommit'],
      [['uncertain', 'uncertain', 'precommitted'], 'precommit'],
      [['precommitted', 'committed'], 'commit'],
      [['uncertain', 'committed'], 'commit'],
      // Participants that have crashed since they voted don't count.
      [['uncertain', 'recovering'], 'abort'],
      [['precommitted', 'recovering'], 'commit'],
      [['precommitted', 'uncertain', 'recovering'], 'precommit'],
    ];
    for (const [states, step] of table) {
      assert.equal(terminationRule(states), step, states.join());
      assert.equal(terminationRule([...states].reverse()), step, states.join());
    }
  });
});

describe('three-phase commit', () => {
  it("doesn't block, whenever the coordinator crashes, alone or with any one participant", () => {
    const whole = run([tell(100, 0, 'T1')]);
    const moments = [...new Set([...whole.trace].map(({ time }) => time))].filter((time) => time >= 100 * MILLISECOND);
    assert.ok(moments.length > 4);
    for (const at of moments) {
      for (const second of [1, 2, 3]) {
        for (const later of [0, 5_000, 25_000, 50_000, 100_000, 150_000, 170_000]) {
          const crashes: Schedule = [
            { at: at + 1, action: { kind: 'crash', node: 0 } },
            { at: at + 1 + later, action: { kind: 'crash', node: second } },
          ];
          const of = run([tell(100, 0, 'T1'), ...crashes]);
          const undecided = of.at(of.steps).nodes.filter(({ life }) => life instanceof Site && !life.isSettled);
          assert.equal(undecided.length, 0, `after ${at} µs, and p${second} ${later} µs later`);
        }
      }
    }
  });

  it('reports invalid parameters', () => {
    assert.throws(() => system({ participants: 0 }), /at least one participant, not 0/);
    assert.throws(() => system({ coordinators: -1 }), /at least one coordinator, not -1/);
  });
});

describe('a search of three-phase commit', () => {
  it('finds no violation and nobody blocked in a synchronous network, even with crashes in the middle of sending', () => {
    assert.equal(verdictOf(problem({ crashes: 3, losses: 4 })), 'exhausted');
    assert.equal(verdictOf(problem({ crashes: 2, losses: 1 }, 3)), 'exhausted');
    assert.equal(verdictOf(problem({ crashes: 1, losses: 2, restarts: true })), 'exhausted');
    assert.equal(verdictOf(problem({ crashes: 2, restarts: true })), 'exhausted');
  });

  it('finds that everyone decides once all are up', () => {
    const { model } = problem({ crashes: 1, losses: 2, restarts: true });
    assert.equal(verdictOf({ model, goals: deciding(60, 0) }), 'exhausted');
  });

  it("finds that it isn't safe if a message may take longer than a timer, even without faults", () => {
    const result = new BreadthFirst({ ...smallTransaction(), bounds: {} }, SAFE).run();
    assert.ok(result.kind === 'violated');
    assert.equal(result.property, 'agreement');
    // The coordinator believes that the participants have crashed, and commits. A participant believes the same of the
    // coordinator, and aborts.
    const steps = result.path.choices.map(({ kind }) => kind);
    assert.deepEqual(steps, ['command', 'deliver', 'deliver', 'deliver', 'deliver', 'timer', 'timer', 'timer']);
  });

  it('reaches the same verdict on fewer paths with a reduction', () =>
    assertReduces(problem({ crashes: 1, losses: 1 }, 3)));

  itFinds(threePhaseMutants);
});
