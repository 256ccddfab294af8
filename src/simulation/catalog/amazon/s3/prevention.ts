/** Remedies for stale reads and lost objects. */
import { S3_PROPERTIES } from './model/properties.ts';
import type { Prevention, Remedy } from '../../kit/definition.ts';
import { referenceOf } from '../../kit/remedies.ts';
import { s3Parameters } from './parameters.ts';

const { reads, durability } = S3_PROPERTIES;

const WITNESS: Remedy = {
  changes: { cache: 0 },
  label: 'with a witness',
  what: 'A front end asks a witness before it trusts what it has cached.',
  why: 'The witness hears of every write, so it knows whether an entry is stale.',
  reference: referenceOf(reads),
};

const IN_ORDER: Remedy = {
  changes: { diskWrites: 1 },
  label: 'with writes in order',
  what: 'A storage node writes a pointer only after what it points to is on disk.',
  why: 'Whenever the power fails, the disk then has either the old state or the new one.',
  reference: referenceOf(durability),
};

export const S3_PREVENTION: Prevention = {
  remedies: ({ values, property }) => [
    ...(property === reads.id ? [WITNESS] : []),
    ...(property === durability.id && s3Parameters(values).diskWrites === 'out of order' ? [IN_ORDER] : []),
  ],
  beyond: ({ property }) =>
    property !== durability.id
      ? undefined
      : {
          text: 'An object survives as long as repairs are faster than losses. Store more shards than a read needs, on disks that don’t fail together, and keep spare capacity for repairs.',
          reference: referenceOf(durability),
        },
};
