/** The dictionary of Kinesis's inside: one entry for each message, note, timer and role. */
import type { StreamMessage, StreamNote } from '../../../engine/protocols/kinesis-inside/messages.ts';
import { explained, wordsFrom } from '../kit/dictionary.ts';
import { number } from '../kit/vocabulary.ts';
import { recordName } from './steps.ts';
import { roleOf, STREAM_FIELDS } from './view.ts';

const RECORD = number('record', 'The producer’s number for it: 2 for r2, and 0 for the split.');
const SHARD = number('shard', 'The number of the shard.');
const STORED = [RECORD, number('sequence', 'Its sequence number.'), SHARD];

export const STREAM_WORDS = wordsFrom<StreamMessage, StreamNote>({
  source: { source: 'AWS re:Invent 2025, ANT423', section: 'under the hood' },
  roles: {
    leader: 'Believes that it leads the shard.',
    replica: 'Keeps a copy of the shard.',
    consumer: 'A worker of the consuming application.',
  },
  roleOf,
  fields: STREAM_FIELDS,
  messages: {
    put: explained(
      'Writes a record, or splits the shard.',
      'It goes through a front end to the leader. A retry looks like a new record.',
    ),
    stored: {
      title: 'reply',
      ...explained('Acknowledges a put.', 'The record is committed, whether or not the producer finds out.', 'put'),
    },
    'get-records': explained('Polls a shard.', 'The consumer says where to start, since the stream doesn’t remember.'),
    subscribe: explained(
      'Asks for records to be pushed.',
      'With enhanced fan-out, records don’t wait for the next poll.',
    ),
    records: explained('Committed records, in order.', 'Reading removes nothing from the shard.', null),
    lookup: explained('Asks who leads the shard.', 'The front end’s entry is missing, or has expired.'),
    route: explained('An entry of the shard map.', 'The front end uses it until it expires or changes.'),
    leading: explained(
      'A leader reports itself to the shard map.',
      'The map keeps the latest leader, and passes a change on.',
    ),
    replicate: explained('Copies a record to a replica.', 'The replica writes it to disk before it answers.'),
    replicated: {
      ...explained('Confirms a copy.', 'In this model, one replica and the leader are a quorum.'),
      headline: ({ sender, receiver }) => `${receiver} hears that ${sender} has a copy`,
    },
    consensus: explained(
      'A heartbeat, a vote or a repair among the storage nodes.',
      'Multi-Paxos stands in for a protocol that Amazon hasn’t published.',
    ),
    heartbeat: explained(
      'Renews a consumer’s leases, with its checkpoints.',
      'A lease that isn’t renewed goes to the other consumer.',
    ),
    leases: explained(
      'A consumer’s shards, with their checkpoints.',
      'A new owner starts from the checkpoint.',
      'heartbeat',
    ),
    checkpoint: explained(
      'Asks the lease table to save a consumer’s position, and renews its leases.',
      'The table saves a checkpoint only for the shard’s owner.',
    ),
    saved: {
      title: 'checkpoint saved',
      ...explained('Confirms a checkpoint.', 'Without this answer, the consumer sends it again.', 'checkpoint'),
    },
    resharded: explained('Announces the children of a split.', 'Each child needs a lease of its own.'),
  },
  notes: {
    submitted: {
      meaning: 'The producer has something to send.',
      fields: [RECORD],
      happens: ({ record }, node) => [
        `${node} submits ${recordName(record)}`,
        'It sends one request at a time, to keep their order.',
      ],
    },
    'timed-out': {
      meaning: 'A put gets no answer in time.',
      fields: [RECORD],
      happens: ({ record }, node) => [
        `${node} times out on ${recordName(record)}`,
        'Either the request or its reply may have been lost.',
      ],
    },
    'gave-up': {
      meaning: 'The producer has no retries left.',
      fields: [RECORD],
      happens: ({ record }, node) => [
        `${node} gives up on ${recordName(record)}`,
        'It may or may not be in the stream.',
      ],
    },
    committed: {
      meaning: 'The leader commits a record.',
      fields: STORED,
      happens: ({ record }, node) => [
        `${node} commits ${recordName(record)}`,
        'It now survives the loss of any one zone.',
      ],
    },
    acknowledged: {
      meaning: 'The producer gets its reply.',
      fields: STORED,
      happens: ({ record }, node) => [`${node} learns that ${recordName(record)} is stored`, 'It won’t send it again.'],
    },
    processed: {
      meaning: 'A consumer processes a record.',
      fields: STORED,
      happens: ({ record, sequence }, node) => [
        `${node} processes #${sequence}, record ${recordName(record)}`,
        'Delivery is at least once: a producer’s retry repeats a record, and so does a crash before the next checkpoint.',
      ],
    },
    checkpointed: {
      meaning: 'A consumer learns that the lease table has saved its checkpoint.',
      fields: STORED,
      happens: ({ sequence }, node) => [
        `${node} checkpoints #${sequence}`,
        'The lease table has it, so a successor starts after this record.',
      ],
    },
    elected: {
      meaning: 'A storage node becomes the leader.',
      happens: (_, node) => [`${node} becomes the leader`, 'It has learned every committed record from a majority.'],
    },
    'lease-expired': {
      meaning: 'A consumer couldn’t renew its leases in time.',
      happens: (_, node) => [`${node}’s lease expires`, 'It stops reading, because another worker may have the shard.'],
    },
    'got-lease': {
      meaning: 'A consumer gets a shard.',
      fields: [SHARD],
      happens: ({ shard }, node) => [`${node} gets the lease of shard ${shard}`, 'It starts from the last checkpoint.'],
    },
  },
  timers: {
    heartbeat: { meaning: 'A leader or a consumer shows that it is alive.' },
    election: { meaning: 'A replica tries to become the leader.' },
    timeout: { meaning: 'The producer stops waiting for a reply.' },
    expiry: { meaning: 'A front end’s map entry expires.' },
    poll: { meaning: 'A consumer polls, or renews its subscription.' },
    lease: { meaning: 'A consumer’s leases expire.' },
    checkpoint: { meaning: 'A consumer saves its progress.' },
  },
  milestones: {
    committed: () => ({ text: 'commit', tone: 'good' }),
    'timed-out': () => ({ text: 'timeout', tone: 'warning' }),
    'gave-up': () => ({ text: 'put fails', tone: 'bad' }),
    processed: ({ record }) => ({ text: `r${record} processed`, tone: 'active' }),
    checkpointed: () => ({ text: 'checkpoint', tone: 'good' }),
    elected: (_, node) => ({ text: `${node} elected`, tone: 'good' }),
    'lease-expired': () => ({ text: 'lease expires', tone: 'warning' }),
  },
  routine: { messages: ['consensus', 'leading', 'heartbeat', 'leases', 'get-records', 'subscribe'] },
});
