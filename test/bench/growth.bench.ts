/**
 * How processor time and memory grow at ten times the usual size. Each measurement has a process of its own, because
 * peak memory can only be measured for a whole one.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { designIn } from '#design/drawing/reading/read-design.ts';
import { buildOverview } from '#design/report/overview.ts';
import { checkLinearizability } from '#engine/check/linearizability/check.ts';
import type { KeyValueInput } from '#engine/check/linearizability/model-types.ts';
import { keyValue } from '#engine/check/linearizability/models.ts';
import { DEFAULT_RAFT, raftSystem } from '#simulation/catalog/consensus/raft/model/system.ts';
import { Random } from '#engine/sim/random.ts';
import { Run } from '#engine/sim/run.ts';
import { SECOND } from '#engine/sim/time.ts';
import { shop, simulatorOf } from '../design/run/designs.ts';
import { realStore, runOf } from '../engine/check/linearizability/runs.ts';
import { denseDrawing } from './lib/drawings.ts';
import { costRow, median } from './lib/rows.ts';
import { figureOf, headingOf, lineOf, rangeOf } from './lib/tables.ts';

const REPETITIONS = 3;

/** Each prepares its input at one or ten times the usual size, and returns the work to measure. */
const WORKLOADS: Record<string, (factor: number) => () => unknown> = {
  'a recorded Raft run, from 10 simulated minutes': (factor) => recordRaft(5, factor * 600),
  "Raft's servers, from 5, for one minute": (factor) => recordRaft(factor * 5, 60),
  "a history's operations, from 20,000": (factor) => checkHistory(factor * 20_000, 5),
  "a history's clients, from 5": (factor) => checkHistory(20_000, factor * 5),
  "a design's load, from 2,000 req/s, for five seconds": (factor) => runShop(factor * 2_000),
  "a dense design's boxes, from 10, until its verdict": (factor) => judgeDrawing(factor * 10),
};

function recordRaft(servers: number, seconds: number) {
  const system = raftSystem({ ...DEFAULT_RAFT, servers });
  return () => new Run({ system, seed: 1, schedule: [] }).advanceUntil(seconds * SECOND);
}

function checkHistory(size: number, clients: number) {
  const random = Random.fromSeed(1);
  const inputOf = (id: number): KeyValueInput => {
    const key = String(random.integer(7));
    return random.chance(0.5) ? { op: 'get', key } : { op: 'put', key, value: String(id) };
  };
  const history = runOf(random, { size, clients, unknown: 0 }, inputOf, realStore());
  return () => {
    const { kind } = checkLinearizability(keyValue, history);
    if (kind !== 'linearizable') throw new Error(`The verdict on a correct history is ${kind}.`);
  };
}

function runShop(rate: number) {
  const simulator = simulatorOf(shop(rate), [], 1);
  return () => {
    while (simulator.advance(5 * SECOND));
  };
}

function judgeDrawing(boxes: number) {
  const text = denseDrawing(1_000, boxes / 2 - 1);
  return () => buildOverview(designIn(text));
}

/** @returns the milliseconds, and the peak memory of the process in megabytes, for each repetition */
async function measure(name: string, factor: number): Promise<number[][]> {
  const results: number[][] = [];
  for (let repetition = 0; repetition < REPETITIONS; repetition++) {
    const { stdout } = await promisify(execFile)(process.execPath, [import.meta.filename, name, String(factor)]);
    results.push(JSON.parse(stdout));
  }
  return [0, 1].map((column) => results.map((result) => result[column]));
}

export default async function* bench(): AsyncIterable<string> {
  yield headingOf('what grows', 'time at the usual size', 'at ten times', 'memory at the usual size', 'at ten times');
  for (const name of Object.keys(WORKLOADS)) {
    const [usual, large] = [await measure(name, 1), await measure(name, 10)];
    const costs = ['ms', 'MB'].map((unit, column) => costRow(name, large[column], median(usual[column]), unit));
    yield lineOf(name, ...costs.flatMap((cost) => [figureOf(cost.floor, cost.unit), rangeOf(cost)]));
  }
}

if (import.meta.main) {
  const [name, factor] = process.argv.slice(2);
  // A first round lets the compiler warm up, which would otherwise be most of the usual size's time.
  WORKLOADS[name](1)();
  const work = WORKLOADS[name](Number(factor));
  const begin = process.threadCpuUsage();
  work();
  const { user, system } = process.threadCpuUsage(begin);
  console.log(JSON.stringify([(user + system) / 1_000, process.resourceUsage().maxRSS / 1_024]));
}
