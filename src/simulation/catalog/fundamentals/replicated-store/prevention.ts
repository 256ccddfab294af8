/** What the operator of a replicated store could have chosen differently, and what each choice costs. */
import { STORE_PROPERTIES } from './model/properties.ts';
import {
  ASYNCHRONOUS_LEADER,
  DYNAMODB_EVENTUAL,
  DYNAMODB_STRONG,
  GLOBAL_TABLE_EVENTUAL,
  GLOBAL_TABLE_STRONG,
  LAST_WRITER_WINS,
  MAJORITY,
  QUORUM,
  S3_BEFORE,
  S3_SINCE,
  STORES,
  SYNCHRONOUS_LEADER,
  VERSION_VECTORS,
  type StoreKind,
} from './model/stores.ts';
import type { Prevention, Remedy, Values } from '../../kit/definition.ts';
import { referenceOf } from '../../kit/remedies.ts';
import { HANDOFFS, storeOf } from './parameters.ts';

const { consistency, availability, durability } = STORE_PROPERTIES;

interface Choice extends Omit<Remedy, 'reference' | 'changes'> {
  readonly changes: Values | ((values: Values) => Values);
  /** The stores whose operators have this choice. */
  readonly of: readonly StoreKind[];
}

const store = (kind: StoreKind): Values => ({ store: STORES.indexOf(kind) });

const ASK_A_MAJORITY: Choice = {
  of: [ASYNCHRONOUS_LEADER, SYNCHRONOUS_LEADER, QUORUM, LAST_WRITER_WINS, VERSION_VECTORS],
  changes: store(MAJORITY),
  label: 'with majorities',
  what: 'Let a majority of the replicas agree on every read and write.',
  why: 'Any two majorities share a replica, and no clock decides. But each request waits for another region, and a replica that is cut off can’t answer.',
};

const STRONG_GLOBAL_TABLE: Choice = {
  of: [GLOBAL_TABLE_EVENTUAL],
  changes: store(GLOBAL_TABLE_STRONG),
  label: 'with strong consistency',
  what: 'Create the global table with strong consistency.',
  why: 'A write then waits for a second region, and a region that is cut off can’t write.',
};

const CHOICES: Readonly<Record<string, readonly Choice[]>> = {
  [consistency.id]: [
    {
      of: [QUORUM],
      changes: ({ copies = 0, regions = 0, writeQuorum = 0, readQuorum = 0 }) => ({
        readQuorum: Math.max(readQuorum, Math.min(copies, regions) - writeQuorum + 1),
      }),
      label: 'with R + W > N',
      what: 'Raise the read quorum so that R + W > N.',
      why: 'Every read then asks a replica that has the latest confirmed write. It also waits longer, and needs more replicas to be up.',
    },
    {
      of: [QUORUM],
      changes: ({ handoff = 0 }) => ({ handoff: Math.min(handoff, HANDOFFS.indexOf('hinted')) }),
      label: 'with a strict quorum',
      what: 'Don’t let stand-ins count for W.',
      why: 'Reads never ask the stand-ins. Without them, a write fails while it can’t reach W of the key’s own replicas.',
    },
    {
      of: [DYNAMODB_EVENTUAL],
      changes: store(DYNAMODB_STRONG),
      label: 'with strongly consistent reads',
      what: 'Ask for a strongly consistent read.',
      why: 'It goes to the leader, and fails while the leader can’t be reached.',
    },
    {
      of: [S3_BEFORE],
      changes: store(S3_SINCE),
      label: 'with a checked cache',
      what: 'Check whether a cached entry is stale before using it.',
      why: 'S3 has done that since December 2020.',
    },
    STRONG_GLOBAL_TABLE,
    ASK_A_MAJORITY,
  ],
  [availability.id]: [
    {
      of: [ASYNCHRONOUS_LEADER, SYNCHRONOUS_LEADER, DYNAMODB_EVENTUAL, DYNAMODB_STRONG],
      changes: { failover: 0 },
      label: 'with failover',
      what: 'Let a majority replace a silent leader.',
      why: 'Writes work again after a second or two, but only where the new leader can be reached.',
    },
    {
      of: [SYNCHRONOUS_LEADER],
      changes: store(MAJORITY),
      label: 'with majorities',
      what: 'Wait for a majority of the replicas, not for all of them.',
      why: 'A minority may then be down, and every confirmed write is still on more than one disk.',
    },
    {
      of: [QUORUM],
      changes: { readQuorum: 1, writeQuorum: 1 },
      label: 'with R = W = 1',
      what: 'Wait for a single replica: R = W = 1.',
      why: 'A region that is cut off keeps working, but its reads may miss the latest write.',
    },
    {
      of: [GLOBAL_TABLE_STRONG],
      changes: store(GLOBAL_TABLE_EVENTUAL),
      label: 'with eventual consistency',
      what: 'Create the global table with eventual consistency.',
      why: 'Every region keeps taking writes. If two write the same item, one of the writes is lost.',
    },
    {
      of: [ASYNCHRONOUS_LEADER, SYNCHRONOUS_LEADER, MAJORITY, DYNAMODB_EVENTUAL, DYNAMODB_STRONG],
      changes: store(LAST_WRITER_WINS),
      label: 'with writes at every replica',
      what: 'Use a store in which every replica answers by itself.',
      why: 'It needs no coordination. But reads may be stale, and if two replicas take writes to the same key, one of them is lost.',
    },
  ],
  [durability.id]: [
    {
      of: [ASYNCHRONOUS_LEADER],
      changes: store(SYNCHRONOUS_LEADER),
      label: 'with synchronous replication',
      what: 'Confirm a write only once the other replicas have it.',
      why: 'The next leader then has every confirmed write. But each write waits for the slowest replica.',
    },
    {
      of: [LAST_WRITER_WINS],
      changes: store(VERSION_VECTORS),
      label: 'with version vectors',
      what: 'Order writes by causality, not by wall clock.',
      why: 'If two writes are concurrent, the store keeps both as siblings, and the application has to merge them.',
    },
    STRONG_GLOBAL_TABLE,
    ASK_A_MAJORITY,
  ],
};

export const STORE_PREVENTION: Prevention = {
  remedies({ values, property }) {
    const broken = [consistency, availability, durability].find(({ id }) => id === property);
    if (!broken) return [];
    return CHOICES[broken.id]!.filter(({ of }) => of.includes(storeOf(values))).map(
      ({ changes, label, what, why }) => ({
        changes: typeof changes === 'function' ? changes(values) : changes,
        label,
        what,
        why,
        reference: referenceOf(broken),
      }),
    );
  },
  beyond({ values, property }) {
    if (property === availability.id)
      return {
        text: 'No store answers every request in time. A client that gets no answer can retry, with the same idempotency key, so its request counts only once.',
        reference: referenceOf(availability),
      };
    if (property !== consistency.id || !storeOf(values).updates) return undefined;
    return {
      text: 'Replicas that merge their changes later can’t look like a single copy. Where a decision needs the latest state, let one leader or a majority make it.',
      reference: referenceOf(consistency),
    };
  },
};
