import assert from 'node:assert/strict';
import { validateHistory, type Operation } from '../../../../src/engine/check/history.ts';
import {
  checkLinearizability,
  LinearizabilityCheck,
  type Budget,
} from '../../../../src/engine/check/linearizability/check.ts';
import type { Model } from '../../../../src/engine/check/linearizability/model.ts';
import {
  casRegister,
  readableSet,
  keyValue,
  type KeyValueInput,
  listAppend,
  queue,
  register,
  type CasInput,
  type Content,
  type ListInput,
  type QueueInput,
  type ReadableSetInput,
  type RegisterInput,
} from '../../../../src/engine/check/linearizability/models.ts';
import { Random } from '../../../../src/engine/sim/random.ts';
import { verify } from './comparison.ts';

let processes = 0;

/** By a process of its own. */
function done<Input, Output>(
  input: Input,
  output: Output,
  invoked: number,
  returned = invoked + 5,
): Operation<Input, Output> {
  return { process: processes++, input, output: returned === Infinity ? undefined : output, invoked, returned };
}

const write = (value: string | number, at: number, until?: number) =>
  done<RegisterInput, Content>({ op: 'write', value }, null, at, until);
const read = (value: Content, at: number, until?: number) =>
  done<RegisterInput, Content>({ op: 'read' }, value, at, until);
const many = <Item>(length: number, make: (id: number) => Item) => Array.from({ length }, (_, id) => make(id));

describe('the linearizability checker', () => {
  it('lets an operation with an unknown outcome take effect at any later time, or never', () => {
    const holds = (first: Content, second: Content) =>
      verify(register, [write(1, 0, Infinity), read(first, 5), read(second, 20)]);
    assert.deepEqual([holds(null, 1), holds(null, null), holds(1, null)], [true, true, false]);
  });

  it('never lets an operation with an unknown outcome take effect before its invocation, wherever the search was before', () => {
    // Both writes happened, but that of 3 can't have come before that of 1, which was read at 8.
    const history = [write(1, 0, Infinity), read(1, 0, 8), write(3, 9, Infinity), read(3, 0, 12), read(1, 30)];
    assert.ok(!verify(register, history));
  });

  it('names the stale read, and the window that shows it', () => {
    const before = many(200, (id) => write(id, id * 10));
    const verdict = checkLinearizability(register, [...before, write('new', 3000), read('new', 3010), read(199, 3020)]);
    assert.ok(verdict.kind === 'violated');
    const { culprit, operations, from, until } = verdict.conflict;
    assert.deepEqual([culprit, operations, from, until], [202, [201, 202], 3010, 3025]);
  });

  it('finds a value that nobody wrote without a search', () => {
    const history = [...many(60, (id) => write(100 + id, 0, Infinity)), read(7, 20, 30)];
    assert.deepEqual(checkLinearizability(register, history, { moves: 1, bytes: 1000 }), {
      kind: 'violated',
      conflict: { part: '', from: 20, until: 30, operations: [60], culprit: 60, anomaly: 'unwritten' },
    });
    assert.equal(checkLinearizability({ ...register, initial: 7 }, [read(7, 20)]).kind, 'linearizable');
  });

  it('copes with an empty text that is appended, and with a read of a set that gives no list', () => {
    const text = (op: 'put' | 'append', value: string, at: number) =>
      done<KeyValueInput, string>({ op, key: 'x', value }, '', at);
    const seen = (output: string) => done<KeyValueInput, string>({ op: 'get', key: 'x' }, output, 30);
    const writes = [text('append', 'a', 0), text('put', '', 10), text('append', '', 20)];
    assert.deepEqual(
      [verify(keyValue, [...writes, seen('')]), verify(keyValue, [...writes, seen('a')])],
      [true, false],
    );
    const reads = [[], null].map((output) => done<ReadableSetInput, number[] | null>({ op: 'read' }, output, 0));
    verify(readableSet, reads);
  });

  // Concurrent enqueues, and no dequeue shows their order, so every permutation has to be tried.
  const permutations = [
    ...many(40, (value) => done<QueueInput, Content>({ op: 'enqueue', value }, null, 0)),
    done<QueueInput, Content>({ op: 'dequeue' }, 'nobody put this in', 20),
  ];
  // Concurrent writes of different values, and a late read that none explains.
  const writes = [...many(60, (id) => write(id, 0)), read('never written', 100)];
  // Each transfer with an unknown outcome is only possible after another one.
  const transfer = (id: number): CasInput => ({ op: 'cas', expected: id % 20, value: (7 * id + 1 + (id >> 3)) % 20 });
  const transfers = [
    ...many(400, (id) => done(transfer(id), null, id, Infinity)),
    write(0, 0, 1),
    read('never written', 1000),
  ];
  /** Without the shortcuts that need no search. */
  const searched = <State, Input, Output>({
    values: _,
    decide: __,
    ...model
  }: Model<State, Input, Output>): Model<State, Input, Output> => model;
  for (const [name, check] of [
    ['enqueues in any order', (budget: Budget) => new LinearizabilityCheck(searched(queue), permutations, budget)],
    ['concurrent writes', (budget: Budget) => new LinearizabilityCheck(searched(register), writes, budget)],
    [
      'compare-and-sets of unknown outcome',
      (budget: Budget) => new LinearizabilityCheck(searched(casRegister), transfers, budget),
    ],
  ] as const) {
    it(`says "undecided" about a history made of ${name} when its moves are used up, stays within its bytes, and never hangs`, () => {
      const bytes = 2_000_000;
      const paused = check({ moves: 300_000, bytes });
      let most = 0;
      let verdict = paused.run(1);
      for (; !verdict; verdict = paused.run(1)) most = Math.max(most, paused.bytes);
      assert.ok(most > bytes / 20 && most <= bytes, `${most} bytes`);
      assert.ok(verdict.kind === 'undecided' && verdict.configurations > 1000);
    });
  }

  describe("doesn't have to try orders that the outputs rule out", () => {
    /** An object with this many clients, each of which does one thing after the other. */
    const long = <State, Input, Output>(
      model: Model<State, Input, Output>,
      input: (id: number) => Input,
      output: (input: Input, state: State) => Output,
      size: number,
    ): Operation<Input, Output>[] => {
      const random = Random.fromSeed(size);
      const free = Array.from({ length: 10 }, () => 0);
      const planned = Array.from({ length: size }, (_, id) => {
        const process = free.indexOf(Math.min(...free));
        const invoked = free[process]! + 1 + random.integer(10);
        const returned = invoked + 1 + random.integer(20);
        free[process] = returned + 1;
        return { id, process, invoked, returned, effect: random.between(invoked, returned), input: input(id) };
      });
      const outputs = new Map<number, Output>();
      let state = model.initial;
      for (const { id, input } of [...planned].sort((a, b) => a.effect - b.effect || a.id - b.id)) {
        outputs.set(id, output(input, state));
        state = model.apply(state, input, undefined)!;
      }
      return planned.map(({ id, process, invoked, returned, input }) => ({
        process,
        invoked,
        returned,
        input,
        output: outputs.get(id),
      }));
    };
    const budget: Budget = { moves: 200_000, bytes: 200_000_000 };

    it('of a queue that is filled and then emptied', () => {
      const history = long(
        queue,
        (id): QueueInput => (id < 500 ? { op: 'enqueue', value: id } : { op: 'dequeue' }),
        ({ op }, state) => (op === 'dequeue' ? (state[0] ?? null) : null),
        1000,
      );
      assert.equal(checkLinearizability(searched(queue), history, budget).kind, 'linearizable');
      // Two dequeues swap their outputs, although one value was in the queue long before the other.
      const [one, other] = [history[950]!, history[990]!];
      const swapped = history.map((operation) =>
        operation === one
          ? { ...one, output: other.output }
          : operation === other
            ? { ...other, output: one.output }
            : operation,
      );
      const verdict = checkLinearizability(searched(queue), swapped, { ...budget, moves: 20_000_000 });
      assert.ok(verdict.kind === 'violated' && verdict.conflict.operations.includes(950));
    });

    it('of a list that is read now and then', () => {
      const history = long(
        listAppend,
        (id): ListInput => (id % 5 === 0 ? { op: 'read', key: 'x' } : { op: 'append', key: 'x', value: id }),
        (_, state) => state,
        600,
      );
      assert.equal(checkLinearizability(searched(listAppend), history, budget).kind, 'linearizable');
    });

    it('of a text that is read now and then', () => {
      const history = long(
        keyValue,
        (id): KeyValueInput =>
          id % 3 === 0
            ? { op: 'get', key: 'x' }
            : { op: id % 50 === 1 ? 'put' : 'append', key: 'x', value: `x ${id} y` },
        ({ op }, state) => (op === 'get' ? state : ''),
        600,
      );
      assert.equal(
        checkLinearizability(searched(keyValue), history, { ...budget, moves: 50_000 }).kind,
        'linearizable',
      );
    });

    it('of a set that is read now and then', () => {
      const history = long(
        readableSet,
        (id): ReadableSetInput => (id % 10 === 0 ? { op: 'read' } : { op: 'add', value: id }),
        ({ op }, state) => (op === 'read' ? state.map((element) => JSON.parse(element) as number) : null),
        600,
      );
      assert.equal(checkLinearizability(searched(readableSet), history, budget).kind, 'linearizable');
    });
  });

  it('looks at every element that a list or a set shows', () => {
    const onList = (input: ListInput, at: number, output: readonly number[] = []) => done(input, output, at);
    const appends = [1, 2].map((value) => onList({ op: 'append', key: 'x', value }, 10 * value));
    const lists = [[1, 2], [3, 2], [1, 3], [2], [1, 2, 3]].map((list) => {
      const reads = [onList({ op: 'read', key: 'x' }, 30, [1, 2]), onList({ op: 'read', key: 'x' }, 40, list)];
      return checkLinearizability(listAppend, [...appends, ...reads]).kind;
    });
    assert.deepEqual(lists, ['linearizable', 'violated', 'violated', 'violated', 'violated']);
    const onSet = done<ReadableSetInput, readonly number[] | null>;
    const adds = [1, 2].map((value) => onSet({ op: 'add', value }, null, 10 * value));
    const sets = [[1, 2], [2, 1], [1, 1], [1], [1, 3], [1, 2, 3]].map(
      (elements) => checkLinearizability(readableSet, [...adds, onSet({ op: 'read' }, elements, 30)]).kind,
    );
    assert.deepEqual(sets, ['linearizable', 'linearizable', 'violated', 'violated', 'violated', 'violated']);
  });

  it("isn't slowed down by operations with unknown outcomes that nobody saw", () => {
    const unknowns = many(200, (id) => write(id, id, Infinity));
    const history = (seen: Content) => [
      ...unknowns,
      write('x', 2000),
      read(150, 2020),
      write('y', 2040),
      read(seen, 2060),
    ];
    const budget = { moves: 1_000_000, bytes: 20_000_000 };
    assert.deepEqual(
      [151, 'y', 150, 'x'].map((seen) => checkLinearizability(register, history(seen), budget).kind),
      ['linearizable', 'linearizable', 'violated', 'violated'],
    );
  });

  it('refuses an impossible history, and names the operation', () => {
    const refuses = (message: RegExp, ...history: Operation<RegisterInput, Content>[]) =>
      assert.throws(() => validateHistory(history.map((operation) => ({ ...operation, process: 0 }))), message);
    refuses(/Operation 0 of process 0 returns at 3, before it is invoked at 5/, read(1, 5, 3));
    refuses(/Process 0 invokes operation 1 at 5, while its last one lasts until 9/, read(1, 0, 9), read(1, 5));
    refuses(/whose outcome it never learned/, read(1, 0, Infinity), read(1, 5));
  });
});
