/** Remedies that could have preserved a confirmed write. */
import type { Prevention, Remedy } from '../../kit/definition.ts';

const SYNC: Remedy = {
  changes: { sync: 0 },
  label: 'with a sync for each write',
  what: 'The engine confirms a write once its log is on disk.',
  why: 'Until then, the write is only in memory, and a crash loses it.',
  reference: { source: 'PostgreSQL documentation', section: 'Asynchronous Commit' },
};

const FULL_PAGES: Remedy = {
  changes: { fullPageWrites: 0 },
  label: 'with full-page writes',
  what: 'The log has a copy of each page that changes for the first time after a checkpoint.',
  why: 'The changed rows in the log are of no use if the rest of the page is damaged.',
  reference: { source: 'PostgreSQL documentation', section: 'full_page_writes' },
};

const RECOVER: Remedy = {
  changes: { afterError: 0 },
  label: 'with recovery after a failed fsync',
  what: 'The engine replays its log instead of calling fsync again.',
  why: 'After an error, the operating system may forget the page. Only the log still has the change.',
  reference: { source: 'PostgreSQL documentation', section: 'data_sync_retry' },
};

export const STORAGE_PREVENTION: Prevention = {
  remedies: () => [SYNC, FULL_PAGES, RECOVER],
};
