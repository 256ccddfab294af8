/** Cites the database's reads and writes. Each one shows both of its ends, because their order is what matters. */
import type { Call, Evidence } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import type { Span } from './diagnosis.ts';

/** @param marked the end that gets the number, and whose time the picture shows */
export function citeRead(read: Span | undefined, marked: 'start' | 'end' = 'start'): Evidence[] {
  if (!read) return [];
  const { event, fate, value } = read;
  if (fate !== 'answered' && event?.end) return [cite.plain(event), cite.context(event.end, 'this read failed')];
  const remark = value === null ? 'read a missing key' : `read "${value}"`;
  return marked === 'end' && event?.end
    ? [cite.plain(event), cite.context(event.end, remark)]
    : [cite.context(event, remark), cite.plain(event?.end)];
}

export function citeWrite(write: Span | undefined): Evidence[] {
  if (!write) return [];
  const { event, fate, value } = write;
  if (!event?.end) return [cite.context(event, `the write of "${value}" is in flight`)];
  const outcomes = { answered: 'ended', failed: 'failed', unanswered: 'was applied, but reported an error' };
  return [cite.plain(event), cite.context(event.end, `the write of "${value}" ${outcomes[fate]}`)];
}

/** Cites the end of a call, or its beginning if it is still waiting. */
export function citeCall({ event }: Call, remark: string): Evidence[] {
  return [cite.plain(event), cite.failure(event?.end ?? event, remark)];
}
