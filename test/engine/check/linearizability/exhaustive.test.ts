// @tag second-half
import assert from 'node:assert/strict';
import * as models from '#engine/check/linearizability/models.ts';
import { many, permutations, product } from '../kit.ts';
import { verify } from './comparison.ts';
import { operationsOf, type AnyModel } from './notation.ts';

const byKey = ({ key, ...input }: { key: string }) => ({ key, input });
const withAmount = ({ op, value }: { op: string; value: number }) => ({ op, amount: value });

/** Five operations of each object with possible outputs. */
const CHOICES: readonly (readonly [AnyModel, operations: string, inputOf?: (written: never) => unknown])[] = [
  [models.register, 'write 1, write 2, read, read = 1, read = 2'],
  [models.casRegister, 'write 1, cas 1 2 = true, cas 1 2 = false, cas null 1 = true, read = 2'],
  [models.keyValue, 'x.put "a" = "", x.append "b" = "", x.get = "ab", x.get = "", y.get = ""'],
  [models.queue, 'enqueue 1, enqueue 2, dequeue = 1, dequeue = 2, dequeue'],
  [models.set, 'add 1 = true, add 1 = false, remove 1 = true, contains 1 = true, contains 1 = false'],
  [models.readableSet, 'add 1, add 2 = true, remove 1 = true, read = [2,1], read = []'],
  [models.mutex, 'acquire = true, acquire = false, acquire = true, release = true, release = false'],
  [models.lock, 'acquire 1 = true, acquire 2 = true, acquire 2 = false, release 1 = true, release 1 = false'],
  [models.counter, 'add 1, add 2 = 3, read = 0, read = 1, read = 3', withAmount],
  [models.listAppend, 'x.append 1 = [], x.append 2 = [], x.read = [1,2], x.read = [2], y.read = []'],
  [models.keyed(models.register), 'x.write 1, y.write 1, x.read, x.read = 1, y.read', byKey],
];

/** The 15 ways in which three spans can follow and overlap each other, numbered in order of invocation. */
const ARRANGEMENTS = permutations([0, 1, 2, 3, 4, 5])
  .map((times) => many(3, (id) => ({ process: id, invoked: times[id]!, returned: times[3 + id]! })))
  .filter((spans) =>
    spans.every(({ invoked, returned }, id) => invoked < Math.min(returned, spans[id + 1]?.invoked ?? 6)),
  );

describe('the linearizability checker', () => {
  for (const [model, text, inputOf = (input: unknown) => input] of CHOICES)
    it(`agrees with trying every order on all histories of a ${model.name} with three operations, with known and unknown outcomes`, () => {
      const choices = operationsOf(text).map(({ input, output }) => ({ input: inputOf(input), output }));
      const counts = { right: 0, wrong: 0 };
      for (const spans of ARRANGEMENTS)
        for (const chosen of product([choices, choices, choices])) {
          const history = spans.map((span, id) => ({ ...span, ...chosen[id]! }));
          history.forEach((lost, id) =>
            verify(model, history.with(id, { ...lost, output: undefined, returned: Infinity })),
          );
          counts[verify(model, history) ? 'right' : 'wrong']++;
        }
      assert.ok(counts.right > 200 && counts.wrong > 200, JSON.stringify(counts));
    });
});
