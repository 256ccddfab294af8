import { cases, type Grading, type LearnerObject } from 'dsim/grading';
import { mergeViewsAtRandom, mergeVisitorsAtRandom } from './histories.ts';

type Counts = ReadonlyMap<string, number>;

const LARGE_COUNT = 1_000_000_000_001;

/** Names that differ with each seed, so that no hash function is lucky. */
function namesOf(t: Grading, kind: string, count: number): string[] {
  const site = t.random.between(1, 999);
  return Array.from({ length: count }, (_, number) => `${kind}-${site}-${number}`);
}

function hyperLogLogOf(t: Grading, precision: number, items: readonly string[]): LearnerObject {
  const sketch = t.learner.create('HyperLogLog', precision);
  t.untold(() => sketch.call('add', items));
  t.note(`It gets ${items.length} items.`);
  return sketch;
}

function expectDistinct(t: Grading, sketch: LearnerObject, precision: number, exact: number): void {
  const error = (5 * 1.04) / Math.sqrt(1 << precision);
  // Among a handful of items, one collision is already a large share.
  const margin = Math.max(2, Math.ceil(exact * error));
  const estimate = sketch.call('estimate');
  if (typeof estimate === 'number' && Math.abs(estimate - exact) <= margin) return;
  t.expect.fail(
    `There are ${exact} different items. With precision ${precision}, the estimate is within five standard errors of that.${explainRegisters(t, sketch, exact)}`,
    { expected: `${Math.max(0, exact - margin)} to ${exact + margin}`, actual: estimate, at: 'HyperLogLog.estimate' },
  );
}

/** Says so if far more registers are empty than evenly spread items would leave. */
function explainRegisters(t: Grading, sketch: LearnerObject, items: number): string {
  const registers = t.untold(() => sketch.call('registers'));
  if (!Array.isArray(registers)) return '';
  const empty = registers.filter((register) => register === 0).length;
  let expected = registers.length;
  for (let item = 0; item < items; item++) expected *= 1 - 1 / registers.length;
  if (empty <= expected + registers.length / 4) return '';
  return ` ${empty} of ${registers.length} registers are still 0, instead of about ${Math.round(expected)}. So the fault is in how registers are chosen or updated, before estimate() reads them.`;
}

/** Sketches on each side of the two conditions for linear counting. `counts` says how many registers are 0, 1, 2 and so on. */
const REGISTERS = [
  { counts: [0, 0, 0, 0, 0, 0, 0, 0, 100, 28], hint: 'Check α and the sum in the raw estimate.' },
  {
    counts: [30, 50, 48],
    hint: 'The raw estimate is below 2.5 × m, and some registers are 0. So use linear counting.',
  },
  { counts: [0, 128], hint: 'No register is 0, so linear counting would divide by zero. Use the raw estimate.' },
  { counts: [2, 0, 126], hint: 'Some registers are 0, but the raw estimate is above 2.5 × m. So it counts as it is.' },
];

function estimateOf(registers: readonly number[]): number {
  const size = registers.length;
  const sum = registers.reduce((before, register) => before + 1 / (1 << register), 0);
  const raw = ((0.7213 / (1 + 1.079 / size)) * size * size) / sum;
  const empty = registers.filter((register) => register === 0).length;
  return raw <= 2.5 * size && empty > 0 ? size * Math.log(size / empty) : raw;
}

/** Ten popular pages with nearly all of the views, and many pages with a few. */
function viewsOf(t: Grading): Counts {
  const count = (rank: number): number => (rank < 10 ? t.random.between(9_000, 11_000) : t.random.between(1, 5));
  return new Map(namesOf(t, 'page', 300).map((page, rank) => [page, count(rank)]));
}

function countMinOf(t: Grading, width: number, depth: number, counts: Counts): LearnerObject {
  const sketch = t.learner.create('CountMinSketch', width, depth);
  t.untold(() => counts.forEach((count, item) => sketch.call('add', item, count)));
  t.note(`It gets the counts of ${counts.size} items.`);
  return sketch;
}

/** Checks that no estimate is too low, and returns by how much each one is too high. */
function overcountsOf(t: Grading, sketch: LearnerObject, counts: Counts): number[] {
  return [...counts].map(([item, exact]) => {
    const estimate = t.untold(() => sketch.call<number>('estimate', item));
    t.expect.ok(typeof estimate === 'number' && estimate >= exact, `The estimate for "${item}" is never too low.`, {
      expected: `at least ${exact}`,
      actual: estimate,
    });
    return estimate - exact;
  });
}

function expectWithinBound(t: Grading, sketch: LearnerObject, width: number, depth: number, counts: Counts): void {
  const bound = Math.ceil((2 * [...counts.values()].reduce((sum, count) => sum + count)) / width);
  const beyond = overcountsOf(t, sketch, counts).filter((overcount) => overcount > bound).length;
  const allowed = Math.floor(counts.size / (1 << depth));
  t.expect.ok(
    beyond <= allowed,
    `Few of the ${counts.size} estimates are too high by more than 2 × N ÷ width = ${bound}.`,
    {
      expected: `at most ${allowed} of them`,
      actual: `${beyond} of them`,
    },
  );
}

function expectRefusal(t: Grading, sketch: LearnerObject, read: string, other: LearnerObject, what: string): void {
  const [before, foreign] = t.untold(() => [sketch.call(read), other.call(read)]);
  t.expect.ok(sketch.attempt('merge', foreign).state === 'threw', `merge() refuses a sketch with another ${what}.`);
  t.expect.equal(sketch.call(read), before, 'A merge that is refused changes nothing.');
}

export default cases({
  'many-visitors': (t) => {
    t.seeds(3, (t) => {
      for (const precision of [10, 8]) {
        const sketch = hyperLogLogOf(t, precision, namesOf(t, 'visitor', 12_000));
        expectDistinct(t, sketch, precision, 12_000);
      }
    });
  },

  'few-visitors': (t) => {
    t.seeds(3, (t) => {
      for (const count of [0, 1, 30, 1_000])
        expectDistinct(t, hyperLogLogOf(t, 12, namesOf(t, 'visitor', count)), 12, count);
    });
    expectDistinct(t, hyperLogLogOf(t, 14, namesOf(t, 'visitor', 3_000)), 14, 3_000);
  },

  'exact-formula': (t) => {
    for (const { counts, hint } of REGISTERS) {
      const registers = counts.flatMap((count, value) => new Array<number>(count).fill(value));
      const sketch = t.learner.create('HyperLogLog', 7);
      t.untold(() => sketch.call('merge', registers));
      t.note(
        `It merges 128 registers: ${counts.flatMap((count, value) => (count > 0 ? `${count} are ${value}` : [])).join(', ')}.`,
      );
      const [estimate, exact] = [sketch.call('estimate'), estimateOf(registers)];
      t.expect.ok(
        // An estimate may be rounded.
        typeof estimate === 'number' && Math.abs(estimate - exact) < 1,
        'The estimate follows from the registers, by the formulas in the instructions.',
        { expected: `about ${Math.round(exact)}`, actual: estimate, hint },
      );
    }
  },

  'returning-visitors': (t) => {
    const visitors = namesOf(t, 'visitor', 2_000);
    const sketch = hyperLogLogOf(t, 7, visitors);
    const before = sketch.call('estimate');
    t.untold(() => sketch.call('add', visitors.slice(0, 1_000)));
    t.note('It gets the first 1000 items again.');
    t.expect.equal(sketch.call('estimate'), before, 'Items that the sketch has seen before change nothing.');
  },

  'merged-visitors': (t) => {
    t.seeds(3, (t) => {
      const visitors = namesOf(t, 'visitor', 5_000);
      const dashboard = hyperLogLogOf(t, 10, visitors.slice(0, 1_000));
      // The servers share visitors, and the report of one server is delivered twice.
      for (const from of [500, 1_500, 3_000, 1_500]) {
        const server = hyperLogLogOf(t, 10, visitors.slice(from, from + 2_000));
        const registers = t.untold(() => server.call('registers'));
        t.expect.ok(Array.isArray(registers) && registers.length === 1_024, 'Precision 10 makes 1,024 registers.');
        t.untold(() => dashboard.call('merge', registers));
        t.note('The first sketch merges its registers.');
      }
      t.expect.equal(
        dashboard.call('estimate'),
        hyperLogLogOf(t, 10, visitors).call('estimate'),
        'Merged sketches give the same estimate as one sketch that has seen all of their items.',
      );
    });
    mergeVisitorsAtRandom(t);
  },

  'never-too-low': (t) => {
    const sketch = t.learner.create('CountMinSketch', 1_000, 4);
    t.expect.equal(sketch.call('estimate', 'home'), 0, 'An empty sketch has seen nothing.');
    sketch.call('add', 'home', 5);
    sketch.call('add', 'home', 2);
    t.expect.equal(sketch.call('estimate', 'home'), 7, 'A single item has no collisions, so its count is exact.');
    sketch.call('add', 'home', LARGE_COUNT);
    t.expect.equal(sketch.call('estimate', 'home'), LARGE_COUNT + 7, 'A count can be larger than 32 bits hold.', {
      hint: 'A counter that wraps around or rounds can be too low. What type do your rows have?',
    });
    const views = viewsOf(t);
    overcountsOf(t, countMinOf(t, 8, 3, views), views);
  },

  'rarely-too-high': (t) => {
    t.seeds(3, (t) => {
      const views = viewsOf(t);
      expectWithinBound(t, countMinOf(t, 64, 5, views), 64, 5, views);
    });
  },

  'merged-views': (t) => {
    const views = viewsOf(t);
    const dashboard = countMinOf(t, 50, 4, views);
    for (let server = 0; server < 2; server++) {
      const other = countMinOf(t, 50, 4, views);
      const rows = t.untold(() => other.call('counters'));
      t.expect.ok(
        Array.isArray(rows) && rows.length === 4 && rows.every((row) => Array.isArray(row) && row.length === 50),
        'Width 50 and depth 4 make 4 rows of 50 counters.',
      );
      t.untold(() => dashboard.call('merge', rows));
      t.note('The first sketch merges its counters.');
    }
    expectWithinBound(t, dashboard, 50, 4, new Map([...views].map(([page, count]) => [page, 3 * count])));
    const popular = new Map([['home', LARGE_COUNT]]);
    dashboard.call(
      'merge',
      t.untold(() => countMinOf(t, 50, 4, popular).call('counters')),
    );
    overcountsOf(t, dashboard, popular);
    mergeViewsAtRandom(t);
  },

  'different-sizes': (t) => {
    const visitors = namesOf(t, 'visitor', 100);
    for (const precision of [7, 9])
      expectRefusal(t, hyperLogLogOf(t, 8, []), 'registers', hyperLogLogOf(t, precision, visitors), 'precision');
    const views = new Map([['home', 3]]);
    expectRefusal(t, countMinOf(t, 4, 2, views), 'counters', countMinOf(t, 3, 2, views), 'width');
    expectRefusal(t, countMinOf(t, 4, 2, views), 'counters', countMinOf(t, 4, 1, views), 'depth');
    expectRefusal(t, countMinOf(t, 4, 2, views), 'counters', countMinOf(t, 5, 2, views), 'width');
    expectRefusal(t, countMinOf(t, 4, 2, views), 'counters', countMinOf(t, 4, 3, views), 'depth');
    expectRefusal(t, countMinOf(t, 4, 2, views), 'counters', countMinOf(t, 2, 4, views), 'shape');
  },
});
