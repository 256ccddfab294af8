/** A description of each release, in a sentence. */
import type { ReleaseName } from './model/releases.ts';

export const RELEASE_MEANINGS = {
  'old-only': 'This release reads and writes the old table, and doesn’t know that there is a new one.',
  'write-both':
    'This release reads the old table. It dual-writes each change, first to the old table and then to the new one.',
  compare: 'This release adds shadow reads: it also reads each row from the new table, and reports mismatches.',
  'read-new':
    'This release reads the new table. It dual-writes each change, first to the new table and then to the old one.',
  'new-only': 'This release reads and writes the new table. The old one no longer gets its changes.',
} as const satisfies Readonly<Record<ReleaseName, string>>;

/** What a server does with each release, for the sentence about a deployment. */
export const RELEASE_ACTIONS = {
  'old-only': 'uses only the old table',
  'write-both': 'writes to both tables',
  compare: 'compares reads',
  'read-new': 'reads from the new table',
  'new-only': 'uses only the new table',
} as const satisfies Readonly<Record<ReleaseName, string>>;
