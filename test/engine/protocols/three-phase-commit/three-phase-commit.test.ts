import assert from 'node:assert/strict';
import { BreadthFirst } from '../../../../src/engine/check/search/breadth-first.ts';
import type { Bounds, SearchModel } from '../../../../src/engine/check/search/model.ts';
import {
  COMMITMENT_INVARIANTS,
  leadsToDecisions,
  NONBLOCKING,
} from '../../../../src/engine/protocols/atomic-commitment/properties.ts';
import type { ThreePhaseMessage } from '../../../../src/engine/protocols/three-phase-commit/messages.ts';
import { Site } from '../../../../src/engine/protocols/three-phase-commit/site.ts';
import {
  threePhaseSystem,
  type ThreePhaseParameters,
} from '../../../../src/engine/protocols/three-phase-commit/system.ts';
import { terminationRule, type State } from '../../../../src/engine/protocols/three-phase-commit/termination.ts';
import type { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { MILLISECOND } from '../../../../src/engine/sim/time.ts';
import { threePhaseParameters } from '../../../../src/simulations/three-phase-commit/parameters.ts';
import { itFinds } from '../hunts.ts';
import { runOf, tell } from '../runs.ts';
import { smallTransaction } from './campaign.ts';
import { threePhaseMutants } from './mutants.ts';

/** A coordinator and three participants, with a message of 10 ms and 20 ms allowed for it. */
const system = (parameters: Partial<ThreePhaseParameters> = {}) =>
  threePhaseSystem({ ...threePhaseParameters({}), latency: { kind: 'constant', value: 10_000 }, ...parameters });

const run = (schedule: Schedule) => runOf(system(), schedule);

/** The nodes that are up and haven't decided. */
function undecided(of: Run<ThreePhaseMessage>): string[] {
  return of
    .at(of.steps)
    .nodes.filter(({ life }) => life instanceof Site && !life.isSettled)
    .map(({ name }) => name);
}

function search(bounds: Bounds, participants = 2, reduction: Partial<SearchModel<ThreePhaseMessage>> = {}) {
  const model: SearchModel<ThreePhaseMessage> = {
    ...smallTransaction(),
    nodes: system({ participants }).nodes,
    bounds: { synchronous: true, ...bounds },
    ...reduction,
  };
  return new BreadthFirst(model, {
    invariants: COMMITMENT_INVARIANTS,
    ...(bounds.restarts ? {} : { atRest: [NONBLOCKING] }),
  }).run();
}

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
          assert.deepEqual(undecided(of), [], `after ${at} µs, and p${second} ${later} µs later`);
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
    for (const result of [
      search({ crashes: 3, losses: 4 }),
      search({ crashes: 2, losses: 1 }, 3),
      search({ crashes: 1, losses: 2, restarts: true }),
      search({ crashes: 2, restarts: true }),
    ]) {
      assert.equal(result.kind, 'exhausted');
    }
  });

  it('finds that everyone decides once all are up', () => {
    const model: SearchModel<ThreePhaseMessage> = {
      ...smallTransaction(),
      bounds: { crashes: 1, losses: 2, restarts: true, synchronous: true },
    };
    assert.equal(new BreadthFirst(model, { leadsTo: [leadsToDecisions(60, 0)] }).run().kind, 'exhausted');
  });

  it("finds that it isn't safe if a message may take longer than a timer, even without faults", () => {
    const result = new BreadthFirst({ ...smallTransaction(), bounds: {} }, { invariants: COMMITMENT_INVARIANTS }).run();
    assert.ok(result.kind === 'violated');
    assert.equal(result.property, 'agreement');
    // The coordinator believes that the participants have crashed, and commits. A participant believes the same of the
    // coordinator, and aborts.
    assert.deepEqual(
      result.path.choices.map(({ kind }) => kind),
      ['command', 'deliver', 'deliver', 'deliver', 'deliver', 'timer', 'timer', 'timer'],
    );
  });

  it('reaches the same verdict on fewer paths with a reduction', () => {
    const bounds = { crashes: 1, losses: 1 };
    const whole = search(bounds, 3);
    const ordered = search(bounds, 3, { partialOrder: true });
    assert.deepEqual(
      [ordered.kind, ordered.coverage.states, ordered.coverage.depth],
      [whole.kind, whole.coverage.states, whole.coverage.depth],
    );
    assert.ok(ordered.coverage.transitions < whole.coverage.transitions);
  });

  itFinds(threePhaseMutants);
});
