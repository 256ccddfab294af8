/** Finds the setting that could have kept an order from being lost, duplicated or overtaken. */
import type { Prevention, Remedy } from '../../kit/definition.ts';

/** For each setting that can break a rule, the value that follows it, which is the first choice. */
const REMEDIES: readonly Remedy[] = [
  {
    changes: { publishing: 0 },
    label: 'with an outbox',
    what: 'The producer saves the order and its message in one transaction, and a relay publishes the message.',
    why: 'A crash can come between the two halves of a dual write, in either order.',
    reference: { source: 'Morling 2019', section: '“The Outbox Pattern”' },
  },
  {
    changes: { acknowledge: 0 },
    label: 'with later acknowledgments',
    what: 'A consumer acknowledges an order when its result is saved.',
    why: 'Once an order is acknowledged, the broker never delivers it again.',
    reference: { source: 'Apache Kafka documentation', section: '“Message Delivery Semantics”' },
  },
  {
    changes: { duplicates: 0 },
    label: 'with a unique key in the database',
    what: 'The database rejects a second result for the same order.',
    why: 'At-least-once delivery produces duplicates. Only the database, where all results arrive, can detect them.',
    reference: { source: 'Apache Kafka documentation', section: '“Message Delivery Semantics”' },
  },
  {
    changes: { ordering: 0 },
    label: 'with an ordering key',
    what: 'The orders of one customer wait for each other.',
    why: 'Otherwise, an order that is redelivered is overtaken by the next one.',
    reference: { source: 'Amazon SQS Developer Guide', section: '“FIFO delivery logic”' },
  },
];

export const MESSAGING_PREVENTION: Prevention = {
  remedies: () => REMEDIES,
};
