/** The moment at which an order has broken a rule, and the events that a diagnosis can cite from there. */
import type { Evidence, Grading, RecordedEvent } from 'dsim/grading';
import {
  cite,
  citeMiss,
  findEvents,
  findLast,
  mentions,
  type Explanation,
  type Found,
} from '../../../../../shared-tests/patterns/evidence.ts';
import type { Attempt, Caller, Instant, Order } from './order.ts';

export interface Finding extends Explanation {
  readonly values?: { readonly expected: unknown; readonly actual: unknown };
}

export interface Scene extends Instant {
  readonly t: Grading;
  readonly order: Order;
  /** Whether other orders that the test has placed share the store. */
  readonly hasOthers: boolean;
  /** The first command for an order that nobody has placed. */
  readonly stray: Attempt | undefined;
}

/** A call has no event of its own yet if the failure comes before its first wait. Then it is the latest call. */
export function findCall({ t }: Scene, caller: Caller): Found {
  return caller.event ?? findLast(t, 'call');
}

/** Finds the order's writes between two events. Among several orders, those are the writes that name it. */
export function findWrites({ t, order, hasOthers }: Scene, after?: Found, before?: Found): RecordedEvent[] {
  return findEvents(t, 'write', after, before).filter(
    ({ name, value }) => !hasOthers || mentions([name, value], order.name),
  );
}

/** Finds the last saved write that took the order out of a stored value, and the write that it replaced. */
export function findRemoval({
  t,
  order,
}: Scene): { readonly listed: RecordedEvent; readonly removed: RecordedEvent } | undefined {
  const writes = findEvents(t, 'write').filter(({ isLost }) => !isLost);
  for (const key of new Set(writes.map(({ name }) => name))) {
    const own = writes.filter(({ name }) => name === key);
    const index = own.findLastIndex(({ value }) => mentions(value, order.name));
    if (index >= 0 && own[index + 1]) return { listed: own[index]!, removed: own[index + 1]! };
  }
  return undefined;
}

/** Cites the order's last write that survived the crash before an event, and a read after it that found nothing. */
export function citeSavedState(scene: Scene, event?: Found): Evidence[] {
  const crash = findEvents(scene.t, 'crash', undefined, event).at(-1);
  const saved = crash ? findWrites(scene, undefined, crash).filter(({ isLost }) => !isLost) : [];
  const write = saved.findLast(({ name }) => mentions(name, scene.order.name)) ?? saved.at(-1);
  return [cite.context(write, 'last saved before the crash'), cite.plain(crash), citeMiss(scene.t, crash, event)];
}
