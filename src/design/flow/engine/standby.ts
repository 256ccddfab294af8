/**
 * A failover to a synchronous standby. Nothing that was confirmed is lost, but every connection breaks: open
 * transactions are aborted, the locks of sessions are gone, and the reply to a commit may never arrive.
 */
import type { FlowEvent } from './events.ts';
import type { FlowProgram } from './program.ts';
import type { Attempt, World } from './world.ts';

/** The boxes that can fail over to a standby in a program's runs. */
export const standbysIn = ({ stores, faults, tables }: FlowProgram): readonly string[] =>
  faults.includes('failover')
    ? [...new Set(tables.map(({ box }) => box))].filter((box) => stores.get(box)!.hasStandby)
    : [];

export const isLosslessFailover = (event: FlowEvent): boolean =>
  event.fault === 'failover' && (event.kind !== 'failover' || event.writes === 0);

/** Whether the attempt has a transaction or a lock that ends with its connection to the box. */
export const dependsOn = ({ transactions, locks }: Attempt, box: string): boolean =>
  transactions.some((each) => each.box === box && !each.isAborted) || locks.some((each) => each.box === box);

/**
 * Breaks the connections to a box. Each attempt that depends on one gets an error at its next statement there.
 * @param mover the attempt that is making the move, which is changed in place
 */
export function disconnect(world: World, box: string, mover?: Attempt): void {
  world.attempts = world.attempts.map((each) => {
    if (!dependsOn(each, box)) return each;
    return Object.assign(each === mover ? each : { ...each }, {
      transactions: each.transactions.filter((transaction) => transaction.box !== box),
      locks: each.locks.filter((lock) => lock.box !== box),
      disconnected: box,
    });
  });
}
