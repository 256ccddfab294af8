import assert from 'node:assert/strict';
import { Random } from '../../src/engine/sim/random.ts';
import type { Body } from '../../src/maelstrom/protocol.ts';
import { SERVICES } from '../../src/maelstrom/services/services.ts';

const [ONE, OTHER] = [1, 2];

const write = (value: number): Body => ({ type: 'write', key: 'x', value });
const read: Body = { type: 'read', key: 'x' };

/** The different answers of a service to the same requests with a hundred seeds. */
function answers(service: string, requests: readonly (readonly [client: number, request: Body])[]): Set<string> {
  return new Set(
    Array.from({ length: 100 }, (_, seed) => {
      const { handle } = SERVICES[service]!();
      const random = Random.fromSeed(seed);
      return requests.map(([client, request]) => JSON.stringify(handle(client, request, random))).at(-1)!;
    }),
  );
}

const ok = (value: number): string => JSON.stringify({ type: 'read_ok', value });
const MISSING = '{"type":"error","code":20,"text":"key \\"x\\" does not exist"}';

describe('Maelstrom’s services', () => {
  it('show the present state (lin-kv), a past one without going back (seq-kv), or any (lww-kv)', () => {
    const stale = [
      [ONE, write(1)],
      [ONE, write(2)],
      [OTHER, read],
    ] as const;
    assert.deepEqual(answers('lin-kv', stale), new Set([ok(2)]));
    assert.deepEqual(answers('seq-kv', stale), new Set([ok(2), ok(1), MISSING]));
    const own = [
      [ONE, write(1)],
      [ONE, read],
    ] as const;
    assert.deepEqual(answers('seq-kv', own), new Set([ok(1)]), 'a client sees what it wrote');
    assert.deepEqual(answers('lww-kv', own), new Set([ok(1), MISSING]), 'or not even that');
  });

  it('let a write take effect in the past if it changes nothing (seq-kv)', () => {
    const cas: Body = { type: 'cas', key: 'x', from: 1, to: 2 };
    const documented = [
      [ONE, write(1)],
      [OTHER, cas],
      [ONE, write(1)],
      [OTHER, read],
    ] as const;
    // If the compare-and-set met the empty past, it failed, and so the first value is still there.
    assert.deepEqual(answers('seq-kv', documented), new Set([ok(2), ok(1), MISSING]));
    assert.deepEqual(answers('lin-kv', documented), new Set([ok(1)]));
  });

  it('let a client lag behind by at most 32 states, and never go back (seq-kv)', () => {
    const writes = Array.from({ length: 40 }, (_, value) => [ONE, write(value)] as const);
    const values = [...answers('seq-kv', [...writes, [OTHER, read]])].map((text) => Number(/\d+/.exec(text)));
    assert.deepEqual([Math.min(...values), Math.max(...values)], [8, 39]);
    const reads = Array.from({ length: 30 }, () => [OTHER, read] as const);
    assert.deepEqual(answers('seq-kv', [...writes, ...reads]), new Set([ok(39)]));
    const late = [OTHER, { type: 'cas', key: 'x', from: 20, to: 0 }] as const;
    assert.ok(
      answers('seq-kv', [...writes, late]).has('{"type":"error","code":22,"text":"current value 39 is not 20"}'),
    );
  });

  it('settle on any one of concurrent writes, and then on a later one (lww-kv)', () => {
    const settled = (seed: number): string => {
      const [{ handle }, random] = [SERVICES['lww-kv']!(), Random.fromSeed(seed)];
      const reads = () => Array.from({ length: 100 }, () => handle(ONE, read, random)['value']).slice(-20);
      for (const value of [1, 2, 3]) handle(ONE, write(value), random);
      const concurrent = new Set(reads());
      handle(ONE, write(4), random);
      return [...concurrent, ...new Set(reads())].join(' then ');
    };
    assert.deepEqual(
      [1, 2, 3, 4, 5, 6].map(settled),
      [2, 3, 3, 3, 1, 2].map((winner) => `${winner} then 4`),
    );
  });

  it('say what they don’t know', () => {
    const errors = ['lin-kv', 'lin-tso'].flatMap((name) => [...answers(name, [[ONE, { type: 'add', key: 1 }]])]);
    assert.deepEqual(errors, [
      '{"type":"error","code":10,"text":"this service knows read, write and cas, not \\"add\\""}',
      '{"type":"error","code":10,"text":"this service knows only ts"}',
    ]);
  });

  it('create a key by compare-and-set if asked to, and compare values of any form', () => {
    const creation: Body = {
      type: 'cas',
      key: { b: 1, a: 2 },
      from: 0,
      to: { y: [1], z: 2 },
      create_if_not_exists: true,
    };
    const change: Body = { type: 'cas', key: { a: 2, b: 1 }, from: { z: 2, y: [1] }, to: 3 };
    const { handle } = SERVICES['lin-kv']!();
    const random = Random.fromSeed(1);
    assert.deepEqual(
      [creation, change, change].map((request) => handle(ONE, request, random)),
      [
        { type: 'cas_ok' },
        { type: 'cas_ok' },
        { type: 'error', code: 22, text: 'current value 3 is not {"y":[1],"z":2}' },
      ],
    );
  });
});
