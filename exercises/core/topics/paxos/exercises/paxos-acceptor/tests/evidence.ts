import type { Evidence, Grading, RecordedEvent } from 'dsim/grading';

/** Cites a call's writes and the crash that came after it. Returns an empty list if there was no crash. */
export function citeWritesAndCrash(t: Grading, call: RecordedEvent | undefined): readonly Evidence[] {
  const later = t.events.filter(({ index }) => call && index > call.index);
  const crash = later.find(({ kind }) => kind === 'crash');
  if (!crash) return [];
  const writes = later.filter(({ kind, index }) => kind === 'write' && index < crash.index).slice(-3);
  const lost = writes.find(({ isLost }) => isLost);
  const remark = lost ? 'lost in the crash' : 'last write before the crash';
  return [
    ...writes.map((event): Evidence =>
      event === (lost ?? writes.at(-1)) ? { event, remark, role: lost ? 'cause' : 'context' } : { event },
    ),
    { event: lost && call?.end },
    { event: crash },
  ];
}
