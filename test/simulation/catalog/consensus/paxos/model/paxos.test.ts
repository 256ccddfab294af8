// @tag second-half
import assert from 'node:assert/strict';
import type { Bounds } from '#engine/check/search/model.ts';
import {
  findValueToAdopt,
  majority,
  nextBallot,
  type Proposal,
} from '#simulation/catalog/consensus/paxos/model/ballots.ts';
import { separateRoles, combinedRoles, type NodeRoles } from '#simulation/catalog/consensus/paxos/model/ensemble.ts';
import type { PaxosMessage, PaxosNote } from '#simulation/catalog/consensus/paxos/model/messages.ts';
import {
  CONSENSUS,
  DISCIPLINE,
  paxosInvariants,
  PaxosSafety,
} from '#simulation/catalog/consensus/paxos/model/properties.ts';
import { acceptorsAlike } from '#simulation/catalog/consensus/paxos/model/symmetry.ts';
import { paxosSystem, type PaxosParameters } from '#simulation/catalog/consensus/paxos/model/system.ts';
import type { Run } from '#engine/sim/run.ts';
import type { Schedule } from '#engine/sim/schedule.ts';
import { TOGETHER, paxosParameters } from '#simulation/catalog/consensus/paxos/parameters.ts';
import { assertReduces, itFinds, verdictOf } from '../../../models/hunts.ts';
import { countOf, ms, notesIn, runOf, STEADY, tell } from '../../../models/runs.ts';
import { smallPaxos, TWO_PROPOSERS, VALUES } from './campaign.ts';
import { paxosMutants } from './mutants.ts';
import { leadsToLearning } from './learning.ts';

const [P1, P2, A1, A2, A3] = [0, 1, 2, 3, 4] as const;
const roles = (proposers: number, acceptors: number, learners = 0) => separateRoles({ proposers, acceptors, learners });

/** Runs two proposers, three acceptors and a learner. */
function run(schedule: Schedule, parameters: Partial<PaxosParameters> = {}): Run<PaxosMessage> {
  const usual = { ...paxosParameters({ layout: TOGETHER }), layout: roles(2, 3, 1), ...STEADY };
  return runOf(paxosSystem({ ...usual, ...parameters }), schedule);
}

/** Each proposer takes a while for every message. While one reads its promises, the other has prepared. */
const DUEL: Schedule = [
  ...[P1, P2].map((node) => ms(0, { kind: 'slow', node, perInput: 5_000 })),
  tell(100, P1, 'x'),
  tell(123, P2, 'y'),
];

const notes = <Kind extends PaxosNote['note']>(of: Run<PaxosMessage>, kind: Kind) =>
  notesIn<PaxosNote, Kind>(of as Run<never>, kind);

const learned = (of: Run<PaxosMessage>) => notes(of, 'learned').map(({ by, value }) => `${by} ${value}`);

describe('the arithmetic of Paxos', () => {
  it('counts majorities', () => {
    assert.equal(majority(1), 1);
    assert.equal(majority(2), 2);
    assert.equal(majority(3), 2);
    assert.equal(majority(4), 3);
    assert.equal(majority(5), 3);
  });

  it('gives each proposer increasing ballots of its own', () => {
    for (let after = 0; after < 40; after++)
      for (const proposers of [1, 2, 3, 5])
        for (let ballot = after + 1; ballot <= after + proposers; ballot++)
          assert.equal(nextBallot(after, (ballot - 1) % proposers, proposers), ballot, `${proposers} after ${after}`);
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
      assert.equal(findValueToAdopt(reported), value);
      assert.equal(findValueToAdopt([...reported].reverse()), value);
    }
  });
});

describe('Paxos', () => {
  it('forces a ballot at the proposer, and a promise and a proposal at each acceptor, before they are answered', () => {
    const of = run([tell(100, P1, 'x')], { inquiryTimeout: null });
    assert.deepEqual(countOf(of, 'sync'), { p1: 1, p2: 0, a1: 2, a2: 2, a3: 2, l1: 0 });
    // The proposer sends a prepare and an accept to each acceptor. Each acceptor sends a promise and the accepted value
    // to the proposer, and the accepted value to the learner.
    assert.deepEqual(countOf(of, 'send'), { p1: 6, p2: 0, a1: 3, a2: 3, a3: 3, l1: 0 });
  });

  it('is the same if every node plays every role, and a single node needs no other', () => {
    const three = run([tell(100, 0, 'x')], { layout: combinedRoles(3) });
    assert.deepEqual(learned(three).sort(), ['n1 x', 'n2 x', 'n3 x']);
    const promises = notes(three, 'promised').map(({ by, time }) => `${by} ${time}`);
    assert.deepEqual(promises, ['n1 100000', 'n2 110000', 'n3 110000']);
    const alone = run([tell(100, 0, 'x')], { layout: combinedRoles(1) });
    assert.deepEqual(learned(alone), ['n1 x']);
    assert.equal(notes(alone, 'learned')[0]?.time, 100_000);
  });

  it('uses the first value that a proposer gets', () => {
    const wishes = notes(run([tell(100, P1, 'x'), tell(105, P1, 'y'), tell(900, P1, 'z')]), 'wishes');
    assert.equal(wishes.map(({ value }) => value).join(), 'x');
  });

  it('chooses the value of the distinguished proposer in a duel', () => {
    const outcomes = [P1, P2].map((distinguished) => learned(run(DUEL, { backOff: 0, distinguished })));
    assert.deepEqual(outcomes, [['l1 x'], ['l1 y']]);
  });

  it('reports invalid parameters', () => {
    assert.throws(() => run([], { layout: roles(0, 3, 1) }), /no proposer in this layout/);
    assert.throws(() => run([], { layout: roles(1, 0, 1) }), /no acceptor in this layout/);
    assert.throws(() => run([], { values: ['x', 'y', 'z'] }), /3 values for 2 proposers/);
    assert.throws(() => run([], { distinguished: A1 }), /one of the nodes 0, 1, not 2/);
    assert.throws(() => run([], { backOff: -1 }), /backOff is a whole number of microseconds from 0 on, not -1/);
    assert.throws(() => run([], { retryTimeout: 0 }), /retryTimeout is a whole number of micro.* from 1 on, not 0/);
    assert.throws(() => run([], { inquiryTimeout: 0.5 }), /inquiryTimeout .* not 0.5/);
  });
});

describe('a search of Paxos', () => {
  const problem = (layout: readonly NodeRoles[], bounds: Bounds, parameters: Partial<PaxosParameters> = {}) => ({
    model: { ...smallPaxos(undefined, { layout, ...parameters }), bounds: { timers: 0, ...bounds } },
    goals: { invariants: paxosInvariants({ layout, values: VALUES }, [...CONSENSUS, ...DISCIPLINE]) },
  });
  const crashOf = (...crashable: number[]) => ({ crashes: 1, restarts: true, crashable });

  it('finds no violation within small bounds', () => {
    const { model, goals } = problem(TWO_PROPOSERS, {});
    assert.equal(verdictOf({ model: { ...model, symmetry: acceptorsAlike(TWO_PROPOSERS) }, goals }), 'exhausted');
    assert.equal(verdictOf(problem(roles(1, 3), crashOf(0), { values: ['x'] })), 'exhausted');
    assert.equal(verdictOf(problem(combinedRoles(3), {})), 'exhausted');
    const mixed = [...combinedRoles(2), { name: 'n3', roles: ['acceptor'] }] as const;
    assert.equal(verdictOf(problem(mixed, crashOf(2))), 'exhausted');
  });

  it('reaches the same verdict in fewer states with a reduction', () => {
    const layout = roles(2, 2);
    const symmetry = acceptorsAlike(layout);
    assertReduces({ ...problem(layout, {}, { refusals: true }), symmetry });
    for (const bounds of [{ timers: 1 }, crashOf(2, 3)]) assertReduces({ ...problem(layout, bounds), symmetry });
  });

  it('finds that a value is learned with one acceptor down or a restarted proposer, and none with two acceptors down', () => {
    const layout = roles(1, 3, 1);
    const learns = (down: number, bounds: Bounds) => {
      const small = smallPaxos(undefined, { layout, values: ['x'] });
      const model = { ...small, network: 'bag', bounds: { synchronous: true, ...bounds } } as const;
      return verdictOf({ model, goals: { leadsTo: [leadsToLearning(layout, 60, down)] } }, { states: 20_000 });
    };
    assert.equal(learns(1, { crashes: 1, crashable: [1, 2, 3] }), 'exhausted');
    assert.equal(learns(2, { crashes: 2, crashable: [1, 2, 3] }), 'violated');
    // The proposer may start over forever, so the number of worlds is infinite.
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
    const of = run(DUEL, { backOff: 0 });
    const watching = new PaxosSafety(roles(2, 3, 1));
    for (let step = 0; step <= of.steps; step++) assert.deepEqual(watching.afterStep(of.at(step)), []);
    const claimants = watching.capture().account.claims.map(({ by }) => by);
    assert.deepEqual(claimants.sort(), [A1, A2, A3]);
  });

  it('say who has learned different values, and which chosen value nobody has proposed', () => {
    const invariants = paxosInvariants({ layout: roles(1, 1, 3), values: VALUES }, ['unison', 'validity']);
    const verdicts = (accepted: string, ...learned: readonly string[]) => {
      const nodes = learned.map((value, at) => ({ id: 2 + at, state: { learner: { learned: { ballot: 1, value } } } }));
      const messages = [{ from: 1, message: { type: 'accepted', ballot: 1, value: accepted } }];
      const world = { nodes, messages };
      return invariants.map(({ violation }) => violation(world));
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
