/**
 * Queues, sets, lists and texts hold thousands of elements in each of thousands of states. With the whole history
 * known, a state takes a few numbers. Lists and texts that no read begins with are all the same to a search.
 */
import type { History } from '../history.ts';
import { findFirstIndex } from './bisect.ts';
import { Arrays, Pairs } from './interned.ts';
import type {
  Content,
  KeyValueInput,
  ListInput,
  QueueInput,
  ReadableSetInput,
  SetOutput,
  ModelValue,
} from './model-types.ts';
import type { CompactModel } from './model.ts';

/** Numbers values from 1, in the order in which they are asked for. */
function numbering(): (value: Content) => number {
  const numbers = new Map<Content, number>();
  return (value) => numbers.get(value) ?? numbers.set(value, numbers.size + 1).size;
}

const NEVER_READ = -1;

/** A model of a list whose states are numbers. A list is the pair of its beginning and its last element. */
export function compactList(
  history: History<ListInput, readonly ModelValue[]>,
): CompactModel<number, ListInput, readonly ModelValue[]> {
  const numberOf = numbering();
  const pairs = new Pairs();
  const lists = new Map<readonly ModelValue[], number>();
  for (const { input, output } of history)
    if (input.op === 'read' && output)
      lists.set(
        output,
        output.reduce<number>((list, value) => pairs.of(list, numberOf(value)), 0),
      );
  return {
    initial: 0,
    apply(list, input, output) {
      if (input.op === 'append') return pairs.find(list, numberOf(input.value)) || NEVER_READ;
      return output === undefined || lists.get(output) === list ? list : undefined;
    },
    key: String,
  };
}

/** A text of this length, with which the sorted reads from `first` up to, but not including, `end` begin. */
interface Beginning {
  readonly first: number;
  readonly end: number;
  readonly length: number;
}

export function compactText(history: History<KeyValueInput, string>): CompactModel<Beginning, KeyValueInput, string> {
  const texts = [
    ...new Set(history.flatMap(({ input, output }) => (input.op === 'get' && output !== undefined ? [output] : []))),
  ].sort();
  const initial = { first: 0, end: texts.length, length: 0 };
  const append = ({ first, end, length }: Beginning, value: string): Beginning => {
    const next = (at: number) => texts[at]!.slice(length, length + value.length);
    const from = findFirstIndex(first, end, (at) => next(at) >= value);
    return { first: from, end: findFirstIndex(from, end, (at) => next(at) > value), length: length + value.length };
  };
  return {
    initial,
    apply(text, input, output) {
      if (input.op !== 'get') return append(input.op === 'put' ? initial : text, input.value);
      const { first, end, length } = text;
      return output === undefined || (first < end && output.length === length && output === texts[first])
        ? text
        : undefined;
    },
    key: ({ first, end, length }) => (first < end ? `${first} ${length}` : ''),
  };
}

/** The values from `head` up to, but not including, `tail` in an array that is empty elsewhere. */
interface Waiting {
  readonly values: number;
  readonly head: number;
  readonly tail: number;
}

const EMPTY: Waiting = { values: 0, head: 0, tail: 0 };

export function compactQueue(history: History<QueueInput, Content>): CompactModel<Waiting, QueueInput, Content> {
  const numberOf = numbering();
  // A search for a window starts from any state, and may then enqueue every value again.
  const arrays = new Arrays(2 * history.filter(({ input }) => input.op === 'enqueue').length);
  return {
    initial: EMPTY,
    apply(queue, input, output) {
      const { values, head, tail } = queue;
      if (input.op === 'enqueue')
        return { values: arrays.with(values, tail, numberOf(input.value)), head, tail: tail + 1 };
      if (head === tail) return (output ?? null) === null ? queue : undefined;
      if (output !== undefined && numberOf(output) !== arrays.at(values, head)) return undefined;
      return head + 1 === tail ? EMPTY : { values: arrays.with(values, head, 0), head: head + 1, tail };
    },
    key: ({ values }) => String(values),
    bytesPerState: arrays.bytesPerChange,
  };
}

/** An array with one bit per element. */
interface Members {
  readonly words: number;
  readonly size: number;
}

export function compactSet(
  history: History<ReadableSetInput, SetOutput>,
): CompactModel<Members, ReadableSetInput, SetOutput> {
  const numbers = new Map<Content, number>();
  for (const { input } of history)
    if (input.op === 'add' && !numbers.has(input.value)) numbers.set(input.value, numbers.size);
  const arrays = new Arrays(numbers.size >>> 5);
  const has = ({ words }: Members, element: Content): boolean => {
    const number = numbers.get(element);
    return number !== undefined && (arrays.at(words, number >>> 5) & (1 << (number & 31))) !== 0;
  };
  const flip = (words: number, number: number): number =>
    arrays.with(words, number >>> 5, arrays.at(words, number >>> 5) ^ (1 << (number & 31)));
  const consistsOf = (set: Members, elements: readonly Content[]): boolean =>
    elements.length === set.size && elements.every((each) => has(set, each)) && new Set(elements).size === set.size;
  return {
    initial: { words: 0, size: 0 },
    apply(set, input, output) {
      if (input.op === 'read') return !Array.isArray(output) || consistsOf(set, output) ? set : undefined;
      const does = has(set, input.value) !== (input.op === 'add');
      if ((output ?? does) !== does) return undefined;
      if (input.op === 'contains' || !does) return set;
      return { words: flip(set.words, numbers.get(input.value)!), size: set.size + (input.op === 'add' ? 1 : -1) };
    },
    key: ({ words }) => String(words),
    bytesPerState: arrays.bytesPerChange,
  };
}
