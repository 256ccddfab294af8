// @tag slow
import assert from 'node:assert/strict';
import { BreadthFirst } from '#engine/check/search/breadth-first.ts';
import { canonical } from '#engine/check/search/canonical.ts';
import type { SearchModel } from '#engine/check/search/model.ts';
import { Random } from '#engine/sim/random.ts';
import { never } from './goals.ts';
import { drawModel } from './random-models.ts';

const MODELS = 120;
const DRAWN: Record<'alike' | 'different', SearchModel<number>[]> = { alike: [], different: [] };

/**
 * Draws models that are small enough to be searched completely. Finding them takes a search of its own, so they are
 * cached.
 */
function models(alike: boolean): SearchModel<number>[] {
  const drawn = alike ? DRAWN.alike : DRAWN.different;
  for (let seed = 1; drawn.length < MODELS; seed++) {
    const model = drawModel(Random.fromSeed(seed), alike);
    const { kind, coverage } = new BreadthFirst(model, {}, { states: 1_000 }).run();
    if (kind === 'exhausted' && coverage.states > 10) drawn.push(model);
  }
  return drawn;
}

/** Asserts that a reduction changes neither verdicts nor the length of paths. Returns the share of worlds it leaves. */
function compare(models: SearchModel<number>[], reduction: Partial<SearchModel<number>>, kinds: string[]): number {
  let [worlds, left, violations] = [0, 0, 0];
  for (const model of models)
    for (const state of [0, 1, 2, 3])
      for (const kind of kinds) {
        // This invariant singles out no node, so it works with symmetry reduction too.
        const twoIn = never<number>(
          ({ nodes }) => nodes.filter((node) => node.isUp && node.state === state).length > 1,
        );
        const [full, less] = [{}, reduction].map((how) =>
          new BreadthFirst({ ...model, ...how }, { [kind]: twoIn }).run(),
        );
        const told = (result = full!) => [result.kind, 'path' in result && result.path.codes.length];
        assert.deepEqual(told(less), told(full));
        if (full!.kind === 'violated') violations++;
        worlds += full!.coverage.states;
        left += less!.coverage.states;
      }
  assert.ok(violations > MODELS);
  return left / worlds;
}

describe('partial-order reduction', () => {
  it(`visits every world of ${MODELS} random systems, on fewer paths`, () => {
    const transitions = { whole: 0, reduced: 0 };
    for (const model of models(false)) {
      const [full, less] = [false, true].map((partialOrder) => {
        const seen = new Set<string>();
        const invariants = never<number>(({ nodes, messages }) => {
          seen.add(
            canonical([nodes.map(({ isUp, state, timers, disk }) => [isUp, state, timers, disk.cells]), messages]),
          );
        });
        const { kind, coverage } = new BreadthFirst({ ...model, partialOrder }, { invariants }).run();
        transitions[partialOrder ? 'reduced' : 'whole'] += coverage.transitions;
        return { kind, states: coverage.states, depth: coverage.depth, seen };
      });
      assert.deepEqual(less, full);
    }
    assert.ok(transitions.reduced < 0.9 * transitions.whole, JSON.stringify(transitions));
  });

  it('reaches the same verdicts, on paths of the same length', () => {
    compare(models(false), { partialOrder: true }, ['invariants', 'atRest']);
  });

  it("is refused in combinations for which it isn't proven", () => {
    const model = { ...drawModel(Random.fromSeed(1), true), partialOrder: true };
    assert.throws(() => new BreadthFirst(model, { within: () => true }), /leave out one of them/);
    assert.throws(() => new BreadthFirst({ ...model, symmetry: { nodes: [0, 1] } }, {}), /leave out one of them/);
  });
});

describe('symmetry, in random systems whose nodes are alike', () => {
  it('reaches the same verdicts in fewer worlds, on paths of the same length', () => {
    assert.ok(compare(models(true), { symmetry: { nodes: [0, 1, 2] } }, ['invariants']) < 0.8);
  });
});
