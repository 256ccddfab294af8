/**
 * The oracles accept any valid proof, however long the search took. But people read one particular proof, and a search
 * that prunes less says "undecided" more often. So these digests cover each verdict with its proof, at budgets from too
 * small to ample. If one changes while the oracles agree, check `npm run bench`, and write the new digest here.
 */
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { checkModel } from '../../../src/engine/check/consistency/check-model.ts';
import { checkSequential } from '../../../src/engine/check/consistency/sequential.ts';
import { checkLinearizability } from '../../../src/engine/check/linearizability/check.ts';
import { BreadthFirst } from '../../../src/engine/check/search/breadth-first.ts';
import { checkTransactions } from '../../../src/engine/check/transactions/check.ts';
import { judgeTransactions } from '../../../src/engine/check/transactions/judge.ts';
import { Random } from '../../../src/engine/sim/random.ts';
import { CONSISTENCY_MODELS } from './consistency/hierarchy.ts';
import { randomHistory as randomRegisters } from './consistency/histories.ts';
import { randomHistory } from './linearizability/runs.ts';
import { OBJECTS } from './random-objects.ts';
import { drawModel } from './search/random-models.ts';
import { simulate } from './transactions/database.ts';

const BUDGETS = [20, 100, 500, 2_500, 100_000].map((moves) => ({ moves, bytes: 1e8 }));

function ofObjects(check: typeof checkLinearizability | typeof checkSequential, random: Random, seed: number): unknown {
  return Object.values(OBJECTS).map((object) => {
    const history = randomHistory(object, random, 12, seed % 2 === 0);
    return BUDGETS.map((budget) => check(object.model, history, budget));
  });
}

const CHECKS: Readonly<Record<string, readonly [digest: string, check: (random: Random, seed: number) => unknown]>> = {
  linearizability: ['7b2512946f89', (random, seed) => ofObjects(checkLinearizability, random, seed)],
  'sequential consistency': ['7ec422d90d3f', (random, seed) => ofObjects(checkSequential, random, seed)],
  'models of registers': [
    '0f9f8f3d391e',
    (random, seed) => {
      const space = { operations: 12, processes: 3, ...(seed % 2 === 0 && { values: [1, 2, 3] }) };
      const history = randomRegisters(random, space);
      return CONSISTENCY_MODELS.map((model) => BUDGETS.map((budget) => checkModel(history, model, budget)));
    },
  ],
  transactions: [
    '5e5b2d45643a',
    (random, seed) => {
      const databases = ['serial with stale reads', 'snapshot isolation', 'read committed', 'dirty writes'] as const;
      const shape = { transactions: 30, processes: 4, keys: ['x', 'y', 'z'], mostOperations: 3 };
      const kind = seed % 2 === 0 ? 'list' : 'register';
      const history = simulate(random.pick(databases), { ...shape, kind, aborts: 0.1, losses: 0.05 }, random);
      return [judgeTransactions(history), BUDGETS.map(({ moves }) => checkTransactions(history, { steps: moves }))];
    },
  ],
  'searches of worlds': [
    '91bef9090880',
    (random, seed) => {
      const reduction = [{}, { partialOrder: true }, { symmetry: { nodes: [0, 1, 2] } }][seed % 3];
      return new BreadthFirst({ ...drawModel(random, seed % 3 === 2), ...reduction }, {}, { states: 200 }).run();
    },
  ],
};

describe('the proofs and the effort', () => {
  for (const [name, [digest, check]] of Object.entries(CHECKS))
    it(`of ${name} are the same as before`, () => {
      const verdicts = Array.from({ length: 60 }, (_, seed) => check(Random.fromSeed(seed), seed));
      const text = JSON.stringify(verdicts, (_, value: unknown) => (value instanceof Map ? [...value] : value));
      assert.equal(hash('sha1', text).slice(0, 12), digest);
    });
});
