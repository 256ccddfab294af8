/** The valid orders of an ordering question. Items are numbered from 0, as the author lists them. */
import type { Question } from '../pack/model.ts';

type Ordering = Pick<Extract<Question, { kind: 'order' }>, 'items' | 'sequences'>;

/** A valid order that follows the given one wherever it can. It equals the given one exactly if that is valid. */
export function correctOrder({ items, sequences }: Ordering, given: readonly number[]): number[] {
  if (!sequences) return [...items.keys()];
  const mustPrecede = (earlier: number, later: number): boolean =>
    earlier < later && sequences.some((sequence) => sequence.includes(earlier + 1) && sequence.includes(later + 1));
  const waiting = [...given];
  const order: number[] = [];
  while (waiting.length > 0) {
    const ready = waiting.findIndex((item) => !waiting.some((other) => mustPrecede(other, item)));
    order.push(...waiting.splice(ready, 1));
  }
  return order;
}
