/** Checks the bounds of a count-min sketch. If one is broken, the counters show which method is at fault. */
import type { Call, Grading, LearnerObject } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';

import { citeLastCall, citeReading, readList } from './readings.ts';

export type Counts = ReadonlyMap<string, number>;
type Rows = readonly (readonly number[])[];

const OVERFLOW =
  'A count can need up to 53 bits. Does the type of a counter or of an intermediate value wrap around, round or cap it?';
const isLarge = (count: number): boolean => count >= 2 ** 31;

export function readCounters(t: Grading, sketch: LearnerObject): Rows {
  return readList<Rows[number]>(
    t,
    sketch,
    'counters',
    'a list of rows',
    (rows) => rows.length > 0 && rows.every(Array.isArray),
  );
}

export function buildCountMin(
  t: Grading,
  width: number,
  depth: number,
  counts: Counts,
  name = 'Sketch',
): LearnerObject {
  const sketch = t.learner.create('CountMinSketch', width, depth).named(name);
  const rows = readCounters(t, sketch);
  t.expect.ok(
    rows.length === depth && rows.every((row) => row.length === width),
    `With width ${width} and depth ${depth}, counters() didn’t return ${depth} lists of ${width} counters.`,
    { actual: rows, hint: '', evidence: [citeReading(rows, 'has another size')] },
  );
  t.untold(() => counts.forEach((count, item) => sketch.call('add', item, count)));
  if (counts.size > 0) t.note(`It gets the counts of ${counts.size} items.`);
  return sketch;
}

/** Finds the item's column in each row, by adding the item to an empty sketch of the same size. */
function findColumns(t: Grading, like: Rows, item: string): readonly number[] {
  const rows = t.untold(() =>
    readCounters(t, buildCountMin(t, like[0]!.length, like.length, new Map([[item, 5]]), 'New sketch')),
  );
  const areSame = rows.length > 1 && rows.every((row) => row.join() === rows[0]!.join());
  return rows.map((row, index) => {
    const raised = row.filter((counter) => counter !== 0);
    const said = `After add("${item}", 5) on a new sketch, row ${index} has`;
    const evidence = [citeReading(rows, `after add("${item}", 5)`)];
    t.expect.ok(raised.length > 0, `${said} only zeros.`, {
      evidence,
      hint: 'Does add() reach every row, with a column from 0 through width − 1?',
    });
    t.expect.ok(raised.length === 1, `${said} ${raised.length} counters above 0, instead of one.`, {
      evidence,
      hint: areSame
        ? 'All rows are equal. Does the constructor use the same list for every row?'
        : 'Does each row of each sketch have counters of its own?',
    });
    t.expect.ok(raised[0] === 5, `${said} a counter of ${raised[0]}.`, {
      evidence,
      hint: 'Does add() raise the counter by the count that it’s given, once?',
    });
    return row.indexOf(5);
  });
}

/** Fails if the item's counters are too low, or if estimate() doesn't return the smallest of them. */
function traceEstimate(
  t: Grading,
  sketch: LearnerObject,
  item: string,
  exact: number,
  { value: estimate, event }: Call<number>,
): void {
  const rows = readCounters(t, sketch);
  const estimated = cite.failure(event?.end, `the true count is ${exact}`);
  const columns = findColumns(t, rows, item);
  t.expect.equal(
    findColumns(t, rows, item),
    columns,
    `Two sketches of the same size put "${item}" into different columns.`,
    { evidence: [estimated], hint: 'The seed of a row has to be the same in every sketch.' },
  );
  const counters = columns.map((column, row) => rows[row]![column]!);
  const lowest = Math.min(...counters);
  const evidence = [estimated, citeReading(rows, `the item’s lowest counter is ${lowest}`)];
  t.expect.ok(
    lowest >= exact,
    `The counts of "${item}" add up to ${exact}, but its counters are ${counters.join(', ')}. None of them may be lower.`,
    {
      evidence,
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
    { evidence, hint: hintForEstimate(estimate, lowest) },
  );
}

function hintForEstimate(estimate: number, lowest: number): string {
  if (estimate > lowest)
    return `Does estimate() take the minimum over all rows${lowest === 0 ? ', including counters that are 0' : ''}?`;
  if (isLarge(lowest)) return `${OVERFLOW} Check the starting value of your minimum, too.`;
  return 'Does estimate() read the current counters with the same seeds and columns as add(), and does its minimum start high enough?';
}

/** Checks that an estimate is between the exact count and `most`, and returns the call. */
export function expectEstimate(
  t: Grading,
  sketch: LearnerObject,
  item: string,
  exact: number,
  most = Infinity,
): Call<number> {
  const call = sketch.attempt<number>('estimate', item);
  const estimate = call.value;
  if (typeof estimate === 'number' && estimate >= exact && estimate <= most) return call;
  traceEstimate(t, sketch, item, exact, call);
  return t.expect.fail(
    `Every counter of "${item}" is at least ${estimate}, but all counts together are only ${most}.`,
    {
      evidence: [cite.failure(call.event?.end, `more than ${most}`)],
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
    .filter(({ exact, estimate }) => estimate.value - exact > bound);
  const allowed = Math.floor(counts.size / (1 << rows.length));
  if (beyond.length <= allowed) return;
  for (const { item, exact, estimate } of beyond.slice(0, 5)) traceEstimate(t, sketch, item, exact, estimate);
  const used = Math.min(...rows.map((row) => row.filter((counter) => counter > 0).length));
  t.expect.fail(
    `${beyond.length} of ${counts.size} estimates are too high by more than 2 × N ÷ width = ${bound}, and at most ${allowed} may be. These items collide with popular ones in every row.`,
    {
      evidence: beyond
        .slice(0, 3)
        .map(({ exact, estimate }) => cite.context(estimate.event?.end, `the true count is ${exact}`)),
      hint:
        used <= width / 2
          ? `A row uses only ${used} of its ${width} counters. Is the column the hash modulo the width, whatever the width is?`
          : 'Does each row hash the item with a seed of its own? With one hash for all rows, even plus an offset, items that collide in one row collide in all.',
    },
  );
}

export function mergeCounters(t: Grading, sketch: LearnerObject, other: Rows): void {
  const before = readCounters(t, sketch);
  sketch.call('merge', other);
  const after = readCounters(t, sketch);
  for (const [row, counters] of before.entries())
    for (const [column, own] of counters.entries()) {
      const [added, actual] = [other[row]![column]!, after[row]?.[column]];
      t.expect.equal(
        actual,
        own + added,
        `After merge(), counter ${column} of row ${row} is ${actual}, although it was ${own} here and ${added} in the other sketch.`,
        {
          evidence: () => [
            citeReading(before, `this counter is ${own}`),
            citeLastCall(t, 'merge', `brings ${added}`),
            citeReading(after, `now it’s ${actual}`),
          ],
          hint: isLarge(added)
            ? OVERFLOW
            : 'Does every merge() store the sum of the two, for every column of every row?',
        },
      );
    }
}
