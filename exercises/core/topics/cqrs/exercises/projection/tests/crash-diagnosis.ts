/** Explains a wrong total after a restart, from the writes that the crash has kept and erased. */
import type { Evidence, Grading, RecordedEvent } from 'dsim/grading';
import {
  cite,
  citeMiss,
  findEvents,
  findLast,
  type Explanation,
} from '../../../../../shared-tests/patterns/evidence.ts';
import { placeOf, type Mismatch, type Trace } from './trace.ts';

export function explainRestart(
  { cursors }: Trace,
  { t, entries }: Mismatch,
  crash: RecordedEvent,
  isHigh: boolean,
): Explanation {
  const recounted = entries.filter(({ valued }) => valued.some(({ index }) => index > crash.index));
  const repeated = recounted.find(({ sale }) => sale.offset <= (cursors.get(sale.partition)?.first.after ?? 0));
  if (isHigh && repeated)
    return {
      message: `After the restart, a page repeated ${placeOf(repeated)}, and your code passed it to value() again.`,
      hint: 'Does your duplicate check use the saved offsets, or only something in memory?',
      evidence: [
        cite.context(repeated.valued[0], 'counted before the crash'),
        cite.plain(cursors.get(repeated.sale.partition)!.first.event),
        cite.cause(repeated.valued.at(-1), 'counted again'),
      ],
    };
  const split = findSplitSave(t);
  if (split)
    return {
      message: `Your code synced "${split.saved.name}" before it wrote "${split.lost.name}", and the crash kept only the first. So sales were ${isHigh ? 'counted again' : 'skipped'}.`,
      hint: 'Set the totals and their offsets with no wait in between, so that one sync saves both.',
      evidence: [
        cite.context(split.saved, 'survives the crash'),
        cite.cause(split.sync, 'saves half of the update'),
        cite.cause(split.lost, 'lost in the crash'),
      ],
    };
  const entry = isHigh
    ? recounted.find(({ valued }) => valued.length > 1)
    : entries.find((each) => !recounted.includes(each));
  const resumed = entry && cursors.get(entry.sale.partition)?.first;
  return {
    message: resumed
      ? `After the crash, partition ${entry.sale.partition} resumed after offset ${resumed.after}, and the totals didn’t match the offsets.`
      : 'After the crash, the totals didn’t match the offsets.',
    hint: isHigh
      ? 'Sales that are in the saved totals were counted again. Compare the offsets that had reached the disk with those that your code read after the restart. They have to be saved in the same sync as the totals.'
      : 'Sales before the saved offsets are missing. Compare the totals that had reached the disk with those that your code read after the restart. They have to be saved in the same sync as the offsets.',
    evidence: [...citeDiskAtCrash(t), cite.context(resumed?.event, 'resumes here')],
  };
}

/** Cites the last crash, the last write that it has kept, the last one that it has erased, and a read that found nothing. */
export function citeDiskAtCrash(t: Grading): Evidence[] {
  const crash = findLast(t, 'crash');
  const writes = crash ? findEvents(t, 'write', undefined, crash) : [];
  const lost = writes.findLast(({ end }) => end === crash);
  const isSyncing = findEvents(t, 'sync', lost, crash).length > 0;
  return [
    cite.context(
      writes.findLast(({ isLost }) => !isLost),
      'last saved before the crash',
    ),
    isSyncing ? cite.context(lost, 'lost: its sync hadn’t ended') : cite.cause(lost, 'not synced, so it is lost'),
    cite.plain(crash),
    citeMiss(t, crash),
  ];
}

/** Finds an update that went on to another key after a sync, and that a crash has cut in two. */
function findSplitSave(t: Grading): Readonly<Record<'saved' | 'sync' | 'lost', RecordedEvent>> | undefined {
  // After this filter, any event other than a write or a sync begins a new turn of the learner's code.
  const events = t.events.filter(
    ({ kind, name }) => kind === 'write' || (!['read', 'print'].includes(kind) && name !== 'value'),
  );
  for (const [index, lost] of events.entries()) {
    const synced = events[index - 1];
    if (!lost.isLost || synced?.kind !== 'synced') continue;
    const earlier = events.slice(0, events.indexOf(synced.start!));
    const writes = earlier.slice(earlier.findLastIndex(({ kind }) => kind !== 'write') + 1);
    if (writes.length > 0 && writes.every(({ name }) => name !== lost.name))
      return { saved: writes.at(-1)!, sync: synced.start!, lost };
  }
  return undefined;
}
