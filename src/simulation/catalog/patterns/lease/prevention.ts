/** Remedies for a lock that fails to protect the store. */
import { NO_FENCING } from './model/flaws.ts';
import { LEASE_PROPERTIES } from './model/properties.ts';
import type { Remedy } from '../../kit/definition.ts';
import { preventionByRules } from '../../kit/remedies.ts';
import { leaseFlaw } from './parameters.ts';

const { source, section } = NO_FENCING;

const LOOK_LATER: Remedy = {
  changes: { lastLook: 0 },
  label: 'with a check before the write',
  what: 'A client checks the clock right before it writes.',
  why: 'That shortens the time in which it can be too late. No program can make it zero: between the check and the write the process may pause, or the write may be slow to arrive.',
  reference: { source, section },
};

const RENEW: Remedy = {
  changes: { renews: 1 },
  label: 'with renewals',
  what: 'A client whose work takes longer renews its lease.',
  why: 'Work that takes about as long as the lease is often unfinished when the lease expires, and has to start over.',
  reference: { source: 'Gray and Cheriton 1989', section: 'section 2' },
};

export const LEASE_PREVENTION = preventionByRules({
  flawOf: leaseFlaw,
  remedies: [
    // Without fencing, everything depends on the client's own check of the clock.
    ({ values }) => (leaseFlaw(values) === NO_FENCING ? [LOOK_LATER] : []),
    ({ property }) => (property === LEASE_PROPERTIES.progress.id ? [RENEW] : []),
  ],
  beyond: ({ property }) =>
    property !== null
      ? undefined
      : {
          text: 'The lock service is a single point of failure: while it is unreachable, no client gets the lock. A consensus group, such as etcd or ZooKeeper, keeps going as long as a majority is up.',
          reference: { source: 'Burrows 2006', section: 'section 2.2' },
          simulation: 'Raft',
        },
});
