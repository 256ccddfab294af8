/**
 * Worlds per second of an exhaustive search of two-phase commit with seven resource managers, as Gray and Lamport model
 * it, through the public interface. Compared with the structural-hash variant of floors/floor-search.js, which runs
 * unchanged beside it.
 */
import { BreadthFirst } from '#engine/check/search/breadth-first.ts';
import type { Invariant } from '#engine/check/search/model.ts';
import {
  abstractTwoPhaseCommit,
  type CommitMessage,
} from '../simulation/catalog/consensus/two-phase-commit/model/abstract.ts';
import { median, rateRow, runFloor, stopwatch, type Row } from './lib/rows.ts';

const RESOURCE_MANAGERS = 7;
const WORLDS = 296_448;
/** How often the floor runs, and how often our search runs after each of those runs. */
const ROUNDS = 3;
const REPETITIONS = 3;

const consistent: Invariant<CommitMessage> = {
  id: 'consistent',
  meaning: 'No resource manager has committed where another has aborted.',
  violation({ nodes }) {
    let committed = false;
    let aborted = false;
    for (const { state } of nodes) {
      committed ||= state === 'committed';
      aborted ||= state === 'aborted';
    }
    return committed && aborted ? 'both' : undefined;
  },
};

function worldsPerSecond(): number {
  const seconds = stopwatch();
  const { kind, coverage } = new BreadthFirst(
    { nodes: abstractTwoPhaseCommit(RESOURCE_MANAGERS) },
    { invariants: [consistent] },
  ).run();
  if (kind !== 'exhausted' || coverage.states !== WORLDS)
    throw new Error(`The search ended ${kind} with ${coverage.states} worlds; there are ${WORLDS}.`);
  return WORLDS / seconds();
}

async function floorPerSecond(): Promise<number> {
  const stdout = await runFloor('floor-search.js', String(RESOURCE_MANAGERS));
  const rate = /structural.*= (\d+) unique\/s/.exec(stdout)?.[1];
  if (!rate) throw new Error(`floor-search.js printed no line for its structural hash:\n${stdout}`);
  return Number(rate);
}

export default async function bench(): Promise<Row[]> {
  worldsPerSecond();
  const ours: number[] = [];
  const floors: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    floors.push(await floorPerSecond());
    ours.push(...Array.from({ length: REPETITIONS }, worldsPerSecond));
  }
  const name = 'states in an exhaustive search of two-phase commit with seven participants';
  return [{ ...rateRow(name, ours, median(floors)), floorIs: 'a search that hashes states by their structure' }];
}
