/**
 * Five Raft servers under the floor's faults and workload: events per second, compared with the bare heap of
 * floors/floor-raft.js, which runs unchanged beside it, and checked runs per second, compared with its own. Events are
 * deliveries, timers and faults.
 */
import { checkLinearizability } from '#engine/check/linearizability/check.ts';
import { collectHistory, keyValueStore } from '#simulation/catalog/consensus/key-value/model/history.ts';
import { RaftSafety } from '#simulation/catalog/consensus/raft/model/safety.ts';
import { DEFAULT_RAFT, raftSystem } from '#simulation/catalog/consensus/raft/model/system.ts';
import { Random } from '#engine/sim/random.ts';
import { Run } from '#engine/sim/run.ts';
import type { Schedule, ScheduledAction } from '#engine/sim/schedule.ts';
import { Simulator } from '#engine/sim/simulator.ts';
import { MILLISECOND, SECOND } from '#engine/sim/time.ts';
import { ClientNotes } from '../simulation/catalog/consensus/key-value/model/client-notes.ts';
import { rateRow, runFloor, stopwatch, type Row } from './lib/rows.ts';

const SEEDS = 60;
const REPETITIONS = 6;
const DURATION = 30 * SECOND;
const SERVERS = 5;

const system = raftSystem({
  ...DEFAULT_RAFT,
  servers: SERVERS,
  electionTimeoutMin: 100 * MILLISECOND,
  electionTimeoutMax: 200 * MILLISECOND,
  heartbeatInterval: 50 * MILLISECOND,
  latency: { kind: 'uniform', minimum: MILLISECOND, maximum: 21 * MILLISECOND },
  loss: 0.05,
  thinkTime: 50 * MILLISECOND,
  retryTimeout: 100 * MILLISECOND,
});

/**
 * Draws the faults. From 1 s on, a server crashes or restarts every 300 to 1000 ms. From 1.5 s on, the network is
 * partitioned or healed every 500 to 2000 ms.
 */
function faults(seed: number): Schedule {
  const random = Random.fromSeed(seed).split('floor');
  const schedule: ScheduledAction[] = [];
  const down = new Set<number>();
  for (let at = SECOND; at < DURATION; at += random.between(300, 999) * MILLISECOND) {
    const node = random.integer(SERVERS);
    const [restarted] = down.size >= 2 && !down.has(node) ? down : [node];
    if (restarted !== undefined && down.delete(restarted))
      schedule.push({ at, action: { kind: 'restart', node: restarted } });
    else {
      down.add(node);
      schedule.push({ at, action: { kind: 'crash', node } });
    }
  }
  for (let at = 1500 * MILLISECOND; at < DURATION; at += random.between(500, 1999) * MILLISECOND) {
    const side = Array.from({ length: SERVERS + 1 }, (_, node) => node).filter(() => random.chance(0.5));
    const rest = Array.from({ length: SERVERS + 1 }, (_, node) => node).filter((node) => !side.includes(node));
    schedule.push({ at, action: random.chance(0.5) ? { kind: 'partition', groups: [side, rest] } : { kind: 'heal' } });
  }
  return schedule.sort((a, b) => a.at - b.at);
}

const ways: Readonly<Record<string, (seed: number) => number>> = {
  'events of five Raft servers under faults': (seed) => {
    const simulator = new Simulator({ system, seed, schedule: faults(seed) });
    while (simulator.nextTime <= DURATION) simulator.advance();
    return simulator.step;
  },
  'the same, recorded for stepping back': (seed) => {
    const run = new Run({ system, seed, schedule: faults(seed) });
    run.advanceUntil(DURATION);
    return run.steps;
  },
};

/**
 * A run with the checks of the tests: the properties of Figure 3 after every step, and whether the clients' history is
 * linearizable.
 */
function checkedRun(seed: number): void {
  const trace = new ClientNotes(SERVERS);
  const simulator = new Simulator({ system, seed, schedule: faults(seed), trace });
  const safety = new RaftSafety();
  while (simulator.nextTime <= DURATION && simulator.advance()) {
    const [violation] = safety.afterStep(simulator);
    if (violation) throw new Error(`Seed ${seed}: ${violation.message}`);
  }
  const { kind } = checkLinearizability(keyValueStore, collectHistory(trace.notes));
  if (kind !== 'linearizable') throw new Error(`Seed ${seed}: what the clients saw is ${kind}.`);
}

function eventsPerSecond(way: (seed: number) => number): number {
  const seconds = stopwatch();
  let events = 0;
  for (let seed = 1; seed <= SEEDS; seed++) events += way(seed);
  return events / seconds();
}

function runsPerSecond(): number {
  const seconds = stopwatch();
  for (let seed = 1; seed <= SEEDS; seed++) checkedRun(seed);
  return SEEDS / seconds();
}

/** The floor's results: events per second of its bare heap, and its own checked runs per second under faults. */
async function measureFloor(): Promise<{ readonly heap: number; readonly runs: number }> {
  const stdout = await runFloor('floor-raft.js');
  const heap = /bare heap.*events\/s median (\d+)/.exec(stdout)?.[1];
  const runs = /faults=true:.*seeds\(30 sim s\)\/s median ([\d.]+)/.exec(stdout)?.[1];
  if (!heap || !runs) throw new Error(`floor-raft.js printed no line for its bare heap, or for its runs:\n${stdout}`);
  return { heap: Number(heap), runs: Number(runs) };
}

function row(name: string, floor: number, floorIs: string, measure: () => number): Row {
  measure();
  return { ...rateRow(name, Array.from({ length: REPETITIONS }, measure), floor), floorIs };
}

export default async function* bench(): AsyncIterable<Row> {
  const { heap, runs } = await measureFloor();
  for (const [name, way] of Object.entries(ways))
    yield row(name, heap, 'an event heap without any protocol', () => eventsPerSecond(way));
  yield row(
    'Raft runs of 30 simulated seconds, with all invariants and linearizability checked',
    runs,
    'a minimal Raft that checks three invariants',
    runsPerSecond,
  );
}
