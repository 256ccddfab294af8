/**
 * Whatever the order, some writes have certainly taken effect before a read, and some certainly haven't. That finds
 * lost writes in one pass, where a search would have to try every order. It never proves a history right.
 */
import type { History } from '../../history.ts';
import type { Content, CounterInput, ReadableSetInput, SetOutput } from '../model-types.ts';
import { contradiction, Timeline, type Contradiction } from './timeline.ts';

export function refuteCounter(history: History<CounterInput, number | null>): Contradiction | undefined {
  // The sum of fractions depends on their order.
  if (history.some(({ input }) => input.op === 'add' && !Number.isSafeInteger(input.amount))) return undefined;
  const begun = { up: 0, down: 0 };
  const done = { up: 0, down: 0 };
  const doneBefore = new Map<number, typeof done>();
  for (const event of new Timeline(history).events) {
    const id = Math.abs(event) - 1;
    const { input, output } = history[id]!;
    if (input.op === 'add') (event > 0 ? begun : done)[input.amount > 0 ? 'up' : 'down'] += input.amount;
    else if (event > 0) doneBefore.set(id, { ...done });
    else if (typeof output === 'number') {
      const { up, down } = doneBefore.get(id)!;
      if (output < up + begun.down || output > begun.up + down) return contradiction('miscounted', id);
    }
  }
  return undefined;
}

type Write = 'add' | 'remove';

export function refuteSet(history: History<ReadableSetInput, SetOutput>): Contradiction | undefined {
  const timeline = new Timeline(history);
  /** Per element and kind of write, the latest return among those invoked so far. */
  const busyUntil: Record<Write, Map<Content, number>> = { add: new Map(), remove: new Map() };
  /** Per element, the write that decides whether it is there: all writes of the other kind came before it. */
  const settled: Record<Write, Map<Content, number>> = { add: new Map(), remove: new Map() };

  const wrongAbout = (read: number, element: Content, isShown: boolean): Contradiction | undefined => {
    if (isShown && !busyUntil.add.has(element)) {
      const add = history.findIndex(({ input }) => input.op === 'add' && input.value === element);
      return add < 0 ? contradiction('unwritten', read) : contradiction('premature', read, [add]);
    }
    const write = settled[isShown ? 'remove' : 'add'].get(element);
    return write !== undefined && timeline.returned(write) < timeline.invoked(read)
      ? contradiction('stale', read, [write])
      : undefined;
  };

  for (const event of timeline.events) {
    const id = Math.abs(event) - 1;
    const { input, output } = history[id]!;
    if (input.op === 'read') {
      if (event > 0 || !Array.isArray(output)) continue;
      const shown = new Set<Content>(output);
      for (const element of [...shown, ...settled.add.keys()]) {
        const wrong = wrongAbout(id, element, shown.has(element));
        if (wrong) return wrong;
      }
    } else if (input.op === 'contains') {
      const wrong = event < 0 && typeof output === 'boolean' && wrongAbout(id, input.value, output);
      if (wrong) return wrong;
    } else {
      const { op, value } = input;
      const opposite = op === 'add' ? 'remove' : 'add';
      if (event > 0) {
        busyUntil[op].set(value, Math.max(busyUntil[op].get(value) ?? 0, timeline.returned(id)));
        settled[opposite].delete(value);
      } else if ((busyUntil[opposite].get(value) ?? -1) < timeline.invoked(id) && !settled[op].has(value))
        settled[op].set(value, id);
    }
  }
  return undefined;
}
