/** Checks what add() and merge() do to the registers of a HyperLogLog, whichever bits it uses. */
import type { Evidence, Grading, LearnerObject } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { expectFormula, readRegisters } from './formula.ts';
import { citeLastCall, citeReading } from './readings.ts';

export function buildHyperLogLog(
  t: Grading,
  precision: number,
  items: readonly string[],
  name = 'Sketch',
): LearnerObject {
  const sketch = t.learner.create('HyperLogLog', precision).named(name);
  sketch.call('add', items);
  return sketch;
}

/** Adds each item to a sketch of its own, which shows its register and its position. Then it adds them together. */
export function expectAdds(t: Grading, items: readonly string[]): void {
  const registersFor = (some: readonly string[]) =>
    t.untold(() => readRegisters(t, buildHyperLogLog(t, 7, some, 'New sketch')));
  const empty = registersFor([]);
  t.expect.ok(
    empty.length === 128 && empty.every((register) => register === 0),
    'With precision 7, registers() didn’t return a list of 128 zeros for an empty sketch.',
    { actual: empty, hint: '', evidence: [citeReading(empty, 'no items were added')] },
  );
  const alone = items.map((item) => registersFor([item]));
  const citeAlone = (item: number, remark: string): Evidence =>
    citeReading(alone[item]!, `with only "${items[item]}": ${remark}`);
  const crowded = alone.findIndex(
    (registers) => registers.length !== 128 || registers.filter((each) => each !== 0).length > 1,
  );
  t.expect.ok(
    crowded < 0,
    'A new sketch that got a single item has more than one register set, or no longer has m registers.',
    {
      hint: 'Does each sketch have registers of its own, and is the index always below m?',
      evidence: () => [citeAlone(crowded, 'not exactly one register set')],
    },
  );
  expectPositions(t, alone, citeAlone);
  const again = registersFor(items.slice(0, 1));
  t.expect.equal(again, alone[0], 'The same item set different registers in two new sketches.', {
    hint: 'Use the same fixed seed for every item and every sketch.',
    evidence: () => [citeAlone(0, 'the first sketch'), citeReading(again, 'the second sketch')],
  });

  const highest = empty.map((_, index) => Math.max(...alone.map((registers) => registers[index]!)));
  const expectHighest = (registers: readonly number[], how: string, hint: string): void => {
    const index = highest.findIndex((position, each) => registers[each] !== position);
    if (index < 0) return;
    const positions = alone.map((each) => each[index]).filter((position) => position !== 0);
    t.expect.fail(
      `After ${items.length} items were added ${how}, register ${index} is ${registers[index]} instead of ${highest[index]}. The positions of its items are: ${positions.join(', ') || 'none'}.`,
      {
        hint,
        evidence: [
          citeAlone(
            alone.findIndex((each) => each[index] === highest[index]),
            `register ${index} is ${highest[index]}`,
          ),
          citeReading(registers, `with all items: register ${index} is ${registers[index]}`),
        ],
      },
    );
  };
  const sketch = t.learner.create('HyperLogLog', 7).named('Sketch');
  t.untold(() => items.forEach((item) => sketch.call('add', [item])));
  expectHighest(
    readRegisters(t, sketch),
    'one by one',
    'Does add() keep the maximum of the register and the new position?',
  );
  expectHighest(
    registersFor(items),
    'in one call',
    'Adding them one by one works. Does the loop in add() reach every item, and treat each one the same?',
  );
}

/** @param alone the registers of sketches with one item each */
function expectPositions(
  t: Grading,
  alone: readonly (readonly number[])[],
  citeAlone: (item: number, remark: string) => Evidence,
): void {
  const positions = alone.map((registers) => Math.max(...registers));
  const indexes = alone.map((registers) => registers.findIndex((each) => each > 0));
  const unseen = positions.filter((position) => !(position > 0)).length;
  const isLowerHalf = indexes.every((index) => index < 64);
  t.expect.ok(
    unseen === 0,
    `${unseen} of ${positions.length} items left all registers at 0 when each was added to an empty sketch. Every item has a position of at least 1.`,
    {
      evidence: () => [
        citeAlone(
          positions.findIndex((position) => !(position > 0)),
          'all registers are 0',
        ),
      ],
      hint: isLowerHalf
        ? 'No item reached the upper half of the registers. Does add() skip items, or can a signed shift make the index negative?'
        : 'Do you count positions from 0? The position of the first 1 is the number of zeros before it plus 1, within the 32 − precision other bits.',
    },
  );
  const lowest = Math.min(...positions);
  t.expect.ok(
    lowest === 1,
    `With precision 7, the lowest position among ${positions.length} items is ${lowest}. About half of all items should have position 1.`,
    {
      evidence: () => [citeAlone(positions.indexOf(lowest), `position ${lowest}`)],
      hint: 'The position is the number of zeros before the first 1, plus 1. Do you count only within the 32 − precision other bits, or also the places that the index bits left empty?',
    },
  );
}

export function expectDistinct(t: Grading, sketch: LearnerObject, precision: number, exact: number): void {
  expectFormula(t, sketch);
  const error = (5 * 1.04) / Math.sqrt(1 << precision);
  // Among a handful of items, one collision is already a large share.
  const margin = Math.max(2, Math.ceil(exact * error));
  const { value: estimate, event } = t.untold(() => sketch.attempt<number>('estimate'));
  if (Math.abs(estimate - exact) <= margin) return;
  t.expect.fail(
    `With precision ${precision}, the estimate for ${exact} different items is ${Math.round(estimate)}. estimate() follows the formula, so add() has filled the registers wrongly.`,
    {
      expected: `${Math.max(0, exact - margin)} to ${exact + margin}`,
      actual: estimate,
      evidence: [
        citeLastCall(t, 'add', `${exact} different items`),
        cite.failure(event?.end, `should be about ${exact}`),
      ],
      hint: hintForRegisters(readRegisters(t, sketch), exact),
    },
  );
}

/** Positions that are capped would take millions of items to spoil an estimate, but the registers show them sooner. */
export function expectHighPositions(t: Grading, sketch: LearnerObject, items: number): void {
  // At least 21 items reach this position on average, so a correct sketch misses it less than once in a billion.
  const expected = Math.floor(Math.log2(items / 21)) + 1;
  const registers = readRegisters(t, sketch);
  const highest = Math.max(...registers);
  t.expect.ok(
    highest >= expected,
    `After ${items} different items, the highest register is ${highest}. About ${Math.round(items / 2 ** (expected - 1))} of them should have a position of ${expected} or more.`,
    {
      evidence: () => [
        citeLastCall(t, 'add', `${items} different items`),
        citeReading(registers, `the highest is ${highest}`),
      ],
      hint: 'Do you look for the first 1 in all of the other 32 − precision bits?',
    },
  );
}

/** Compares the registers with those that evenly spread items would leave. */
function hintForRegisters(registers: readonly number[], items: number): string {
  const size = registers.length;
  const count = (value: number): number => registers.filter((register) => register === value).length;
  let empty = size;
  for (let item = 0; item < items; item++) empty *= 1 - 1 / size;
  if (size - count(0) < 0.8 * (size - empty))
    return `${count(0)} of ${size} registers are still 0, instead of about ${Math.round(empty)}. Does the index use exactly as many bits as the precision, so that it reaches every register?`;
  if (items > 10 * size && count(1) > size / 4)
    return `${count(1)} of ${size} registers are stuck at 1. Do the bits that choose the register also go into the position? Use only the other bits for that.`;
  return `The registers range from ${Math.min(...registers)} to ${Math.max(...registers)}. Does the position come from all of the other 32 − precision bits, and from none of the index bits?`;
}

export function mergeRegisters(t: Grading, sketch: LearnerObject, other: readonly number[]): void {
  const before = readRegisters(t, sketch);
  sketch.call('merge', other);
  const after = readRegisters(t, sketch);
  const index = before.findIndex((own, each) => after[each] !== Math.max(own, other[each]!));
  if (index >= 0)
    t.expect.fail(
      `After merge(), register ${index} is ${after[index]}, although it was ${before[index]} here and ${other[index]} in the other sketch.`,
      {
        expected: Math.max(before[index]!, other[index]!),
        actual: after[index],
        evidence: [
          citeReading(before, `register ${index} is ${before[index]}`),
          citeLastCall(t, 'merge', `brings ${other[index]}`),
          citeReading(after, `now it’s ${after[index]}`),
        ],
        hint: 'Does merge() store the maximum of the two, for every register from the first through the last?',
      },
    );
}
