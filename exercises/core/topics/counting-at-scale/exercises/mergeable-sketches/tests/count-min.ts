/** Checks the bounds of a count-min sketch. If one is broken, the counters show which method is at fault. */
import type { Grading, LearnerObject } from 'dsim/grading';

export type Counts = ReadonlyMap<string, number>;
type Rows = readonly (readonly number[])[];

const at = 'CountMinSketch.add';
const OVERFLOW =
  'A count can need up to 53 bits. Does the type of a counter or of an intermediate value wrap around, round or cap it?';
const isLarge = (count: number): boolean => count >= 2 ** 31;

export function readCounters(t: Grading, sketch: LearnerObject): Rows {
  const rows = t.untold(() => sketch.call<Rows>('counters'));
  t.expect.ok(
    Array.isArray(rows) && rows.length > 0 && rows.every(Array.isArray),
    'counters() has to return a list of counters for each row.',
    { actual: rows, hint: '' },
  );
  return rows;
}

export function buildCountMin(t: Grading, width: number, depth: number, counts: Counts): LearnerObject {
  const sketch = t.learner.create('CountMinSketch', width, depth);
  const rows = readCounters(t, sketch);
  t.expect.ok(
    rows.length === depth && rows.every((row) => row.length === width),
    `With width ${width} and depth ${depth}, counters() has to return ${depth} lists of ${width} counters.`,
    { actual: rows, hint: '' },
  );
  t.untold(() => counts.forEach((count, item) => sketch.call('add', item, count)));
  if (counts.size > 0) t.note(`It gets the counts of ${counts.size} items.`);
  return sketch;
}

/** Finds the item's column in each row, by adding the item to an empty sketch of the same size. */
function findColumns(t: Grading, like: Rows, item: string): readonly number[] {
  const rows = t.untold(() => readCounters(t, buildCountMin(t, like[0]!.length, like.length, new Map([[item, 5]]))));
  const areSame = rows.length > 1 && rows.every((row) => row.join() === rows[0]!.join());
  return rows.map((row, index) => {
    const raised = row.filter((counter) => counter !== 0);
    const said = `After add("${item}", 5) on a new sketch, row ${index} has`;
    t.expect.ok(raised.length > 0, `${said} only zeros.`, {
      at,
      hint: 'Does add() reach every row, with a column from 0 through width − 1?',
    });
    t.expect.ok(raised.length === 1, `${said} ${raised.length} counters above 0, instead of one.`, {
      at,
      hint: areSame
        ? 'All rows are equal. Does the constructor use the same list for every row?'
        : 'Does each row of each sketch have counters of its own?',
    });
    t.expect.ok(raised[0] === 5, `${said} a counter of ${raised[0]}.`, {
      at,
      hint: 'Does add() raise the counter by the count that it’s given, once?',
    });
    return row.indexOf(5);
  });
}

/** Fails if the item's counters are too low, or if estimate() doesn't return the smallest of them. */
function traceEstimate(t: Grading, sketch: LearnerObject, item: string, exact: number, estimate: number): void {
  const rows = readCounters(t, sketch);
  const columns = findColumns(t, rows, item);
  t.expect.equal(
    findColumns(t, rows, item),
    columns,
    `Two sketches of the same size put "${item}" into different columns.`,
    { at, hint: 'The seed of a row has to be the same in every sketch.' },
  );
  const counters = columns.map((column, row) => rows[row]![column]!);
  const lowest = Math.min(...counters);
  t.expect.ok(
    lowest >= exact,
    `The counts of "${item}" add up to ${exact}, but its counters are ${counters.join(', ')}. None of them may be lower.`,
    {
      at,
      hint:
        isLarge(exact) || lowest < 0
          ? OVERFLOW
          : 'Does add() add the count to what the counter already holds, in every row, and can a counter hold that much?',
    },
  );
  t.expect.equal(
    estimate,
    lowest,
    `The counters of "${item}" are ${counters.join(', ')}, but estimate() returned ${estimate}. Collisions only add, so the smallest one is the best estimate.`,
    { at: 'CountMinSketch.estimate', hint: hintForEstimate(estimate, lowest) },
  );
}

function hintForEstimate(estimate: number, lowest: number): string {
  if (estimate > lowest)
    return `Does estimate() take the minimum over all rows${lowest === 0 ? ', including counters that are 0' : ''}?`;
  if (isLarge(lowest)) return `${OVERFLOW} Check the starting value of your minimum, too.`;
  return 'Does estimate() read the current counters with the same seeds and columns as add(), and does its minimum start high enough?';
}

/** Checks that an estimate is between the exact count and `most`, and returns it. */
export function expectEstimate(
  t: Grading,
  sketch: LearnerObject,
  item: string,
  exact: number,
  most = Infinity,
): number {
  const estimate = sketch.call<number>('estimate', item);
  if (typeof estimate === 'number' && estimate >= exact && estimate <= most) return estimate;
  traceEstimate(t, sketch, item, exact, estimate);
  return t.expect.fail(
    `Every counter of "${item}" is at least ${estimate}, but all counts together are only ${most}.`,
    {
      at,
      hint: isLarge(most)
        ? OVERFLOW
        : 'Does a counter grow by exactly the count, even if that is 0, and does each row have counters of its own?',
    },
  );
}

export function expectWithinBound(t: Grading, sketch: LearnerObject, counts: Counts): void {
  const rows = readCounters(t, sketch);
  const width = rows[0]!.length;
  const bound = Math.ceil((2 * [...counts.values()].reduce((sum, count) => sum + count)) / width);
  const beyond = [...counts]
    .map(([item, exact]) => ({ item, exact, estimate: t.untold(() => expectEstimate(t, sketch, item, exact)) }))
    .filter(({ exact, estimate }) => estimate - exact > bound);
  const allowed = Math.floor(counts.size / (1 << rows.length));
  if (beyond.length <= allowed) return;
  for (const { item, exact, estimate } of beyond.slice(0, 5)) traceEstimate(t, sketch, item, exact, estimate);
  const used = Math.min(...rows.map((row) => row.filter((counter) => counter > 0).length));
  t.expect.fail(
    `${beyond.length} of ${counts.size} estimates are too high by more than 2 × N ÷ width = ${bound}, and at most ${allowed} may be. These items collide with popular ones in every row.`,
    {
      at,
      hint:
        used <= width / 2
          ? `A row uses only ${used} of its ${width} counters. Is the column the hash modulo the width, whatever the width is?`
          : 'Does each row hash the item with a seed of its own? With one hash for all rows, even plus an offset, items that collide in one row collide in all.',
    },
  );
}

export function mergeCounters(t: Grading, sketch: LearnerObject, other: Rows): void {
  const before = readCounters(t, sketch);
  t.untold(() => sketch.call('merge', other));
  t.note('The first sketch merges its counters.');
  const after = readCounters(t, sketch);
  for (const [row, counters] of before.entries())
    for (const [column, own] of counters.entries()) {
      const [added, actual] = [other[row]![column]!, after[row]?.[column]];
      t.expect.equal(
        actual,
        own + added,
        `Counter ${column} of row ${row} was ${own} here and ${added} in the other sketch. After merge(), it’s ${actual}.`,
        {
          at: 'CountMinSketch.merge',
          hint: isLarge(added)
            ? OVERFLOW
            : 'Does every merge() store the sum of the two, for every column of every row?',
        },
      );
    }
}
