/** Checks the estimate of a HyperLogLog against its own registers, so add() and merge() can't be at fault. */
import type { Grading, LearnerObject } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';

import { citeLastCall, citeReading, readList } from './readings.ts';

export function readRegisters(t: Grading, sketch: LearnerObject): readonly number[] {
  return readList(t, sketch, 'registers', 'a list');
}

/** Compares with a tolerance, because an estimate may be rounded, or calculated in single precision. */
const isNear = (actual: unknown, expected: number): boolean =>
  typeof actual === 'number' && Math.abs(actual - expected) <= Math.max(1, Math.min(actual, expected) / 100_000);

function termsOf(registers: readonly number[]) {
  const size = registers.length;
  const alpha = 0.7213 / (1 + 1.079 / size);
  const sum = registers.reduce((before, register) => before + 1 / 2 ** register, 0);
  const empty = registers.filter((register) => register === 0).length;
  const raw = (alpha * size * size) / sum;
  return {
    size,
    alpha,
    sum,
    empty,
    raw,
    linear: size * Math.log(size / empty),
    isLinear: raw <= 2.5 * size && empty > 0,
  };
}

type Terms = ReturnType<typeof termsOf>;

/** @param after the method that has changed the registers since an earlier estimate, which was right */
export function expectFormula(t: Grading, sketch: LearnerObject, after?: 'add' | 'merge'): void {
  const registers = readRegisters(t, sketch);
  const terms = termsOf(registers);
  const { size, empty, raw, linear, isLinear } = terms;
  const expected = isLinear ? linear : raw;
  const call = sketch.attempt<number>('estimate');
  const actual = call.value;
  if (isNear(actual, expected)) return;
  // A tiny estimate is near the result of any formula, so it shows no particular mistake.
  const hint =
    expected < 10
      ? 'Does estimate() apply linear counting to the registers as they are now, after every add() and merge()?'
      : (isLinear ? hintForLinear : hintForRaw)(actual, terms);
  t.expect.fail(
    `${after ? `After ${after}(), ` : ''}estimate() returned ${Math.round(actual)}, but ${isLinear ? 'linear counting' : 'the raw estimate'} gives ${Math.round(expected)} for the sketch’s own registers. ${empty} of the ${size} registers are 0.`,
    {
      expected: `about ${Math.round(expected)}`,
      actual,
      hint: after
        ? `Does estimate() use a cached result, sum or count of empty registers that ${after}() doesn’t update?`
        : hint,
      evidence: [
        ...(after ? [citeLastCall(t, after, 'changed the registers')] : []),
        citeReading(registers, `${empty} of ${size} are 0`),
        cite.failure(call.event?.end, `should be about ${Math.round(expected)}`),
      ],
    },
  );
}

function hintForLinear(actual: number, { size, alpha, sum, empty, raw, linear }: Terms): string {
  if (isNear(actual, raw))
    return `That’s the raw estimate. It’s at most 2.5 × m = ${2.5 * size} and a register is 0, so linear counting applies. Check your condition for it.`;
  if (isNear(actual, linear / Math.LN2) || isNear(actual, linear / Math.LN10))
    return 'That fits a logarithm with another base. Linear counting uses the natural logarithm.';
  if (isNear(actual, size * Math.log(Math.floor(size / empty))))
    return 'That fits an integer division of m by z. Divide as floating-point numbers.';
  if (isNear(actual, (alpha * size * size) / (sum - empty)))
    return 'That fits a raw estimate whose sum leaves out the empty registers. Each of them adds 1.';
  return 'Linear counting is m × ln(m ÷ z), where z counts the registers that are 0. Check that formula, and how you count z.';
}

function hintForRaw(actual: number, { size, alpha, sum, empty, raw, linear }: Terms): string {
  if (empty === 0 && raw <= 2.5 * size)
    return 'The raw estimate is small, but linear counting would divide by zero. Does your condition for it require z > 0?';
  if (isNear(actual, linear))
    return `That’s the result of linear counting, which applies only if the raw estimate is at most 2.5 × m = ${2.5 * size}. Check your condition for it.`;
  if (isNear(actual, raw / alpha)) return 'That fits the formula without the factor α.';
  if (isNear(actual, (alpha * size * size) / (sum - empty)))
    return 'That fits a sum that leaves out the empty registers. Each of them adds 1.';
  if (isNear(actual, raw / size)) return 'That fits the formula with m in place of m².';
  if (Math.abs(actual / raw - 1) < 0.2)
    return `That would fit α = ${((alpha * actual) / raw).toFixed(4)}, but 0.7213 ÷ (1 + 1.079 ÷ m) is ${alpha.toFixed(4)}. Check α, and that the sum covers all m registers.`;
  return `Check each term of α × m² ÷ Σ 2^(−register), in floating point. Here, α is ${alpha.toFixed(4)} and the sum is ${sum.toFixed(4)}.`;
}
