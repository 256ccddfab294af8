/** Finds the writes and the calls of `publish` that show what has become of an order. */
import type { Evidence, Grading, RecordedEvent } from 'dsim/grading';
import { cite, findEvents, mentions, type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import type { Entry } from './ledger.ts';

/** Cites how an order was saved, how its message left the store, and its last attempts. */
export function citeOrder(t: Grading, entry: Entry): Evidence[] {
  const { order, call, attempts } = entry;
  const saves = findSaves(t, entry);
  const removal = findRemoval(t, entry);
  const saved = saves.findLast(({ name }) => name === removal?.name) ?? saves.at(-1);
  const answer = attempts.findLast(({ request }) => request.end)?.request.end;
  return [
    saved ? cite.context(saved, `saved ${order.id}`) : cite.context(call?.event, `places ${order.id}`),
    ...attempts.slice(-2).map(({ request }) => cite.context(request, `published ${order.id}`)),
    cite.context(answer, answer?.error === undefined ? `${order.id} is ${String(answer?.value)}` : 'timed out'),
    removal?.isLost
      ? cite.context(removal, `removed ${order.id}, lost in the crash`)
      : cite.cause(removal, `wrote this without ${order.id}`),
    cite.plain(attempts.length === 0 ? findAnswerBefore(t, entry, removal) : undefined),
  ];
}

/** Finds the first write that took an order out of a key in which `place` had saved it. */
export function findRemoval(t: Grading, entry: Entry): Found {
  const saves = findSaves(t, entry);
  return findEvents(t, 'write', saves[0]).find(
    (write) =>
      saves.some(({ name, index }) => name === write.name && index < write.index) &&
      !mentions(write.value, entry.order.id),
  );
}

/** Finds the answer of a `publish` that began before an order was placed, if a write followed it at once. */
export function findAnswerBefore(t: Grading, { call }: Entry, write: Found): Found {
  if (!write || !call?.event) return undefined;
  const placed = call.event.index;
  return findEvents(t, 'response', call.event, write).findLast(
    ({ start, at }) => start!.index < placed && at === write.at,
  );
}

/** Finds the writes of an order while its `place` was running. */
function findSaves(t: Grading, { order, call }: Entry): RecordedEvent[] {
  if (!call?.event) return [];
  const end = call.event.end ?? findEvents(t, 'crash', call.event)[0];
  const writes = findEvents(t, 'write', call.event, end).filter(({ value }) => mentions(value, order.id));
  // Other calls may write the same key again meanwhile.
  return writes.filter(({ name }, index) => writes.findIndex((write) => write.name === name) === index);
}
