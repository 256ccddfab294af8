/** Finds the setting that could have kept a record from being lost or stored twice. */
import type { Prevention, Remedy } from '../../kit/definition.ts';
import { DELIVERY, DURABILITY, UNCLEAN } from './words.ts';

const REMEDIES: readonly Remedy[] = [
  {
    changes: { acks: 0 },
    label: 'with acks=all',
    what: 'The leader acknowledges a record when every in-sync replica has it.',
    why: 'The next leader is one of them. With acks=1, it may never have seen the record.',
    reference: DURABILITY,
  },
  {
    changes: { minInsyncReplicas: 2 },
    label: 'with min.insync.replicas=2',
    what: 'The leader accepts writes as long as two replicas are in sync.',
    why: 'With 1, an acknowledged record may have a single copy. With 3, one failure stops all writes.',
    reference: DURABILITY,
  },
  {
    changes: { uncleanElection: 0 },
    label: 'without unclean elections',
    what: 'The partition stays offline until a replica with all committed records returns.',
    why: 'Followers truncate whatever their leader lacks.',
    reference: UNCLEAN,
  },
  {
    changes: { idempotence: 0 },
    label: 'with idempotence',
    what: 'The leader recognizes a retry by its sequence number.',
    why: 'A producer that gets no answer can’t tell whether its record is in the log.',
    reference: DELIVERY,
  },
];

export const KAFKA_PREVENTION: Prevention = { remedies: () => REMEDIES };
