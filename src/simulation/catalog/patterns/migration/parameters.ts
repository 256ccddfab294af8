/** The parameters of a move to a new table. */
import { RELEASES } from './model/releases.ts';
import type { MigrationParameters } from './model/system.ts';
import { choice, count, readerOf, SEED_PARAMETER } from '../../kit/common-parameters.ts';
import type { Values } from '../../kit/definition.ts';
import { LATENCY_PARAMETERS, networkOf } from '../../kit/network-parameters.ts';
import { RELEASE_MEANINGS } from './releases.ts';

export const MIGRATION_PARAMETERS = [
  count('load', 'Pages per second', 'Pages that customers open. A quarter of the subscriptions get half of them.', {
    initial: 60,
    range: [0, 1_000],
    step: 10,
  }),
  count('changes', 'Changes per second', 'How often customers change their subscriptions.', {
    initial: 3,
    range: [0, 50],
  }),
  count('rows', 'Rows', 'How many subscriptions there are. Each has a row.', { initial: 12, range: [1, 40] }),
  choice(
    'release',
    'Release',
    'What all application servers run at the start.',
    RELEASES.map((release) => [release.name, RELEASE_MEANINGS[release.name], release]),
  ),
  choice('newTable', 'New table', 'What the new table has when the run begins.', [
    ['empty', 'Nothing yet.'],
    ['complete', 'All rows, as after a backfill.'],
  ]),
  choice('copies', 'On conflict', 'What a table does with a copy of a row that it already has.', [
    ['replace the row', 'The last write to arrive wins.'],
    ['compare versions', 'A conditional write: a copy that is older than the row is ignored.'],
  ]),
  count('pace', 'Backfill rate', 'How many rows the backfill copies in a second.', {
    initial: 4,
    range: [1, 100],
  }),
  ...LATENCY_PARAMETERS,
  SEED_PARAMETER,
] as const;

export function migrationParameters(values: Values): MigrationParameters {
  const value = readerOf(MIGRATION_PARAMETERS, values);
  return {
    load: value('load'),
    changes: value('changes'),
    rows: value('rows'),
    pace: value('pace'),
    release: value('release'),
    isFilled: value('newTable') === 'complete',
    comparesVersions: value('copies') === 'compare versions',
    latency: networkOf(values).latency,
  };
}
