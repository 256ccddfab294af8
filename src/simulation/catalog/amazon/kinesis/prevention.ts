/** The remedy for records that are handled out of order. */
import { KINESIS_PROPERTIES } from './model/properties.ts';
import type { Prevention, Remedy } from '../../kit/definition.ts';
import { referenceOf } from '../../kit/remedies.ts';

const { order } = KINESIS_PROPERTIES;

const PARENTS_FIRST: Remedy = {
  changes: { children: 0 },
  label: 'with parents first',
  what: 'Consumers finish a parent shard before they read its children.',
  why: 'After a split or a merge, the older records of a key are still in the parent.',
  reference: referenceOf(order),
};

export const KINESIS_PREVENTION: Prevention = {
  remedies: ({ property }) => (property === order.id ? [PARENTS_FIRST] : []),
};
