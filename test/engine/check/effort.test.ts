// @tag second-half
/**
 * The oracles accept any valid verdict, however long the search took. But a search that prunes less says "undecided"
 * more often. So effort.txt counts the verdicts on random inputs, at budgets from too small to ample. If fewer are
 * decided after a change, check `npm run bench`.
 */
import { checkModel } from '#engine/check/consistency/check-model.ts';
import { checkSequential } from '#engine/check/consistency/sequential.ts';
import { checkLinearizability } from '#engine/check/linearizability/check.ts';
import { BreadthFirst } from '#engine/check/search/breadth-first.ts';
import { checkTransactions } from '#engine/check/transactions/check.ts';
import { Random } from '#engine/sim/random.ts';
import { examples } from '#harness/expected.ts';
import { CONSISTENCY_MODELS } from './consistency/hierarchy.ts';
import { randomHistory as randomRegisters } from './consistency/histories.ts';
import { many } from './kit.ts';
import { randomHistory } from './linearizability/runs.ts';
import { OBJECTS } from './random-objects.ts';
import { drawModel } from './search/random-models.ts';
import { simulate } from './transactions/database.ts';

const SEEDS = 60;
const MOVES = [20, 100, 500, 2_500, 100_000];
const DATABASES = ['serial with stale reads', 'snapshot isolation', 'read committed', 'dirty writes'] as const;

/** The kinds of the verdicts on what one seed draws. */
type Check = (seed: number, moves: number) => string[];

function ofObjects(check: typeof checkLinearizability | typeof checkSequential, operations: number): Check {
  return (seed, moves) => {
    const random = Random.fromSeed(seed);
    return Object.values(OBJECTS).map(
      (object) =>
        check(object.model, randomHistory(object, random, operations, seed % 2 === 0), { moves, bytes: 1e8 }).kind,
    );
  };
}

const CHECKS: Readonly<Record<string, Check>> = {
  linearizability: ofObjects(checkLinearizability, 60),
  'sequential consistency': ofObjects(checkSequential, 12),
  registers(seed, moves) {
    const space = { operations: 12, processes: 3, ...(seed % 2 === 0 && { values: [1, 2, 3] }) };
    const history = randomRegisters(Random.fromSeed(seed), space);
    return CONSISTENCY_MODELS.map((model) => checkModel(history, model, { moves, bytes: 1e8 }).kind);
  },
  transactions(seed, steps) {
    const random = Random.fromSeed(seed);
    const shape = { transactions: 30, processes: 4, keys: ['x', 'y', 'z'], mostOperations: 3 };
    const kind = seed % 2 === 0 ? 'list' : 'register';
    const history = simulate(random.pick(DATABASES), { ...shape, kind, aborts: 0.1, losses: 0.05 }, random);
    const { allowed, ruledOut, undecided } = checkTransactions(history, { steps });
    return [...allowed.map(() => 'allowed'), ...ruledOut.map(() => 'ruled out'), ...undecided.map(() => 'undecided')];
  },
};

function counted(kinds: readonly string[]): string {
  return [...Map.groupBy(kinds.toSorted(), (kind) => kind)].map(([kind, all]) => `${all.length} ${kind}`).join(', ');
}

const REDUCTIONS = { none: {}, 'partial order': { partialOrder: true }, symmetry: { symmetry: { nodes: [0, 1, 2] } } };

describe('the effort of the checkers', () => {
  examples(new URL('./effort.txt', import.meta.url), (name) =>
    MOVES.map((moves) => `${moves} moves: ${counted(many(SEEDS, (seed) => CHECKS[name](seed, moves)).flat())}`),
  );
});

describe('the effort of a search', () => {
  examples(new URL('./search-effort.txt', import.meta.url), (reduction) => {
    const results = many(20, (seed) => {
      const model = drawModel(Random.fromSeed(seed), reduction === 'symmetry');
      return new BreadthFirst({ ...model, ...REDUCTIONS[reduction] }, {}, { states: 200 }).run();
    });
    return results.map(
      ({ kind, coverage: { states, transitions, depth } }, seed) =>
        `seed ${seed}: ${kind}, ${states} states, ${transitions} transitions, depth ${depth}`,
    );
  });
});
