/** Arithmetic that the models share. Powers are computed as products, so every machine gets the same result. */

/** `base` to a non-negative whole power, by repeated squaring. */
export function power(base: number, exponent: number): number {
  let result = 1;
  let square = base;
  for (let left = exponent; left > 0; left = Math.floor(left / 2)) {
    if (left % 2 === 1) result *= square;
    square *= square;
  }
  return result;
}

/** The number of ways to choose `chosen` out of `from` items. */
export function binomial(from: number, chosen: number): number {
  let ways = 1;
  for (let step = 1; step <= chosen; step++) ways = (ways * (from - chosen + step)) / step;
  return ways;
}

/** The arithmetic mean; 0 if there are no values. */
export function mean(values: readonly number[]): number {
  return values.length === 0 ? 0 : values.reduce((sum, value) => sum + value, 0) / values.length;
}

/**
 * The standard error of a mean of independent values: the sample's standard deviation divided by the square root of its
 * size.
 */
export function standardError(values: readonly number[]): number {
  const center = mean(values);
  const squares = values.reduce((sum, value) => sum + (value - center) * (value - center), 0);
  return Math.sqrt(squares / Math.max(1, values.length - 1) / Math.max(1, values.length));
}

export function sortAscending(values: readonly number[]): number[] {
  // A typed array sorts without calling a comparison, which is several times as fast.
  return Array.from(new Float64Array(values).sort());
}
