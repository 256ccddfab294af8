// @tag slow
import assert from 'node:assert/strict';
import { BreadthFirst } from '#engine/check/search/breadth-first.ts';
import type { WorldView } from '#engine/check/search/model.ts';
import { Walk } from '#engine/check/search/walk.ts';
import type { RaftMessage } from '#simulation/catalog/consensus/raft/model/messages.ts';
import type { ServerState } from '#simulation/catalog/consensus/raft/model/parts.ts';
import { raftProblem, type RaftBounds } from '#simulation/catalog/consensus/raft/model/search.ts';

const hasCommitted = ({ nodes }: WorldView<RaftMessage>) =>
  nodes.some(({ state }) => (state as Partial<ServerState> | null)?.commitIndex === 1);

const SMALLEST: RaftBounds = { servers: 3, commands: 1, maximalTerm: 1, maximalLength: 1, crashes: 0 };

describe('a small Raft cluster', () => {
  it('keeps the properties of Figure 3 in every world of one term, and one of every six worlds represents the others', () => {
    const { model, goals, symmetry } = raftProblem(SMALLEST);
    const whole = new BreadthFirst(model, goals).run();
    const reduced = new BreadthFirst({ ...model, symmetry: symmetry! }, goals).run();
    assert.equal(whole.kind, 'exhausted');
    assert.equal(reduced.kind, 'exhausted');
    assert.equal(reduced.coverage.depth, whole.coverage.depth);
    const factor = whole.coverage.states / reduced.coverage.states;
    assert.ok(factor > 5.5 && factor < 6, String(factor));
  });

  it('keeps them through crashes and a second term, as far as a short search goes', () => {
    const { model, goals } = raftProblem({ ...SMALLEST, maximalTerm: 2, maximalLength: 2, commands: 2, crashes: 1 });
    assert.equal(new BreadthFirst(model, goals, { states: 100_000 }).run().kind, 'cut short');
  });

  it('reaches committed entries', () => {
    const { model, goals } = raftProblem(SMALLEST);
    const found = new BreadthFirst(model, { ...goals, reach: { id: 'committed', holds: hasCommitted } }).run();
    // The six steps are a timeout, a vote asked for and given, the request, and an entry sent and acknowledged.
    assert.ok(found.kind === 'reached' && found.path.codes.length === 6, found.kind);
  });

  it('is explored further in as many steps if timers fire rarely', () => {
    const { model, goals } = raftProblem({ ...SMALLEST, maximalTerm: 3 });
    const violation = (world: WorldView<RaftMessage>) => (hasCommitted(world) ? 'an entry is committed' : undefined);
    const uncommitted = { ...goals, invariants: [{ id: 'none', meaning: '', violation }] };
    const effort = (timers: number, seed: number) =>
      new Walk(model, uncommitted, { seed, length: 60, choices: 100_000, timers }).run().choices;
    const median = (timers: number) =>
      Array.from({ length: 31 }, (_, seed) => effort(timers, seed)).sort((one, other) => one - other)[15]!;
    assert.ok(median(0.15) < median(1) / 2, `${median(0.15)} and ${median(1)}`);
  });

  it('says where two logs hold different entries of the same term', () => {
    const { violation } = raftProblem(SMALLEST).goals.invariants!.find(({ id }) => id === 'log-matching')!;
    const nodes = [1, 2].map((session) => {
      const entries = [{ term: 3, kind: 'command', request: { session } }];
      return { name: `n${session}`, disk: { cells: new Map(), log: { start: 0, count: 1, entries } } };
    });
    assert.equal(violation({ nodes }), 'The logs of n1 and n2 hold different entries of term 3 at index 1.');
  });

  it('reports which number is out of range', () => {
    assert.throws(() => raftProblem({ ...SMALLEST, servers: 0 }), /at least one server, not 0/);
    assert.throws(() => raftProblem({ ...SMALLEST, maximalTerm: 0 }), /latest term is a whole number from 1 on, not 0/);
    assert.throws(() => raftProblem({ ...SMALLEST, crashes: 0.5 }), /of crashes is a whole number from 0 on, not 0.5/);
  });
});
