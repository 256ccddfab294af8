/** Finds reads of values that nobody wrote. A lookup is enough for that; it needs no search for an order. */
import type { History } from '../history.ts';
import type { Model } from './model.ts';

/** Finds the first operation that returned a value that nobody wrote; undefined if there is none. */
export function findUnwritten<State, Input, Output>(
  model: Pick<Model<State, Input, Output>, 'initial' | 'key' | 'values'>,
  history: History<Input, Output>,
): number | undefined {
  if (!model.values) return undefined;
  const values = history.map(({ input, output }) => model.values!(input, output));
  const there = new Set([model.key(model.initial), ...values.map(({ put }) => put)]);
  const found = values.findIndex(({ shown }) => shown !== undefined && !there.has(shown));
  return found < 0 ? undefined : found;
}
