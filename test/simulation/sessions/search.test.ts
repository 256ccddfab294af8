// @tag slow
import assert from 'node:assert/strict';
import type { SearchOrder, SearchProgress } from '#shared/contract/simulation/search.ts';
import { buildSearchReport } from '#simulation/sessions/search/report.ts';
import { createSearchTask, type SearchEnd } from '#simulation/sessions/search/task.ts';
import type { Values } from '#simulation/catalog/kit/definition.ts';
import { resolveValues } from '#simulation/catalog/parameters.ts';
import { raftSimulation } from '#simulation/catalog/consensus/raft/definition.ts';
import { asRestored, replayRun, restoreSession } from '#harness/sessions.ts';
import { searchForViolation, searchIn } from '../catalog/searches.ts';

/** The indexes of Raft's flaws, each of which leaves out a rule. */
const FORGETS_VOTE = 2;
const VOTES_FOR_ALL = 3;
const KEEPS_CONFLICTS = 4;
/** Bounds for three servers, one of which can vote twice. The search visits a few thousand worlds. */
const VOTES_TWICE = { servers: 3, commands: 0, maximalTerm: 1, maximalLength: 1, crashes: 1 };
const SMALLEST = { servers: 2, commands: 1, maximalTerm: 1, maximalLength: 2, crashes: 0 };

const search = (changes: Values, order: Partial<SearchOrder>) => searchIn(raftSimulation, changes, order);
const foundBy = (changes: Values, order: Partial<SearchOrder>) => searchForViolation(raftSimulation, changes, order);
const shortest = foundBy({ flaw: FORGETS_VOTE }, { method: 'breadth-first', bounds: VOTES_TWICE });

describe("a search through a simulation's worlds", () => {
  it('finds what each rule prevents breadth first, if the panel says so', () => {
    const found = (flaw: number, bounds: Values) => foundBy({ flaw }, { method: 'breadth-first', bounds }).found;
    assert.equal(found(VOTES_FOR_ALL, { maximalTerm: 2, commands: 1, crashes: 0 }).length, 9);
    assert.equal(found(KEEPS_CONFLICTS, { maximalTerm: 2, maximalLength: 2, commands: 1, crashes: 0 }).length, 10);
  });

  it('finds a shortest path breadth first, which no walk beats', () => {
    const walked = foundBy({ flaw: FORGETS_VOTE }, { bounds: VOTES_TWICE });
    assert.deepEqual(
      [shortest.report, walked.report],
      [
        'No shorter run within these bounds violates a property.',
        'The walk found it after 11 steps. Only 8 of them are needed: without any one of these, the violation disappears.',
      ].map((brevity) => ({
        outcome: 'violated',
        headline: 'Two leaders were elected in one term after 8 steps.',
        details: ['n1 and n3 are both leader of term 1.', brevity],
      })),
    );
  });

  it('says what it has covered, and promises no more', () => {
    const orders: readonly Partial<SearchOrder>[] = [
      { method: 'breadth-first', bounds: SMALLEST },
      { method: 'breadth-first', worlds: 500 },
      { worlds: 2_000 },
    ];
    const told = orders.map((order) => search({}, order).report);
    assert.equal(
      told.flatMap(({ outcome, headline, details }) => [`${outcome}: ${headline}`, ...details]).join('\n'),
      `clear: Nothing is violated within these bounds.
The search explored every reachable state: 207, at most 14 steps from the initial state.
Larger bounds may still contain a violation.
undecided: The search reached its limit of states before it found anything.
The search explored every state fewer than 5 steps from the initial state, and at some beyond: 502 in all. None of them violates a property.
377 of them are still on the frontier, so their successors are unexplored.
undecided: The walks found no violation.
The search took 2,000 steps in 88 walks of up to 80 steps.
This proves nothing, because random walks can miss a violation. Try another seed, or search breadth first, which leaves nothing out.`,
    );
  });

  it('says what has cut it short', () => {
    const report = (end: SearchEnd) =>
      buildSearchReport(end, { method: 'walk' } as SearchOrder, { worlds: 1_500, walks: 20 } as SearchProgress, {
        watched: [],
        searched: [],
      });
    const { headline, details } = report({ kind: 'cut short', by: 'time' });
    assert.equal(headline, 'The search ran out of time before it found anything.');
    assert.equal(details[0], 'The search took 1,500 steps in 20 walks of up to 80 steps.');
    assert.match(report({ kind: 'cut short', by: 'memory' }).headline, /^The search ran out of memory /);
    assert.match(report({ kind: 'violated', found: { ...shortest.found, length: 1 } }).headline, / after 1 step\.$/);
    assert.equal(
      report({ kind: 'violated', found: { ...shortest.found, brevity: 'unknown', metAfter: 30 } }).details[1],
      'The walk found it after 30 steps. The search then shortened the run until its time was up, so some of the 8 left may not be needed.',
    );
  });

  it('refuses bounds that are out of range or unknown', () => {
    assert.throws(() => search({}, { bounds: { servers: 9 } }), {
      name: 'UserError',
      message: 'Servers is between 2 and 5, not 9.',
    });
    assert.throws(
      () => search({}, { bounds: { server: 3 } }),
      /There is no parameter "server"; this simulation has servers, commands/,
    );
  });
});

describe('a run that a search has found', () => {
  const { saved } = shortest;

  it('is a session of the small system', async () => {
    const session = restoreSession(saved);
    const view = await session.snapshot();
    assert.deepEqual(
      view.nodes.map(({ name }) => name),
      ['n1', 'n2', 'n3'],
    );
    assert.equal(view.bounds?.find(({ name }) => name === 'commands')?.value, 0);
    assert.deepEqual(await restoreSession(session.save()).snapshot(), asRestored(view));
  });

  it('can be continued, and branches like any other', async () => {
    const session = restoreSession(saved);
    const { cursor } = await session.snapshot();
    await session.seek({ step: cursor.step - 1 });
    const view = await session.act({ kind: 'crash', node: 0 });
    assert.equal(view.branches.length, 2);
  });

  it('is stored and repeated exactly', async () => {
    const { text } = await restoreSession(saved).exportRun({ format: 'run', from: 1, to: 1 });
    const { session, deviation } = await replayRun(JSON.parse(text));
    assert.equal(deviation, null);
    assert.deepEqual(asRestored(await session.snapshot()), await restoreSession(saved).snapshot());
  });
});

describe('the first slice of a search', () => {
  function firstSlice(change: Partial<SearchOrder>) {
    const order = { method: 'breadth-first', bounds: {}, worlds: 2_500, megabytes: 50, seed: 2, ...change };
    const task = createSearchTask(raftSimulation, resolveValues(raftSimulation.parameters, {}), order);
    const end = task.run();
    const { bytes, ...counts } = task.counts;
    return { end, counts, usesMemory: bytes > 0 };
  }

  it('counts the worlds and the frontier of a breadth-first search', () =>
    assert.deepEqual(firstSlice({}), {
      end: undefined,
      counts: { worlds: 842, steps: 1556, frontier: 642, depth: 5, walks: 0 },
      usesMemory: true,
    }));

  it('counts the steps of random walks, which keep no worlds in memory', () =>
    assert.deepEqual(firstSlice({ method: 'walk' }), {
      end: undefined,
      counts: { worlds: 2000, steps: 2000, frontier: 0, depth: 0, walks: 85 },
      usesMemory: false,
    }));

  it('ends the search if it exceeds the memory limit', () =>
    assert.deepEqual(firstSlice({ megabytes: 0.01 }).end, { kind: 'cut short', by: 'memory' }));
});
