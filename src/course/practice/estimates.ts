/** Checks a candidate's numbers against each other: the result must follow from their own earlier numbers. */
import type { CheckedEstimate } from '../../shared/contract/questions.ts';
import { UserError } from '../../shared/util/user-error.ts';
import type { Estimate } from '../pack/model.ts';
import { readNumber } from './read-number.ts';

/**
 * @param given the numbers as typed, in the same order; empty if missing
 * @param known the numbers by id; the new ones are added
 * @throws UserError with a message for the learner if something isn't a number
 */
export function checkEstimates(
  estimates: readonly Estimate[],
  given: readonly string[],
  known: Map<string, Quantity>,
): CheckedEstimate[] {
  return estimates.map(({ id, ask, unit, times, over, within: [least, most], note }, index) => {
    const typed = given[index]?.trim() ?? '';
    const [product, divisor] = [times, over].map((factors) =>
      factors.map((factor) =>
        typeof factor === 'number'
          ? { value: factor, unit: '' }
          : (known.get(factor) ?? { value: Number.NaN, unit: '' }),
      ),
    );
    const expected = multiplied(product) / multiplied(divisor);
    const said = typed === '' ? null : readEstimate(ask, typed, unit);
    const isChoice = times.length === 1 && over.length === 0 && most > 2 * least;
    const [below, above] = leewayOf(product, divisor);
    const leeway = isChoice ? ([below * least, above * most] as const) : ([below, above] as const);
    const right = said === null ? null : said >= expected * below * least && said <= expected * above * most;
    const buildsOnSlip = [...times, ...over].some((factor) => typeof factor === 'string' && known.get(factor)?.isOff);
    known.set(id, {
      ...(said === null ? { value: expected, unit, leeway } : { value: said, unit }),
      ...((right === false || buildsOnSlip) && { isOff: true }),
    });
    const way = [(product ?? []).map(inWords).join(' × '), ...(divisor ?? []).map(inWords)].join(' ÷ ');
    const result = isChoice
      ? `Between ${inWords({ value: expected * least, unit: '' })} and ${inWords({ value: expected * most, unit })} is reasonable`
      : inWords({ value: expected, unit });
    return {
      ask,
      given: said === null ? null : inWords({ value: said, unit }),
      right,
      ...((isChoice || buildsOnSlip) && { isAssumed: true }),
      because: [
        isChoice || times.length + over.length === 1 ? `${result}.` : `${way} = ${result}.`,
        ...(below === above ? [] : ['It depends on a number that you left empty, so other results are right, too.']),
        ...(buildsOnSlip ? ['That builds on an earlier number of yours, which was off.'] : []),
        ...(note === undefined ? [] : [note]),
      ].join(' '),
    };
  });
}

export interface Quantity {
  readonly value: number;
  readonly unit: string;
  /** Whether the number is wrong, or follows from a number that is. */
  readonly isOff?: boolean;
  /** For an empty box, the least and the most that the candidate may have had in mind, as multiples of `value`. */
  readonly leeway?: readonly [least: number, most: number];
}

function leewayOf(product: readonly Quantity[] = [], divisor: readonly Quantity[] = []): [number, number] {
  const bound = (factors: readonly Quantity[], side: 0 | 1): number =>
    factors.reduce((all, { leeway }) => all * (leeway?.[side] ?? 1), 1);
  return [bound(product, 0) / bound(divisor, 1), bound(product, 1) / bound(divisor, 0)];
}

function multiplied(factors: readonly Quantity[] = []): number {
  return factors.reduce((product, { value }) => product * value, 1);
}

const OTHER_UNIT = /[\d\s]([kmgtp]i?b|[nµum]?s|sec\w*|min\w*|h|hours?)(\/s)?$/iu;

function readEstimate(ask: string, typed: string, unit: string): number {
  const other = OTHER_UNIT.exec(typed)?.slice(1).join('');
  if (unit !== '/s' && other !== undefined && other.toLowerCase() !== unit.toLowerCase())
    throw new UserError(`${ask}: write it ${unit === '' ? 'as a plain number' : `in ${unit}`}.`);
  try {
    return readNumber(typed, unit);
  } catch (error) {
    throw new UserError(`${ask}: ${error instanceof Error ? error.message : String(error)}`, { cause: error });
  }
}

function inWords({ value, unit }: Quantity): string {
  return `${value.toLocaleString('en', { maximumSignificantDigits: 3 })} ${unit}`.trim();
}
