/**
 * Checks histories of a key-value store that floors/floor-linearizability.js generates, with its checker and ours in
 * turn: 50 clients, 20,000 operations, 7 keys, correct ones and wrong ones. The floor gives only a verdict. Ours also
 * gives the order of operations, or the operations that contradict each other. The floor uses Porcupine's algorithm.
 * A second pair of histories is shaped like Porcupine's c50-ok and c50-bad.
 */
import { createRequire } from 'node:module';
import { orderEvents, type Operation } from '#engine/check/history.ts';
import { checkLinearizability } from '#engine/check/linearizability/check.ts';
import type { KeyValueInput } from '#engine/check/linearizability/model-types.ts';
import { keyValue } from '#engine/check/linearizability/models.ts';
import { Random } from '#engine/sim/random.ts';
import { realStore, runOf } from '../engine/check/linearizability/runs.ts';
import { median, rateRow, secondsOf, type Row } from './lib/rows.ts';

interface FloorHistory {
  readonly ops: readonly {
    readonly k: 'get' | 'put' | 'append';
    readonly key: string;
    readonly v: string;
    readonly out: string;
    readonly client: number;
  }[];
  /** The events in order of time: id + 1 for an invocation, and -(id + 1) for a return. */
  readonly ev: Int32Array;
}

interface Floor {
  generate(options: { clients: number; operations: number; keys: number; corrupt: number; seed: number }): FloorHistory;
  check(history: FloorHistory): boolean;
}

const floor = createRequire(import.meta.url)('./floors/floor-linearizability.js') as Floor;

const SIZE = { clients: 50, operations: 20_000, keys: 7 } as const;
const REPETITIONS = 20;

function historyOf({ ops, ev }: FloorHistory): Operation<KeyValueInput, string>[] {
  const invoked = new Float64Array(ops.length);
  const returned = new Float64Array(ops.length);
  ev.forEach((event, at) => (event > 0 ? (invoked[event - 1] = at) : (returned[-event - 1] = at)));
  return ops.map(({ k, key, v, out, client }, id) => ({
    process: client,
    input: k === 'get' ? { op: k, key } : { op: k, key, value: v },
    output: out,
    invoked: invoked[id]!,
    returned: returned[id]!,
  }));
}

/**
 * Generates 2,000 operations of 50 clients on 10 keys. One write in ten is a put, each client repeats its values after
 * ten writes, and in a wrong history one late read in ten finds nothing.
 */
function likeC50(corrupt: number, seed: number): FloorHistory {
  const random = Random.fromSeed(seed);
  const writes = new Int32Array(50);
  const inputOf = (_: number, client: number): KeyValueInput => {
    const key = String(random.integer(10));
    if (random.chance(0.6)) return { op: 'get', key };
    return { op: random.chance(0.1) ? 'put' : 'append', key, value: `x ${client} ${writes[client]!++ % 10} y` };
  };
  const history = runOf(random, { size: 2000, clients: 50, unknown: 0 }, inputOf, realStore());
  return {
    ops: history.map(({ input, output, process }, id) => ({
      k: input.op,
      key: input.key,
      v: 'value' in input ? input.value : '',
      out: corrupt && id > 600 && random.chance(0.1) ? '' : output!,
      client: process,
    })),
    ev: orderEvents(history),
  };
}

const KINDS = [
  ['20,000 operations of 50 clients', (corrupt: number, seed: number) => floor.generate({ ...SIZE, corrupt, seed })],
  ['2,000 operations that are mostly reads and appends', likeC50],
] as const;

export default function* bench(): Iterable<Row> {
  for (const [kind, generate] of KINDS) yield* rowsOf(kind, generate);
}

function rowsOf(kind: string, generate: (corrupt: number, seed: number) => FloorHistory): Row[] {
  return [0, 1].map((corrupt) => {
    const ours: number[] = [];
    const floors: number[] = [];
    for (let repetition = 0; repetition <= REPETITIONS; repetition++) {
      const generated = generate(corrupt, 7 + repetition);
      const history = historyOf(generated);
      let verdict = '';
      const seconds = [
        secondsOf(() => floor.check(generated)),
        secondsOf(() => (verdict = checkLinearizability(keyValue, history).kind)),
      ] as const;
      if (verdict !== (corrupt ? 'violated' : 'linearizable'))
        throw new Error(`Seed ${7 + repetition}: the verdict is ${verdict}.`);
      // The first repetition only warms up the two checkers.
      if (repetition > 0) {
        floors.push(1 / seconds[0]);
        ours.push(1 / seconds[1]);
      }
    }
    const name = corrupt
      ? 'the same, for an incorrect history'
      : `linearizability checks of a correct history with ${kind}`;
    const ratio = median(ours.map((rate, i) => rate / floors[i]!));
    return {
      ...rateRow(name, ours, median(floors)),
      ratio,
      floorIs: "Wing and Gong's algorithm, which gives only a verdict",
    };
  });
}
