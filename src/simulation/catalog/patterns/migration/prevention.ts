/** Remedies that could have kept customers from seeing old data. */
import { MIGRATION_PROPERTIES } from './model/properties.ts';
import type { Prevention, Remedy } from '../../kit/definition.ts';
import { referenceOf } from '../../kit/remedies.ts';

const COMPARE_VERSIONS: Remedy = {
  changes: { copies: 1 },
  label: 'comparing versions',
  what: 'Before a table takes a copy, it checks whether its own row is newer.',
  why: 'Copies are made at one moment and written at another. In between, a customer may have changed the row.',
  reference: { source: 'Fidalgo 2021', section: 'Backfilling old data' },
};

export const MIGRATION_PREVENTION: Prevention = {
  remedies: ({ property }) => (property === MIGRATION_PROPERTIES.outdated.id ? [COMPARE_VERSIONS] : []),
  beyond: () => ({
    text: 'Take one step at a time. Before the next one, check that every server runs the same release and that the two tables agree. Then start with one canary server, so you can roll back.',
    reference: referenceOf(MIGRATION_PROPERTIES.missing),
  }),
};
