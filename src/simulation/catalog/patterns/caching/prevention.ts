/** Finds what could have kept a stale value out of the cache, or prevented the loss of a write. */
import { CACHING_PROPERTIES } from './model/properties.ts';
import type { Prevention, Remedy } from '../../kit/definition.ts';
import { cachingParameters } from './parameters.ts';

const LEASES: Remedy = {
  changes: { leases: 1 },
  label: 'with leases',
  what: 'A reader that misses gets a lease, and each write of the key revokes it.',
  why: 'The cache can’t know how old a value is. But it knows whether the key was written after the reader had missed it.',
  reference: { source: 'Nishtala et al. 2013', section: 'section 3.2.1' },
};

const WRITE_THROUGH: Remedy = {
  changes: { policy: 1 },
  label: 'with write-through',
  what: 'The cache updates the database before it confirms a write.',
  why: 'Until the database has a write, it is only in the memory of one machine.',
  reference: { source: 'Kleppmann 2017', section: 'chapter 7, Durability' },
};

export const CACHING_PREVENTION: Prevention = {
  remedies: ({ values, property }) => [
    ...(property === CACHING_PROPERTIES.fresh.id ? [LEASES] : []),
    ...(cachingParameters(values).writes === 'write-behind' ? [WRITE_THROUGH] : []),
  ],
};
