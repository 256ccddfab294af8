/** Does a candidate's calculation again. It is wrong only if no reasonable way to read it gives their result. */
import type { Calculation, Term } from './calculations.ts';
import { secondsIn, type Quantity } from './quantities.ts';

/** Candidates round, and more than once: a day has 100,000 seconds, and 58 a second become 100. */
export const TOLERANCE = 2;
/** A guess at what the candidate left out has to fit better, or some guess would excuse every mistake. */
const GUESS_TOLERANCE = 1.2;
/** Up to this many times what is needed may be meant as spares. */
const SPARES = 4;

const PERIODS = ['second', 'minute', 'hour', 'day', 'month', 'year'].map((name) => secondsIn(name) ?? 1);
/** The numbers that turn one unit of time into another. */
const TIME_FACTORS = [7, 12, 24, 30, 60, 365, 1440, 3600, 86_400, 100_000, 2.5e6, 3e7];
const UNIT_FACTORS = new Set([8, 1e3, 1024, 1e6, 1e9]);

/**
 * @param given the numbers of the scenario
 * @returns the right result, in bytes, seconds or things; null if theirs is right, or its meaning isn't certain
 */
export function correctionOf(calculation: Calculation, given: readonly Quantity[]): number | null {
  const { kind, terms, result } = calculation;
  const slack = [...terms, result].reduce((all, { spread }) => all * spread, 1);
  const { meant, others } = kind === 'sum' ? sumOf(calculation) : readingsOf(calculation);
  if (meant === null || !Number.isFinite(meant * slack) || meant === 0) return null;
  // "99.9 % of 30 days is 43 minutes of downtime" is about the rest.
  const rests = terms.filter(({ isShare }) => isShare).map(({ amount }) => (meant * Math.abs(1 - amount)) / amount);
  if (rests.some((rest) => isClose(rest, result.amount, GUESS_TOLERANCE))) return null;
  const right = (meant * prefixFactorOf(calculation)) / bitFactorOf(calculation);
  if ([meant, right, ...others].some((value) => isClose(value, result.amount, TOLERANCE * slack))) return null;
  if (kind === 'capacity' && result.amount > meant && result.amount <= Math.ceil(meant) * SPARES) return null;
  const isExplained = omittedFactors(calculation, given).some((factor) =>
    isClose(meant * factor, result.amount, GUESS_TOLERANCE * slack),
  );
  return isExplained ? null : right;
}

/** The 1,000 in "5,000 GB / 1,000 = 5 TB" only changes the prefix. @returns what it divides by; 1 if there is none */
function prefixFactorOf({ terms, result }: Calculation): number {
  const isStep = (amount: number): boolean =>
    amount >= 1e3 && terms.some(({ of, size }) => of === 'bytes' && isClose(size * amount, result.size, 1.03));
  const divisors = terms.filter(({ of, noun, isDivisor }) => isDivisor && of === 'things' && noun === '');
  return divisors.find(({ amount }) => isStep(amount))?.amount ?? 1;
}

/** The 8 in "100 MB/s × 8 = 800 Mbps" only changes the unit. @returns what it multiplies by; 1 if there is none */
function bitFactorOf({ terms, result }: Calculation): number {
  const isBits = ({ unit }: Quantity): boolean => /^[kKMGT]?b(?!yte)/u.test(unit);
  const changesUnit =
    result.of === 'bytes' && terms.some((term) => term.of === 'bytes' && isBits(term) !== isBits(result));
  const eight = terms.find(
    ({ of, noun, amount, isDivisor }) => of === 'things' && noun === '' && amount === 8 && isDivisor !== isBits(result),
  );
  return changesUnit && eight ? productOf([eight], ({ amount }) => amount) : 1;
}

export function isClose(left: number, right: number, tolerance = TOLERANCE): boolean {
  return left <= right * tolerance && right <= left * tolerance;
}

/** What a calculation comes to, if that is certain, and what else the writer may have had in mind. */
interface Readings {
  readonly meant: number | null;
  readonly others: readonly number[];
}
const UNCERTAIN: Readings = { meant: null, others: [] };

function sumOf({ terms, result }: Calculation): Readings {
  if (terms.some(({ of, per, isShare }) => of !== result.of || per !== result.per || isShare)) return UNCERTAIN;
  return { meant: terms.reduce((sum, { amount }) => sum + amount, 0), others: [] };
}

function readingsOf({ terms, result }: Calculation): Readings {
  if (powerOf(terms, ({ of }) => of === 'bytes') !== Number(result.of === 'bytes')) return UNCERTAIN;
  const plain = productOf(terms, ({ amount }) => amount);
  const inSeconds = productOf(terms, ({ amount, per }) => amount / (per ?? 1)) * (result.per ?? 1);
  // "30 TB a day × 365 days" and "5,000 GB / 1,000 = 5 TB" convert by hand.
  const byHand = productOf(terms, ({ amount, of, size }) => (of === 'seconds' ? amount / size : amount));
  const numerals = productOf(terms, ({ amount, size }) => amount / size) * result.size;
  const convertsUnit =
    result.of !== 'things' &&
    terms.some(({ of, noun, amount }) => of === 'things' && noun === '' && UNIT_FACTORS.has(amount));
  const others = [
    plain,
    byHand,
    ...(convertsUnit ? [numerals, ...(terms.some(({ amount }) => amount === 8) ? [byHand / 8, byHand * 8] : [])] : []),
  ];

  const time = powerOf(terms, ({ of }) => of === 'seconds') - powerOf(terms, ({ per }) => per !== null);
  const fits = time === Number(result.of === 'seconds') - Number(result.per !== null);
  const rates = terms.filter(({ per }) => per !== null);
  const conversions = terms.filter(isTimeFactor);
  const changesTime = rates.length === 0 || rates.some(({ per }) => per !== result.per);
  if (conversions.length > 0 && changesTime && result.of !== 'seconds') {
    // The candidate may have done only a part of the conversion: "1M a day / 24 = 700 a minute".
    const rest = productOf(
      terms.filter((term) => !isTimeFactor(term)),
      ({ amount, per }) => amount / (per ?? 1),
    );
    const converted = rest * (result.per ?? 1);
    const isWhole = result.per === null || rates.length === 0 || isClose(converted, byHand, GUESS_TOLERANCE);
    const meant = isWhole ? byHand : conversions.every(({ isDivisor }) => isDivisor) || !fits ? null : inSeconds;
    return { meant, others: [...others, converted, inSeconds] };
  }
  // "2,000 a second × 50 ms / 1,000 = 100" has converted the milliseconds by hand.
  const convertsTime = terms.some(({ of, size }) => of === 'seconds' && size !== 1);
  if (fits && convertsTime && isClose(byHand, result.amount)) return UNCERTAIN;
  if (fits) return { meant: inSeconds, others: rates.length > 1 || (convertsUnit && terms.length > 1) ? others : [] };
  if (result.of === 'seconds' || terms.some(({ of }) => of === 'seconds')) return UNCERTAIN;
  // One side doesn't name its time: "20 million × 40 = 9,000 a second".
  if (rates.length > 1 || (rates.length === 0 && result.per === 1 && result.amount * 100 < plain)) return UNCERTAIN;
  const implied = PERIODS.map((period) => (result.per === null ? inSeconds * period : inSeconds / period));
  return { meant: plain, others: [...others, ...implied] };
}

function isTimeFactor({ amount, size, of, noun, per, each }: Term): boolean {
  const isBare = of !== 'bytes' && noun === '' && each === null && (per === null || of === 'seconds');
  return isBare && TIME_FACTORS.some((factor) => isClose(amount / size, factor, 1.06));
}

/** Candidates leave out what they have just said: the three copies, or the 100 reads for each write. */
function omittedFactors({ earlier, isFormula, terms, result }: Calculation, given: readonly Quantity[]): number[] {
  const factorsIn = (quantities: readonly Quantity[]): number[] =>
    quantities
      .filter(({ of, amount }) => of === 'things' && terms.every((term) => term.amount !== amount))
      .map(({ amount }) => amount);
  const near = factorsIn(earlier);
  // A formula lists its factors, except for small ones such as the number of copies.
  if (isFormula) return near.filter((factor) => factor > 1 && factor <= 5);
  const all = [...near, ...factorsIn(given)];
  const pairs = near.slice(1).map((factor, place) => factor * (near[place] ?? 1));
  const otherSizes = terms
    .filter(({ of }) => of === 'bytes' && result.of === 'bytes')
    .flatMap((size) => earlier.filter(({ of }) => of === 'bytes').map(({ amount }) => 1 + amount / size.amount));
  return [...all, ...all.map((factor) => 1 / factor), ...pairs, ...otherSizes];
}

function productOf(terms: readonly Term[], valueOf: (term: Term) => number): number {
  return terms.reduce((product, term) => (term.isDivisor ? product / valueOf(term) : product * valueOf(term)), 1);
}

/** The exponent of a dimension. */
function powerOf(terms: readonly Term[], has: (term: Term) => boolean): number {
  return terms.filter(has).reduce((power, { isDivisor }) => power + (isDivisor ? -1 : 1), 0);
}
