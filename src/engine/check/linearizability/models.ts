/** The objects whose histories can be checked. */
import type { History, Operation } from '../history.ts';
import { compactList, compactQueue, compactSet, compactText } from './compact.ts';
import { decideAppends } from './direct/appends.ts';
import { refuteCounter, refuteSet } from './direct/bounds.ts';
import { decideQueue } from './direct/queue.ts';
import { decideSet } from './direct/set.ts';
import type { DirectResult } from './direct/timeline.ts';
import { inferListOrder, inferQueueOrder, inferSetOrder, inferTextOrder, splitterFor } from './inference.ts';
import type {
  CasInput,
  Content,
  CounterInput,
  KeyValueInput,
  ListInput,
  LockInput,
  MutexInput,
  QueueInput,
  ReadableSetInput,
  RegisterInput,
  SetInput,
  SetOutput,
  UnorderedQueueInput,
  ModelValue,
} from './model-types.ts';
import type { CompactModel, Model, ValueKeys } from './model.ts';
import { PrecedenceBuilder } from './precedence.ts';

/** A read returns the last value written. The output of a write is ignored. */
export const register: Model<Content, RegisterInput, Content> = {
  name: 'register',
  initial: null,
  apply: (state, input, output) => (input.op === 'write' ? input.value : given(output, state) ? state : undefined),
  key: keyOf,
  values: valuesOf,
  observes: ({ op }) => op === 'read',
  overwrites: ({ op }) => op === 'write',
};

/** A compare-and-set returns whether the register held the expected value; if so, it sets the new one. */
export const casRegister: Model<Content, CasInput, Content> = {
  name: 'compare-and-set register',
  initial: null,
  apply(state, input, output) {
    if (input.op === 'write') return input.value;
    if (input.op === 'read') return given(output, state) ? state : undefined;
    const swaps = state === input.expected;
    if (!given(output, swaps)) return undefined;
    return swaps ? input.value : state;
  },
  key: keyOf,
  values: valuesOf,
  observes: ({ op }, output) => op === 'read' || (op === 'cas' && output === false),
};

function valuesOf(input: CasInput, output: Content | undefined): ValueKeys {
  if (input.op === 'read') return output === undefined ? {} : { shown: keyOf(output) };
  if (input.op === 'write') return { put: keyOf(input.value) };
  return { put: keyOf(input.value), ...(output === true && { shown: keyOf(input.expected) }) };
}

/** A store of strings, which are empty before the first write. Each key is an independent part. */
export const keyValue: Model<string, KeyValueInput, string> = {
  name: 'key-value store',
  initial: '',
  apply(state, input, output) {
    if (input.op === 'get') return given(output, state) ? state : undefined;
    return input.op === 'put' ? input.value : state + input.value;
  },
  key: (state) => state,
  observes: ({ op }) => op === 'get',
  overwrites: ({ op }) => op === 'put',
  decide: decideText,
  precedence: (history) => inferTextOrder(history, writtenText),
  compact: compactText,
  partOf: ({ key }) => key,
};

function writtenText(input: KeyValueInput): string | undefined {
  return input.op === 'get' ? undefined : input.value;
}

function decideText(history: History<KeyValueInput, string>): DirectResult | undefined {
  const values = history.map(({ input }) => writtenText(input)).filter((value) => value !== undefined);
  // No read shows an empty value.
  if (values.includes('')) return undefined;
  const shown = history.some(({ input }) => input.op === 'append')
    ? splitterFor(values)
    : (text: string) => (text === '' ? [] : [text]);
  return shown && decideAppends(history, { written: writtenText, replaces: ({ op }) => op === 'put', shown });
}

/** A FIFO queue. Dequeuing from an empty queue returns null. */
export const queue: Model<readonly ModelValue[], QueueInput, Content> = {
  name: 'first-in-first-out queue',
  initial: [],
  apply(state, input, output) {
    if (input.op === 'enqueue') return [...state, input.value];
    return given(output, state[0] ?? null) ? state.slice(1) : undefined;
  },
  key: (state) => JSON.stringify(state),
  values: queuedValues,
  observes: ({ op }, output) => op === 'dequeue' && output === null,
  decide: (history) => decideQueue(history, enqueuedValue),
  precedence: (history) => inferQueueOrder(history, enqueuedValue),
  compact: compactQueue,
};

function enqueuedValue(input: QueueInput): ModelValue | undefined {
  return input.op === 'enqueue' ? input.value : undefined;
}

/**
 * A queue of a broker with several consumers: each message comes out at most once, in any order. Each value is an
 * independent part.
 */
export const unorderedQueue: Model<number, UnorderedQueueInput, null> = {
  name: 'queue without order',
  initial: 0,
  apply(waiting, { op }) {
    if (op === 'enqueue') return waiting + 1;
    if (op === 'miss') return waiting === 0 ? 0 : undefined;
    return waiting > 0 ? waiting - 1 : undefined;
  },
  key: String,
  partOf: ({ value }) => keyOf(value),
};

function queuedValues(input: QueueInput, output: Content | undefined): ValueKeys {
  if (input.op === 'enqueue') return { put: keyOf(input.value) };
  return output === undefined || output === null ? {} : { shown: keyOf(output) };
}

/** Adding and removing return whether they changed the set. Each value is an independent part. */
export const set: Model<boolean, SetInput, boolean> = {
  name: 'set',
  initial: false,
  apply(present, { op }, output) {
    if (op === 'contains') return given(output, present) ? present : undefined;
    const after = op === 'add';
    return given(output, present !== after) ? after : undefined;
  },
  key: String,
  observes: ({ op }, output) => op === 'contains' || output === false,
  partOf: ({ value }) => keyOf(value),
};

/** Acquiring returns whether the lock was free, releasing whether the caller held it. */
export const lock: Model<Content, LockInput, boolean> = {
  name: 'lock',
  initial: null,
  apply(holder, input, output) {
    const does = input.op === 'acquire' ? holder === null : holder === input.holder;
    if (!given(output, does)) return undefined;
    if (!does) return holder;
    return input.op === 'acquire' ? input.holder : null;
  },
  key: keyOf,
  observes: (_, output) => output === false,
};

/** Adding returns the new value. An output of null isn't checked. */
export const counter: Model<number, CounterInput, number | null> = {
  name: 'counter',
  initial: 0,
  apply(state, input, output) {
    const after = input.op === 'add' ? state + input.amount : state;
    return output === null || given(output, after) ? after : undefined;
  },
  key: String,
  observes: ({ op }) => op === 'read',
  refute: refuteCounter,
};

/** Lists by key, each an independent part. A read returns everything appended, in order. */
export const listAppend: Model<readonly ModelValue[], ListInput, readonly ModelValue[]> = {
  name: 'list-append',
  initial: [],
  apply(state, input, output) {
    if (input.op === 'append') return [...state, input.value];
    return output === undefined || sameItems(output, state) ? state : undefined;
  },
  key: (state) => JSON.stringify(state),
  observes: ({ op }) => op === 'read',
  decide: (history) => decideAppends(history, { written: appendedValue, replaces: () => false, shown: (list) => list }),
  precedence: (history) => inferListOrder(history, appendedValue),
  compact: compactList,
  partOf: ({ key }) => key,
};

function appendedValue(input: ListInput): ModelValue | undefined {
  return input.op === 'append' ? input.value : undefined;
}

/**
 * A set that is read as a whole: a read returns its elements in any order. Otherwise like `set`, but an output of null
 * isn't checked.
 */
export const readableSet: Model<readonly string[], ReadableSetInput, SetOutput> = {
  name: 'set that is read as a whole',
  initial: [],
  apply(state, input, output) {
    if (input.op === 'read')
      return Array.isArray(output) && !sameItems((output as readonly Content[]).map(keyOf).sort(), state)
        ? undefined
        : state;
    const element = keyOf(input.value);
    const present = state.includes(element);
    const does = input.op === 'contains' ? present : present !== (input.op === 'add');
    if (output !== null && !given(output, does)) return undefined;
    if (input.op === 'contains' || !does) return state;
    return input.op === 'add' ? [...state, element].sort() : state.filter((other) => other !== element);
  },
  key: (state) => state.join(),
  observes: ({ op }, output) => op === 'read' || op === 'contains' || output === false,
  decide: (history) =>
    onlyGrows(history) ? decideSet(history, (input) => (input.op === 'add' ? input.value : undefined)) : undefined,
  precedence: (history) =>
    onlyGrows(history) ? inferSetOrder(history, addedElement, shownElements) : new PrecedenceBuilder(history.length),
  refute: refuteSet,
  compact: compactSet,
};

function onlyGrows(history: History<ReadableSetInput, SetOutput>): boolean {
  return history.every(({ input, output }) => input.op === 'add' || (input.op === 'read' && output !== null));
}

function addedElement(input: ReadableSetInput): string | undefined {
  return input.op === 'add' ? keyOf(input.value) : undefined;
}

function shownElements(output: SetOutput): readonly string[] {
  return typeof output === 'object' && output !== null ? output.map(keyOf) : [];
}

/** A lock that anybody may release: acquiring returns whether it was free, releasing whether it was held. */
export const mutex: Model<boolean, MutexInput, boolean> = {
  name: 'mutex',
  initial: false,
  apply(held, { op }, output) {
    const after = op === 'acquire';
    return given(output, held !== after) ? after : undefined;
  },
  key: String,
  observes: (_, output) => output === false,
};

export interface Keyed<Input> {
  readonly key: string;
  readonly input: Input;
}

/** Many objects of one kind, identified by keys. Each is an independent part. */
export function keyed<State, Input, Output>(model: Model<State, Input, Output>): Model<State, Keyed<Input>, Output> {
  return {
    name: `${model.name} by key`,
    initial: model.initial,
    apply: (state, { input }, output) => model.apply(state, input, output),
    key: (state) => model.key(state),
    observes: ({ input }, output) => model.observes?.(input, output) ?? false,
    overwrites: ({ input }) => model.overwrites?.(input) ?? false,
    ...(model.values && {
      values: ({ input }: Keyed<Input>, output: Output | undefined) => model.values!(input, output),
    }),
    ...(model.decide && {
      decide: (history: History<Keyed<Input>, Output>) => model.decide!(history.map(withoutKey)),
    }),
    ...(model.refute && {
      refute: (history: History<Keyed<Input>, Output>) => model.refute!(history.map(withoutKey)),
    }),
    ...(model.precedence && {
      precedence: (history: History<Keyed<Input>, Output>) => model.precedence!(history.map(withoutKey)),
    }),
    ...(model.compact && {
      compact: (history: History<Keyed<Input>, Output>) => compactKeyed(model.compact!(history.map(withoutKey))),
    }),
    partOf: ({ key, input }) => (model.partOf ? JSON.stringify([key, model.partOf(input)]) : key),
  };
}

function withoutKey<Input, Output>(operation: Operation<Keyed<Input>, Output>): Operation<Input, Output> {
  return { ...operation, input: operation.input.input };
}

function compactKeyed<Input, Output>({
  apply,
  ...rest
}: CompactModel<unknown, Input, Output>): CompactModel<unknown, Keyed<Input>, Output> {
  return { ...rest, apply: (state, { input }, output) => apply(state, input, output) };
}

function given<Output>(output: Output | undefined, expected: Output): boolean {
  return output === undefined || output === expected;
}

function sameItems(one: readonly ModelValue[], other: readonly ModelValue[]): boolean {
  return one.length === other.length && one.every((item, index) => item === other[index]);
}

/** Converts a value to a key. JSON keeps the number 1 and the text "1" apart. */
function keyOf(value: Content): string {
  return JSON.stringify(value);
}
