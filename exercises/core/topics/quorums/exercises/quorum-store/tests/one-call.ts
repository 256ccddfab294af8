/** A single call, to any number of replicas that hold anything. Exactly one outcome is right, at exactly one time. */
import type { Draw, Grading } from 'dsim/grading';
import { expectRepaired } from './repairs.ts';
import { Replicas, type Quorums } from './replicas.ts';
import { expectQuorum } from './timing.ts';
import { latestOf, type Version } from './versions.ts';

const VERSIONS: readonly Version[] = [
  { value: 'milk', clock: { ada: 1 } },
  { value: 'eggs', clock: { bob: 1 } },
  { value: '', clock: { ada: 2 } },
  { value: 'milk and eggs', clock: { ada: 1, bob: 1 } },
  { value: 'tea', clock: { ada: 2, bob: 2 } },
];
/** The milliseconds between two answers. Code that polls every few milliseconds is quick enough. */
const GAP = 20;

/** Replicas answer, or fail, in the order of their ranks. */
interface Replica {
  readonly rank: number;
  readonly fails: boolean;
  readonly holds: readonly Version[];
}

export function callAtRandom(t: Grading, method: 'get' | 'put'): void {
  const draw = (random: Draw): Replica => ({
    rank: random.integer(10),
    fails: random.chance(0.25),
    holds: latestOf(VERSIONS.filter(() => random.chance(0.3))),
  });
  t.steps({
    runs: 120,
    steps: 6,
    setting: (random) => ({ most: random.between(1, 6), r: random.between(1, 4), w: random.between(1, 4) }),
    step: draw,
    run(t, drawn, { most, r, w }) {
      const all = drawn.slice(0, most);
      const n = all.length;
      if (n > 0) call(t, method, all, { n, r: Math.min(r, n), w: Math.min(w, n) });
    },
  });
}

function call(t: Grading, method: 'get' | 'put', all: readonly Replica[], quorums: Quorums): void {
  const order = all.toSorted((one, other) => one.rank - other.rank);
  const timeOf = (replica: Replica): number => GAP * (order.indexOf(replica) + 1);
  const replicas = new Replicas(
    t,
    quorums,
    all.map((replica) => (replica.fails ? null : timeOf(replica))),
  );
  replicas.timeouts = all.map(timeOf);
  for (const [replica, { holds }] of all.entries()) replicas.keep(replica, 'cart', holds);

  const client = replicas.open('eve');
  const ended = expectQuorum(t, client, method, { slack: GAP - 1 });
  if (method === 'put' || ended.state === 'threw') return;
  client.resultOf(ended, 'cart', 0);
  expectRepaired(t, client, 0);
}
