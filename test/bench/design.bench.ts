/**
 * A design of ten components: requests per second of processor time, compared with the bare event loop of
 * floors/floor-design.js, and with real time.
 */
import { designMonitor } from '#design/run/goals.ts';
import { SECOND } from '#engine/sim/time.ts';
import { shop, simulatorOf } from '../design/run/designs.ts';
import { rateRow, runFloor, type Row } from './lib/rows.ts';

const SECONDS = 5;
const REPETITIONS = 3;

/** @throws Error if the design misses a goal: refusing requests would be faster than serving them */
function requestsPerSecond(rate: number, scale: number): number {
  const design = shop(rate);
  const simulator = simulatorOf(design, [], scale);
  const monitor = designMonitor(design, scale);
  const begin = process.cpuUsage();
  while (simulator.advance(SECONDS * SECOND)) {
    const [violation] = monitor.afterStep(simulator);
    if (violation) throw new Error(violation.message);
  }
  const { user, system } = process.cpuUsage(begin);
  return (rate * SECONDS) / ((user + system) / 1e6);
}

const measure = (rate: number, scale: number) =>
  Array.from({ length: REPETITIONS }, () => requestsPerSecond(rate, scale));

export default async function* bench(): AsyncIterable<Row> {
  const floor = Number(await runFloor('floor-design.js'));
  const exact = measure(20_000, 1);
  const floorIs = 'an event loop without queues, timeouts or faults';
  yield { ...rateRow('requests through a design of ten components', exact, floor), floorIs };
  yield rateRow('the same, beside real time', exact, 20_000);
  yield rateRow('the same at 1,000,000 a second, one for 100, beside real time', measure(1_000_000, 100), 1_000_000);
}
