/**
 * Infers the order of operations from the outputs of queues, lists, texts and sets. Values that were put in twice are
 * ignored.
 */
import type { History } from '../history.ts';
import { PrecedenceBuilder, type Precedence } from './precedence.ts';

/** Maps each value to the operation that put it in; undefined if several did. */
function writers<Input, Output, Value>(
  history: History<Input, Output>,
  valueOf: (input: Input) => Value | undefined,
): ReadonlyMap<Value, number | undefined> {
  const found = new Map<Value, number | undefined>();
  history.forEach(({ input }, id) => {
    const value = valueOf(input);
    if (value !== undefined) found.set(value, found.has(value) ? undefined : id);
  });
  return found;
}

/**
 * Infers the order of a list's operations from what its reads show.
 * @param appended the value that an operation appends; undefined for a read
 */
export function inferListOrder<Input, Value>(
  history: History<Input, readonly Value[]>,
  appended: (input: Input) => Value | undefined,
): Precedence {
  const order = new PrecedenceBuilder(history.length);
  const appends = writers(history, appended);
  const reads = [...history.keys()].filter(
    (id) => appended(history[id]!.input) === undefined && history[id]!.output !== undefined,
  );
  let longest: number | undefined;
  for (const id of reads)
    if (longest === undefined || history[id]!.output!.length > history[longest]!.output!.length) longest = id;
  if (longest === undefined) return order;
  const list = history[longest]!.output!;
  for (const id of reads) {
    const { length } = history[id]!.output!;
    if (length > 0) order.add(appends.get(list[length - 1]!), id);
    if (length < list.length) order.add(id, appends.get(list[length]!));
  }
  for (let index = 1; index < list.length; index++) order.add(appends.get(list[index - 1]!), appends.get(list[index]!));
  const seen = new Set(list);
  for (const [value, append] of appends) if (!seen.has(value)) order.add(longest, append);
  return order;
}

/**
 * Infers the order of operations on a text that is replaced or appended to. A read shows the last value that was put,
 * and all that was appended since, in order. Nothing is inferred where one value is the beginning of another, since a
 * text could be read in two ways.
 * @param written the value that an operation puts or appends; undefined for a read
 */
export function inferTextOrder<Input>(
  history: History<Input, string>,
  written: (input: Input) => string | undefined,
): Precedence {
  const order = new PrecedenceBuilder(history.length);
  const writes = writers(history, (input) => written(input) || undefined);
  const split = splitterFor([...writes.keys()]);
  if (!split) return order;
  /** The write that followed each write. */
  const next = new Map<number, number>();
  const lasts = new Map<number, number>();
  history.forEach(({ input, output }, id) => {
    if (written(input) !== undefined || output === undefined) return;
    let last: number | undefined;
    for (const value of split(output)) {
      if (!writes.has(value)) break;
      const write = writes.get(value);
      if (last !== undefined && write !== undefined && !next.has(last)) {
        next.set(last, write);
        order.add(last, write);
      }
      last = write;
    }
    if (last !== undefined) lasts.set(id, last);
  });
  for (const [read, last] of lasts) {
    order.add(last, read);
    order.add(read, next.get(last));
  }
  return order;
}

/**
 * Creates a function that splits a text into these values, and a rest that is none of them; undefined if that is
 * ambiguous.
 */
export function splitterFor(values: readonly string[]): ((text: string) => readonly string[]) | undefined {
  const known = new Set(values);
  const lengths = [...new Set(values.map(({ length }) => length))].sort((one, other) => one - other);
  const isAmbiguous = (value: string): boolean =>
    lengths.some((length) => length < value.length && known.has(value.slice(0, length)));
  if (values.some(isAmbiguous)) return undefined;
  return (text) => {
    const parts: string[] = [];
    for (let at = 0; at < text.length;) {
      let part = '';
      for (const length of lengths) if (known.has((part = text.slice(at, at + length)))) break;
      if (!known.has(part)) part = text.slice(at);
      parts.push(part);
      at += part.length;
    }
    return parts;
  };
}

/**
 * Infers the order of operations on a set that only grows. Elements that a read shows were added before it, and the
 * others after it.
 * @param added the element that an operation adds; undefined for a read
 * @param shown the keys of the elements that a read returned
 */
export function inferSetOrder<Input, Output>(
  history: History<Input, Output>,
  added: (input: Input) => string | undefined,
  shown: (output: Output) => readonly string[],
): Precedence {
  const order = new PrecedenceBuilder(history.length);
  const adds = writers(history, added);
  const reads = [...history.keys()].filter(
    (id) => added(history[id]!.input) === undefined && history[id]!.output !== undefined,
  );
  const sets = new Map(reads.map((id) => [id, new Set(shown(history[id]!.output!))]));
  reads.sort((one, other) => sets.get(one)!.size - sets.get(other)!.size);
  const known = new Set<string>();
  // Goes from the smallest reads to the largest. What a larger read shows for the first time was added after all
  // smaller reads.
  let after: number | undefined;
  for (let first = 0, end = 0; first < reads.length; first = end) {
    const { size } = sets.get(reads[first]!)!;
    while (end < reads.length && sets.get(reads[end]!)!.size === size) end++;
    const complete = order.milestone();
    order.add(after, complete);
    for (const element of sets.get(reads[first]!)!) {
      if (known.has(element)) continue;
      known.add(element);
      order.add(after, adds.get(element));
      order.add(adds.get(element), complete);
    }
    const read = order.milestone();
    for (const id of reads.slice(first, end)) {
      order.add(complete, id);
      order.add(id, read);
    }
    after = read;
  }
  for (const [element, add] of adds) if (!known.has(element)) order.add(after, add);
  return order;
}

/**
 * Elements leave a queue in the order in which they entered.
 * @param enqueued the value that an operation enqueues; undefined for a dequeue, whose output is the element or null
 */
export function inferQueueOrder<Input, Value>(
  history: History<Input, Value | null>,
  enqueued: (input: Input) => Value | undefined,
): Precedence {
  const order = new PrecedenceBuilder(history.length);
  const enqueues = writers(history, enqueued);
  const dequeues = new Map<Value, number | undefined>();
  let unknown = 0;
  history.forEach(({ input, output }, id) => {
    if (enqueued(input) !== undefined) return;
    if (output === undefined) unknown++;
    else if (output !== null) dequeues.set(output, dequeues.has(output) ? undefined : id);
  });
  const passages = [...dequeues].flatMap(([value, dequeue]) => {
    const enqueue = enqueues.get(value);
    return enqueue === undefined || dequeue === undefined ? [] : [{ enqueue, dequeue }];
  });
  for (const { enqueue, dequeue } of passages) order.add(enqueue, dequeue);
  keepOrder(
    history,
    passages.map(({ enqueue, dequeue }) => ({ inTime: dequeue, alike: enqueue })),
    order,
  );
  keepOrder(
    history,
    passages.map(({ enqueue, dequeue }) => ({ inTime: enqueue, alike: dequeue })),
    order,
  );
  if (unknown === 0) {
    const left = order.milestone();
    for (const { enqueue } of passages) order.add(enqueue, left);
    for (const [value, enqueue] of enqueues) if (!dequeues.has(value)) order.add(left, enqueue);
  }
  return order;
}

/** If one operation of `inTime` returns before another is invoked, their counterparts come in the same order. */
function keepOrder(
  history: History<unknown, unknown>,
  pairs: readonly { readonly inTime: number; readonly alike: number }[],
  order: PrecedenceBuilder,
): void {
  const byReturn = [...pairs].sort((one, other) => history[one.inTime]!.returned - history[other.inTime]!.returned);
  const byInvocation = [...pairs].sort((one, other) => history[one.inTime]!.invoked - history[other.inTime]!.invoked);
  let returned = 0;
  let milestone: number | undefined;
  for (const { inTime, alike } of byInvocation) {
    for (
      ;
      returned < byReturn.length && history[byReturn[returned]!.inTime]!.returned < history[inTime]!.invoked;
      returned++
    ) {
      const next = order.milestone();
      order.add(milestone, next);
      order.add(byReturn[returned]!.alike, next);
      milestone = next;
    }
    order.add(milestone, alike);
  }
}
