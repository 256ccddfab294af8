/** The ticks of axes, in plots and in panels. */

/**
 * The distance between an axis' ticks: the smallest round number that is at least `least`, from 1, 2, 5, 10, 20 … and
 * their tenths, hundredths and so on. It is 1 if `least` is 0. D3's `tickStep` may round down, which crowds labels.
 */
export function roundStep(least: number): number {
  if (!(least > 0)) return 1;
  let unit = 1;
  while (unit * 10 <= least) unit *= 10;
  while (unit > least) unit /= 10;
  const step = [1, 2, 5].map((times) => times * unit).find((each) => each >= least) ?? 10 * unit;
  return Number(step.toPrecision(12));
}
