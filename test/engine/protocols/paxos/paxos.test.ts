import assert from 'node:assert/strict';
import { BreadthFirst } from '../../../../src/engine/check/search/breadth-first.ts';
import { type Bounds, type SearchModel, type WorldView } from '../../../../src/engine/check/search/model.ts';
import { adopted, majority, nextBallot, type Proposal } from '../../../../src/engine/protocols/paxos/ballots.ts';
import { separateRoles, combinedRoles, type NodeRoles } from '../../../../src/engine/protocols/paxos/ensemble.ts';
import type { PaxosMessage, PaxosNote } from '../../../../src/engine/protocols/paxos/messages.ts';
import {
  CONSENSUS,
  DISCIPLINE,
  paxosInvariants,
  PaxosSafety,
} from '../../../../src/engine/protocols/paxos/properties.ts';
import { acceptorsAlike } from '../../../../src/engine/protocols/paxos/symmetry.ts';
import { paxosSystem, type PaxosParameters } from '../../../../src/engine/protocols/paxos/system.ts';
import type { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { TOGETHER, paxosParameters } from '../../../../src/simulations/paxos/parameters.ts';
import { itFinds } from '../hunts.ts';
import { countOf, ms, notesIn, runOf, tell } from '../runs.ts';
import { smallPaxos, TWO_PROPOSERS, VALUES } from './campaign.ts';
import { paxosMutants } from './mutants.ts';
import { leadsToLearning } from './learning.ts';

const [P1, P2, A1, A2, A3] = [0, 1, 2, 3, 4] as const;

/** Two proposers, three acceptors and a learner, with a message of 10 ms. */
function run(schedule: Schedule, parameters: Partial<PaxosParameters> = {}): Run<PaxosMessage> {
  const layout = separateRoles({ proposers: 2, acceptors: 3, learners: 1 });
  return runOf(
    paxosSystem({
      ...paxosParameters({ layout: TOGETHER }),
      layout,
      latency: { kind: 'constant', value: 10_000 },
      ...parameters,
    }),
    schedule,
  );
}

const notes = <Kind extends PaxosNote['note']>(of: Run<PaxosMessage>, kind: Kind) =>
  notesIn<PaxosNote, Kind>(of as Run<never>, kind);

const learned = (of: Run<PaxosMessage>) => notes(of, 'learned').map(({ by, value }) => [by, value]);

describe('the arithmetic of Paxos', () => {
  it('counts majorities', () => {
    assert.deepEqual([1, 2, 3, 4, 5].map(majority), [1, 2, 2, 3, 3]);
  });

  it('gives each proposer increasing ballots of its own', () => {
    const table = [
      [0, 0, 3, 1],
      [0, 1, 3, 2],
      [0, 2, 3, 3],
      [1, 0, 3, 4],
      [1, 1, 3, 2],
      [2, 1, 3, 5],
      [3, 0, 3, 4],
      [7, 0, 3, 10],
      [7, 1, 3, 8],
      [7, 2, 3, 9],
      [0, 0, 1, 1],
      [5, 0, 1, 6],
    ] as const;
    for (const [after, proposer, proposers, next] of table)
      assert.equal(nextBallot(after, proposer, proposers), next, `proposer ${proposer} of ${proposers} after ${after}`);
    for (let after = 0; after < 40; after++) {
      for (const proposers of [1, 2, 3, 5]) {
        const next = Array.from({ length: proposers }, (_, proposer) => nextBallot(after, proposer, proposers));
        assert.deepEqual(
          [...next].sort((one, other) => one - other),
          Array.from({ length: proposers }, (_, proposer) => after + 1 + proposer),
          "each of the next ballots is one proposer's",
        );
      }
    }
  });

  it('adopts the value of the highest ballot that is reported', () => {
    const at = (ballot: number, value: string): Proposal => ({ ballot, value });
    const table: readonly (readonly [reported: readonly (Proposal | null)[], value: string | undefined])[] = [
      [[], undefined],
      [[null, null], undefined],
      [[null, at(1, 'x')], 'x'],
      [[at(1, 'x'), at(2, 'y')], 'y'],
      [[at(3, 'x'), null, at(2, 'y'), at(1, 'z')], 'x'],
      [[at(2, 'x'), at(2, 'x'), at(1, 'y')], 'x'],
    ];
    for (const [reported, value] of table) {
      assert.equal(adopted(reported), value);
      assert.equal(adopted([...reported].reverse()), value);
    }
  });
});

describe('Paxos', () => {
  it('forces a ballot at the proposer, and a promise and a proposal at each acceptor, before they are answered', () => {
    const of = run([tell(100, P1, 'x')], { inquiryTimeout: null });
    assert.deepEqual(countOf(of, 'sync'), { p1: 1, p2: 0, a1: 2, a2: 2, a3: 2, l1: 0 });
    // Prepare and accept to each acceptor; a promise and the accepted value to the proposer, and the accepted value to
    // the learner.
    assert.deepEqual(countOf(of, 'send'), { p1: 6, p2: 0, a1: 3, a2: 3, a3: 3, l1: 0 });
  });

  it('is the same if every node plays every role, and a single node needs no other', () => {
    const three = run([tell(100, 0, 'x')], { layout: combinedRoles(3) });
    assert.deepEqual(learned(three).sort(), [
      ['n1', 'x'],
      ['n2', 'x'],
      ['n3', 'x'],
    ]);
    assert.deepEqual(
      notes(three, 'promised').map(({ by, time }) => [by, time]),
      [
        ['n1', 100_000],
        ['n2', 110_000],
        ['n3', 110_000],
      ],
    );
    const alone = run([tell(100, 0, 'x')], { layout: combinedRoles(1) });
    assert.deepEqual(
      notes(alone, 'learned').map(({ value, time }) => [value, time]),
      [['x', 100_000]],
    );
  });

  it('uses the first value that a proposer gets', () => {
    assert.deepEqual(
      notes(run([tell(100, P1, 'x'), tell(105, P1, 'y'), tell(900, P1, 'z')]), 'wishes').map(({ value }) => value),
      ['x'],
    );
  });

  describe('with two proposers that interfere with each other', () => {
    // Each takes a while for every message. While one reads its promises, the other has prepared.
    const rivals: Schedule = [
      ms(0, { kind: 'slow', node: P1, perInput: 5_000 }),
      ms(0, { kind: 'slow', node: P2, perInput: 5_000 }),
      tell(100, P1, 'x'),
      tell(123, P2, 'y'),
    ];

    it('chooses the value that the distinguished proposer wants', () => {
      for (const [distinguished, value] of [
        [P1, 'x'],
        [P2, 'y'],
      ] as const)
        assert.deepEqual(learned(run(rivals, { backOff: 0, distinguished })), [['l1', value]]);
    });
  });

  it('reports invalid parameters', () => {
    assert.throws(
      () => run([], { layout: separateRoles({ proposers: 0, acceptors: 3, learners: 1 }) }),
      /no proposer in this layout/,
    );
    assert.throws(
      () => run([], { layout: separateRoles({ proposers: 1, acceptors: 0, learners: 1 }) }),
      /no acceptor in this layout/,
    );
    assert.throws(() => run([], { values: ['x', 'y', 'z'] }), /3 values for 2 proposers/);
    assert.throws(() => run([], { distinguished: A1 }), /one of the nodes 0, 1, not 2/);
    assert.throws(() => run([], { backOff: -1 }), /backOff is a whole number of microseconds from 0 on, not -1/);
    assert.throws(
      () => run([], { retryTimeout: 0 }),
      /retryTimeout is a whole number of microseconds from 1 on, not 0/,
    );
    assert.throws(() => run([], { inquiryTimeout: 0.5 }), /inquiryTimeout .* not 0.5/);
  });
});

describe('a search of Paxos', () => {
  const twoAcceptors = separateRoles({ proposers: 2, acceptors: 2, learners: 0 });

  function search(
    layout: readonly NodeRoles[],
    bounds: Bounds,
    reduction: Partial<SearchModel<PaxosMessage>> = {},
    parameters: Partial<PaxosParameters> = {},
  ) {
    const model = { ...smallPaxos(undefined, { layout, ...parameters }), bounds, ...reduction };
    return new BreadthFirst(model, {
      invariants: paxosInvariants({ layout, values: VALUES }, [...CONSENSUS, ...DISCIPLINE]),
    }).run();
  }

  it('finds no violation within small bounds', () => {
    for (const result of [
      search(TWO_PROPOSERS, { timers: 0 }, { symmetry: acceptorsAlike(TWO_PROPOSERS) }),
      search(twoAcceptors, { timers: 0 }, {}, { refusals: true }),
      search(
        separateRoles({ proposers: 1, acceptors: 3, learners: 0 }),
        { timers: 0, crashes: 1, restarts: true, crashable: [0] },
        {},
        { values: ['x'] },
      ),
      search(combinedRoles(3), { timers: 0 }),
      search([...combinedRoles(2), { name: 'n3', roles: ['acceptor'] }], {
        timers: 0,
        crashes: 1,
        restarts: true,
        crashable: [2],
      }),
    ]) {
      assert.equal(result.kind, 'exhausted');
    }
  });

  it('reaches the same verdict in fewer states with a reduction', () => {
    for (const [bounds, refusals] of [
      [{ timers: 0 }, true],
      [{ timers: 1 }, false],
      [{ timers: 0, crashes: 1, restarts: true, crashable: [2, 3] }, false],
    ] as const) {
      const whole = search(twoAcceptors, bounds, {}, { refusals });
      const reduced = search(twoAcceptors, bounds, { partialOrder: true }, { refusals });
      const alike = search(twoAcceptors, bounds, { symmetry: acceptorsAlike(twoAcceptors) }, { refusals });
      assert.deepEqual(
        [reduced.kind, reduced.coverage.states, whole.kind],
        ['exhausted', whole.coverage.states, 'exhausted'],
      );
      assert.ok(reduced.coverage.transitions < whole.coverage.transitions);
      assert.deepEqual([alike.kind, alike.coverage.depth], [whole.kind, whole.coverage.depth]);
      assert.ok(
        alike.coverage.states < 0.6 * whole.coverage.states,
        `${alike.coverage.states} of ${whole.coverage.states}`,
      );
    }
  });

  it('finds that a value is learned with one acceptor down or a restarted proposer, and none with two acceptors down', () => {
    const layout = separateRoles({ proposers: 1, acceptors: 3, learners: 1 });
    const learns = (down: number, bounds: Bounds) => {
      const model: SearchModel<PaxosMessage> = {
        ...smallPaxos(undefined, { layout, values: ['x'] }),
        network: 'bag',
        bounds: { synchronous: true, ...bounds },
      };
      return new BreadthFirst(model, { leadsTo: [leadsToLearning(layout, 60, down)] }, { states: 20_000 }).run().kind;
    };
    assert.equal(learns(1, { crashes: 1, crashable: [1, 2, 3] }), 'exhausted');
    assert.equal(learns(2, { crashes: 2, crashable: [1, 2, 3] }), 'violated');
    // It may start over forever, so there is no end of worlds.
    assert.equal(learns(0, { crashes: 1, restarts: true, crashable: [0] }), 'cut short');
  });

  it("refuses a layout in which it wouldn't see accepted values", () => {
    const layout: readonly NodeRoles[] = [{ name: 'n1', roles: ['proposer', 'acceptor'] }];
    assert.throws(() => paxosInvariants({ layout, values: [] }), /What n1 accepts of itself no message would show/);
  });

  itFinds(paxosMutants);
});

describe('the properties of Paxos', () => {
  it('remember one promise of each acceptor, however long a duel goes on', () => {
    const of = run(
      [
        ms(0, { kind: 'slow', node: P1, perInput: 5_000 }),
        ms(0, { kind: 'slow', node: P2, perInput: 5_000 }),
        tell(100, P1, 'x'),
        tell(123, P2, 'y'),
      ],
      { backOff: 0 },
    );
    const watching = new PaxosSafety(separateRoles({ proposers: 2, acceptors: 3, learners: 1 }));
    for (let step = 0; step <= of.steps; step++) assert.deepEqual(watching.afterStep(of.at(step)), []);
    assert.deepEqual(
      watching
        .capture()
        .account.claims.map(({ by }) => by)
        .sort(),
      [A1, A2, A3],
    );
  });

  it('say who has learned different values, and which chosen value nobody has proposed', () => {
    const layout = separateRoles({ proposers: 1, acceptors: 1, learners: 3 });
    const verdicts = (accepted: string, ...learned: readonly string[]) => {
      const nodes = learned.map((value, place) => ({
        id: 2 + place,
        state: { learner: { learned: { ballot: 1, value } } },
      }));
      const messages = [{ from: 1, message: { type: 'accepted', ballot: 1, value: accepted } }];
      const world = { nodes, messages } as unknown as WorldView<PaxosMessage>;
      return paxosInvariants({ layout, values: VALUES }, ['unison', 'validity']).map(({ violation }) =>
        violation(world),
      );
    };
    assert.deepEqual(verdicts('x', 'x', 'x'), [undefined, undefined]);
    assert.deepEqual(verdicts('z', 'x', 'x', 'y'), [
      'l1 has learned x, and l3 has learned y.',
      'z is chosen in ballot 1, but nobody has proposed it.',
    ]);
  });

  it('can be checked from any moment of a run', () => {
    const layout = combinedRoles(3);
    const of = run([tell(100, 0, 'x'), tell(105, 1, 'y')], { layout });
    const watching = new PaxosSafety(layout);
    for (let step = 0; step <= of.steps; step++) {
      const copy = new PaxosSafety(layout);
      copy.restore(watching.capture());
      for (const monitor of [watching, copy]) assert.deepEqual(monitor.afterStep(of.at(step)), []);
      assert.deepEqual(copy.capture(), watching.capture());
    }
    assert.deepEqual(watching.capture().account.wishes, ['x', 'y']);
  });
});
