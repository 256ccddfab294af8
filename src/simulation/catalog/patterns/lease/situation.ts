/** Says who has the lock according to the lock service, and what an outage means for it. */
import { LeaseClient } from './model/client.ts';
import { LockService } from './model/lock-service.ts';
import type { LeaseMessage } from './model/messages.ts';
import { LOCK_SERVICE, STORE } from './model/system.ts';
import type { Narration, TracedMoment } from '../../kit/definition.ts';
import { findOutage } from '../../kit/outages.ts';
import { toNarration } from '../../kit/situation.ts';
import { historyAt } from './history.ts';
import { lastWrite } from './view.ts';

type Moment = TracedMoment<LeaseMessage>;

export function situationOfLease(moment: Moment): Narration | undefined {
  const { simulator, nameOf } = moment;
  const service = findOutage(moment, [LOCK_SERVICE]);
  if (service)
    return toNarration(
      `${service.clause}, so no lease is granted or renewed`,
      'A lease that it has already granted is valid until it expires. Real lock services are replicated to survive this.',
    );
  const store = findOutage(moment, [STORE]);
  if (store)
    return toNarration(
      `${store.clause}, so no client can read or write the count`,
      'The lock service doesn’t know that, so a lease can run out while its holder waits.',
    );
  const { life } = simulator.nodes[LOCK_SERVICE]!;
  if (!(life instanceof LockService)) return undefined;
  const { holder } = life.state;
  if (!holder) return describeFreeLock(moment);
  if (holder.kind === 'unknown')
    return toNarration(
      `${nameOf(LOCK_SERVICE)} waits out old leases`,
      'It forgot the holder in its crash, so it grants nothing for one lease term.',
    );
  const outage = findOutage(moment, [holder.client], [LOCK_SERVICE, STORE]);
  return toNarration(
    `The lock is leased to ${nameOf(holder.client)}, with token ${holder.token}`,
    outage
      ? `${outage.clause}, but the service can’t tell. Without a release, the lock is free again when the lease expires.`
      : 'No other client gets the lock until it is released, or the lease expires.',
  );
}

function describeFreeLock(moment: Moment): Narration {
  const { nodes } = moment.simulator;
  const title = `The lock is free, and the count is ${lastWrite(nodes[STORE]!.disk)?.value ?? 0}`;
  const { hasLostUpdate, increments } = historyAt(moment);
  if (hasLostUpdate)
    return toNarration(title, `It should be ${increments.size}: one client has overwritten another’s update.`);
  const late = nodes.find(({ life }) => life instanceof LeaseClient && 'token' in life.state.phase);
  if (late)
    return toNarration(title, `${late.label} is still in the middle of a job, although the lease for it is over.`);
  const outage = findOutage(
    moment,
    nodes.flatMap(({ id, kind }) => (kind === 'client' ? id : [])),
    [LOCK_SERVICE],
  );
  return toNarration(
    title,
    `${outage ? `${outage.clause}, and holds no lease. ` : ''}The next request that reaches the service gets the lock.`,
  );
}
