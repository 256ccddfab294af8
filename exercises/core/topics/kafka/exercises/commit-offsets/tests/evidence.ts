/** Cites the records and commits that a failure rests on. */
import type { Evidence } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import type { Attempt, Work } from './progress.ts';

/** Cites the latest attempt at a record, or its delivery if there was none. */
export function citeRecord(record: Work | undefined): Evidence[] {
  if (!record) return [];
  const { offset, attempts, delivery } = record;
  const last = attempts.at(-1);
  if (!last) return [cite.context(delivery, `delivered offset ${offset}`)];
  const end = last.event?.end;
  if (!end) return [cite.context(last.event, `offset ${offset} is in flight`)];
  return [
    cite.context(
      end,
      last.fails ? `attempt ${attempts.length} at offset ${offset} failed` : `offset ${offset} finished`,
    ),
  ];
}

export function citeCommit(commit: Attempt | undefined): Evidence[] {
  if (!commit) return [];
  const { offset, fails, event } = commit;
  if (!event?.end) return [cite.context(event, `the commit of ${offset} is in flight`)];
  return [cite.context(event.end, fails ? `the commit of ${offset} failed` : `committed ${offset}`)];
}
