import assert from 'node:assert/strict';
import type { Operation } from '../../../../src/engine/check/history.ts';
import type { Model } from '../../../../src/engine/check/linearizability/model.ts';
import {
  casRegister,
  counter,
  readableSet,
  keyed,
  keyValue,
  listAppend,
  lock,
  mutex,
  queue,
  register,
  set,
} from '../../../../src/engine/check/linearizability/models.ts';
import { verify } from './comparison.ts';

/** A history in which each process has one operation: its time, and its position among the choices. */
interface HistoryOf {
  readonly spans: readonly { readonly invoked: number; readonly returned: number }[];
  readonly chosen: readonly number[];
}

const CHOICES = 5;

function every<State, Input, Output>(
  model: Model<State, Input, Output>,
  choices: readonly (readonly [Input, Output])[],
): (history: HistoryOf) => boolean {
  return ({ spans, chosen }) => {
    const history = chosen.map((choice, process): Operation<Input, Output> => {
      const [input, output] = choices[choice]!;
      return { process, input, output, ...spans[process]! };
    });
    for (const lost of history.keys())
      verify(
        model,
        history.map((operation, id) =>
          id === lost ? { ...operation, output: undefined, returned: Infinity } : operation,
        ),
      );
    return verify(model, history);
  };
}

describe('the linearizability checker', () => {
  /** The operations of each object with possible outputs. Every history of three of them is tried. */
  const everything: Record<string, (history: HistoryOf) => boolean> = {
    register: every(register, [
      [{ op: 'write', value: 1 }, null],
      [{ op: 'write', value: 2 }, null],
      [{ op: 'read' }, null],
      [{ op: 'read' }, 1],
      [{ op: 'read' }, 2],
    ]),
    'compare-and-set register': every(casRegister, [
      [{ op: 'write', value: 1 }, null],
      [{ op: 'cas', expected: 1, value: 2 }, true],
      [{ op: 'cas', expected: 1, value: 2 }, false],
      [{ op: 'cas', expected: null, value: 1 }, true],
      [{ op: 'read' }, 2],
    ]),
    'key-value store': every(keyValue, [
      [{ op: 'put', key: 'x', value: 'a' }, ''],
      [{ op: 'append', key: 'x', value: 'b' }, ''],
      [{ op: 'get', key: 'x' }, 'ab'],
      [{ op: 'get', key: 'x' }, ''],
      [{ op: 'get', key: 'y' }, ''],
    ]),
    queue: every(queue, [
      [{ op: 'enqueue', value: 1 }, null],
      [{ op: 'enqueue', value: 2 }, null],
      [{ op: 'dequeue' }, 1],
      [{ op: 'dequeue' }, 2],
      [{ op: 'dequeue' }, null],
    ]),
    set: every(set, [
      [{ op: 'add', value: 1 }, true],
      [{ op: 'add', value: 1 }, false],
      [{ op: 'remove', value: 1 }, true],
      [{ op: 'contains', value: 1 }, true],
      [{ op: 'contains', value: 1 }, false],
    ]),
    'set that is read as a whole': every(readableSet, [
      [{ op: 'add', value: 1 }, null],
      [{ op: 'add', value: 2 }, true],
      [{ op: 'remove', value: 1 }, true],
      [{ op: 'read' }, [2, 1]],
      [{ op: 'read' }, []],
    ]),
    mutex: every(mutex, [
      [{ op: 'acquire' }, true],
      [{ op: 'acquire' }, false],
      [{ op: 'acquire' }, true],
      [{ op: 'release' }, true],
      [{ op: 'release' }, false],
    ]),
    lock: every(lock, [
      [{ op: 'acquire', holder: 1 }, true],
      [{ op: 'acquire', holder: 2 }, true],
      [{ op: 'acquire', holder: 2 }, false],
      [{ op: 'release', holder: 1 }, true],
      [{ op: 'release', holder: 1 }, false],
    ]),
    counter: every(counter, [
      [{ op: 'add', amount: 1 }, null],
      [{ op: 'add', amount: 2 }, 3],
      [{ op: 'read' }, 0],
      [{ op: 'read' }, 1],
      [{ op: 'read' }, 3],
    ]),
    'list-append': every(listAppend, [
      [{ op: 'append', key: 'x', value: 1 }, []],
      [{ op: 'append', key: 'x', value: 2 }, []],
      [{ op: 'read', key: 'x' }, [1, 2]],
      [{ op: 'read', key: 'x' }, [2]],
      [{ op: 'read', key: 'y' }, []],
    ]),
    'register by key': every(keyed(register), [
      [{ key: 'x', input: { op: 'write', value: 1 } }, null],
      [{ key: 'y', input: { op: 'write', value: 1 } }, null],
      [{ key: 'x', input: { op: 'read' } }, null],
      [{ key: 'x', input: { op: 'read' } }, 1],
      [{ key: 'y', input: { op: 'read' } }, null],
    ]),
  };
  for (const [name, isRight] of Object.entries(everything)) {
    it(`agrees with trying every order on all histories of a ${name} with three operations, with known and unknown outcomes`, () => {
      const counts = { right: 0, wrong: 0 };
      for (const spans of arrangements(3)) {
        for (let a = 0; a < CHOICES; a++)
          for (let b = 0; b < CHOICES; b++)
            for (let c = 0; c < CHOICES; c++) counts[isRight({ spans, chosen: [a, b, c] }) ? 'right' : 'wrong']++;
      }
      assert.ok(counts.right > 200 && counts.wrong > 200, JSON.stringify(counts));
    });
  }
});

/** Every way in which `count` spans can follow and overlap each other, numbered in order of invocation. */
function arrangements(count: number): { invoked: number; returned: number }[][] {
  const events = Array.from({ length: count }, (_, id) => [id + 1, -(id + 1)]).flat();
  const found: { invoked: number; returned: number }[][] = [];
  const extend = (order: number[]): void => {
    if (order.length === events.length) {
      found.push(
        Array.from({ length: count }, (_, id) => ({
          invoked: order.indexOf(id + 1),
          returned: order.indexOf(-(id + 1)),
        })),
      );
      return;
    }
    for (const event of events) {
      if (order.includes(event) || (event < 0 && !order.includes(-event)) || (event > 1 && !order.includes(event - 1)))
        continue;
      extend([...order, event]);
    }
  };
  extend([]);
  return found;
}
