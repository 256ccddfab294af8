/** Which of the boxes that a flow writes a record to count in the end. */
import type { FlowStep } from '../../../shared/contract/flow.ts';

export interface Places {
  /** The boxes that keep the record. All of them have to be right. */
  readonly sources: readonly string[];
  /** Caches and indexes, which have to agree with the first source. */
  readonly copies: readonly string[];
}

const CONDITIONAL: ReadonlySet<string> = new Set(['update', 'hold', 'confirm', 'write if unchanged']);
const COPYING: ReadonlySet<string> = new Set(['copy', 'copy if newer', 'invalidate']);

/**
 * A volatile box that is changed conditionally before the durable one is a filter, as a counter in Redis is that turns
 * the crowd away. It can only cause needless refusals, so it isn't judged.
 * @param steps those on one record, in the order of the flow
 */
export function findSourcesAndCopies(steps: readonly FlowStep[], isDurable: (box: string) => boolean): Places {
  const changes = steps.filter(({ action }) => action === 'write' || CONDITIONAL.has(action) || COPYING.has(action));
  const firsts = changes.filter(({ box }, index) => changes.findIndex((each) => each.box === box) === index);
  const stores = firsts.filter(({ action }) => !COPYING.has(action));
  const durable = stores.filter(({ box }) => isDurable(box!));
  const sources = durable.length > 0 ? durable : stores;
  const isFilter = (first: FlowStep): boolean =>
    CONDITIONAL.has(first.action) && firsts.indexOf(first) < firsts.indexOf(sources[0]!);
  const copies = firsts.filter((first) => !sources.includes(first) && !isFilter(first));
  return { sources: sources.map(({ box }) => box!), copies: copies.map(({ box }) => box!) };
}
