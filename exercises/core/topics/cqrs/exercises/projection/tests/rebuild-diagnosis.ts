/** Explains a wrong number during or after a rebuild. */
import type { Evidence, Grading } from 'dsim/grading';
import { cite, findEvents, type Found, type Explanation } from '../../../../../shared-tests/patterns/evidence.ts';
import { citeDiskAtCrash } from './crash-diagnosis.ts';
import { placeOf, sumOf, type Entry, type Mismatch, type Rebuild, type Trace } from './trace.ts';

const STALE_READ =
  'A read of start() can begin before the switch and return after it. Apply its page to the table that is live by then, and skip sales by that table’s offsets.';

export function explainRebuiltTotal(trace: Trace, rebuild: Rebuild, mismatch: Mismatch): Explanation {
  const { t, entries, actual } = mismatch;
  const { release, rebuilds, crash } = trace;
  const expected = sumOf(entries, release);
  const previous = rebuilds.at(-2);
  const isOld = (cents: number): boolean =>
    ([1, 2] as const).some((older) => older < release && cents === sumOf(entries, older));
  const isRecounted = ({ valued }: Entry): boolean => valued.some(({ at }) => at >= rebuild.at);
  const skipped = entries.find((entry) => !isRecounted(entry));
  if (entries.every(({ valued }) => valued.length === 0))
    return { message: 'value() was never called.', hint: 'A sale counts by value(sale), not by its cents.' };
  const end = cite.plain(rebuild.event?.end ?? rebuild.event);
  const lateRead = citeLateRead(rebuild, mismatch);
  if (crash && crash.at > rebuild.at)
    return {
      message: 'The process has restarted after a rebuild.',
      hint: 'Does the switch save the new totals and their offsets in one sync, where a restart looks for them?',
      evidence: [end, ...citeDiskAtCrash(t), ...lateRead],
    };
  const hasLeftovers = actual > 1.5 * expected || entries.every(({ soldAt }) => soldAt < rebuild.at);
  if (previous && !previous.hasReturned && (skipped || hasLeftovers))
    return {
      message: `An earlier rebuild had crashed${skipped ? `, and this one didn’t recount ${placeOf(skipped)}` : ''}.`,
      hint: 'Does rebuild() pick up what the crashed one left in the store? It has to start with empty totals and offsets of 0, because the release may have changed.',
      evidence: citeInterruptedRebuild(trace, t),
    };
  const jump = skipped && explainJump(trace, rebuild, skipped);
  if (jump) return jump;
  if (skipped && skipped.soldAt < rebuild.at)
    return {
      message: `The rebuild never passed ${placeOf(skipped)} to value().`,
      hint:
        skipped.sale.offset === 1
          ? 'Each rebuild counts every partition from the beginning, with fresh offsets of its own, and returns only after the switch.'
          : 'When does the rebuild stop reading? It has to go on, page by page, until it has reached the live offset of every partition.',
      evidence: [end, ...citeRecount(trace, rebuild, skipped)],
    };
  const written = cite.context(findEvents(t, 'write', rebuild.event).at(-1), 'the last write');
  const recount = [
    cite.context(entries[0]!.valued[0], 'in the old total'),
    cite.context(entries[0]!.valued.at(-1), 'recounted'),
    written,
  ];
  if (isOld(actual))
    return {
      message: 'That is the old release’s total, although the rebuild has recounted every sale.',
      hint: 'Does the new table replace the one that revenue() reads, and can a loop of start() write the old one back?',
      evidence: [end, written, ...lateRead],
    };
  if (actual === 2 * expected || isOld(actual - expected))
    return {
      message: 'That is the sum of an earlier total and the rebuilt one.',
      hint: 'Each rebuild starts with empty totals of its own, and replaces the old ones.',
      evidence: recount,
    };
  // A sale that arrives around the rebuild is counted by both tables.
  const isQuiet = entries.every(({ valued }) => valued.some(({ at }) => at < rebuild.at));
  const twice = entries.find(({ valued }) => valued.filter(({ at }) => at >= rebuild.at).length > 1);
  if (isQuiet && actual > expected)
    return {
      message: twice
        ? `Since the rebuild began, ${placeOf(twice)} was passed to value() more than once.`
        : 'No sale arrived during the rebuild.',
      hint: 'Does the rebuild skip the sales that a page repeats, as start() does, and do its offsets go live together with its totals?',
      evidence: twice
        ? [end, cite.context(twice.valued.at(-2), 'recounted'), cite.cause(twice.valued.at(-1), 'counted once more')]
        : recount,
    };
  if (isQuiet)
    return {
      message: 'The rebuild has passed every sale to value().',
      hint: 'Do the partitions overwrite each other’s part of the new totals?',
      evidence: [end, written],
    };
  const latest = entries.reduce((one, other) => (other.soldAt >= one.soldAt ? other : one));
  return {
    message: `Sales arrived during or after a rebuild, and some ${actual > expected ? 'count twice' : 'are missing from the new table'}.`,
    hint: `Do the offsets switch together with the totals? ${STALE_READ}`,
    evidence:
      lateRead.length > 0 ? [end, ...lateRead] : [end, cite.context(latest.valued.at(-1), 'the latest sale'), written],
  };
}

/** Explains a total that is smaller than one that a customer has already seen. */
export function explainDrop(trace: Trace, rebuild: Rebuild, mismatch: Mismatch): Explanation {
  const { entries, actual } = mismatch;

  if (actual === 0 && !rebuild.hasReturned)
    return {
      message: 'A rebuild was under way.',
      hint: 'Does rebuild() clear the live totals? Count into a separate table, and serve the old one until the switch.',
      evidence: [cite.context(rebuild.event, 'the rebuild begins')],
    };
  const isRecounted = ({ valued }: Entry): boolean => valued.some(({ at }) => at >= rebuild.at);
  const old = entries.find((entry) => entry.valued.length > 0 && !isRecounted(entry));
  const jump = old && explainJump(trace, rebuild, old);
  if (jump) return jump;
  if (old)
    return {
      message: `The rebuild hadn’t recounted ${placeOf(old)} yet.`,
      hint: 'The new table may go live only when it has counted every partition from the beginning up to the live offset, however many pages that takes.',
      evidence: citeRecount(trace, rebuild, old),
    };
  if (
    trace.release > 1 &&
    actual <
      sumOf(
        entries.filter(({ soldAt }) => soldAt < rebuild.at),
        trace.release,
      )
  )
    return {
      message: 'That is less than the new release counts for the sales from before the rebuild.',
      hint: `Did the old table come back? ${STALE_READ}`,
      evidence: [cite.plain(rebuild.event?.end), ...citeLateRead(rebuild, mismatch)],
    };
  // Both tables have to count a sale that arrives before the switch.
  const once = entries.findLast(
    ({ valued }) => valued.length === 1 && valued[0]!.index < (rebuild.event?.end?.index ?? Infinity),
  );
  return {
    message: once
      ? `The sale at ${placeOf(once)} came during a rebuild, and only one of the two tables had counted it.`
      : 'This happened during or after a rebuild.',
    evidence: [cite.plain(rebuild.event), cite.context(once?.valued[0], 'counted in one table only')],
    hint: 'Was the new table behind at the switch? The live one moves on whenever the rebuild waits. Keep catching up until no partition is behind the current live offsets, and switch with no wait, not even a sync, after that check.',
  };
}

/** Detects that the rebuild skipped a sale, although both tables have counted a later one of its partition. */
function explainJump({ partitions }: Trace, rebuild: Rebuild, skipped: Entry): Explanation | undefined {
  const { partition, offset } = skipped.sale;
  const later = partitions[partition]!.slice(offset).find(
    ({ valued }) => valued.length > 1 && valued.at(-1)!.at >= rebuild.at,
  );
  if (!later) return undefined;
  return {
    message: `The rebuild jumped over ${placeOf(skipped)}, and counted offset ${later.sale.offset}.`,
    hint:
      later.soldAt >= rebuild.at
        ? 'That sale arrived during the rebuild. Does start() feed its pages to the new table while that is still behind? A table may count only the sale right after its own offset.'
        : 'The new table needs offsets of its own, which start at 0 and move only to the last sale that it has counted.',
    evidence: [cite.plain(rebuild.event), cite.cause(later.valued.at(-1), `before offset ${offset} is recounted`)],
  };
}

/** Cites the answer before a drop, the last write since then, and a sync that the code had waited for before that write. */
export function citeDrop(t: Grading, answer: Found): Evidence[] {
  const write = findEvents(t, 'write', answer).at(-1);
  const before =
    write && t.events.findLast(({ kind, index }) => index < write.index && kind !== 'write' && kind !== 'read');
  return [
    cite.plain(answer),
    cite.context(before?.kind === 'synced' ? before.start : undefined, 'waits here, then writes'),
    cite.context(write, 'last write before the drop'),
  ];
}

/** Cites a rebuild that a crash cut off, and where the next one began to count. */
export function citeInterruptedRebuild({ rebuilds }: Trace, t: Grading): Evidence[] {
  const [interrupted, next] = [rebuilds.slice(0, -1).findLast(({ hasReturned }) => !hasReturned), rebuilds.at(-1)!];
  const saved = findEvents(t, 'write', interrupted?.event, next.event).filter(({ isLost }) => !isLost);
  // A read right at the start of the call is the rebuild's own.
  const [request] = findEvents(t, 'request', next.event);
  const read = findEvents(t, 'read', next.event, request).find(
    ({ at, name }) => at === next.at && saved.some((write) => write.name === name),
  );
  return [
    cite.context(
      saved.findLast(({ name }) => name === read?.name) ?? interrupted?.event,
      read ? 'left by the earlier rebuild' : 'cut off by a crash',
    ),
    cite.plain(next.event),
    read ? cite.context(read, 'read by the next rebuild') : cite.plain(request),
  ];
}

/** Cites how far the rebuild has come in the partition of a sale that it lacks. */
function citeRecount({ partitions }: Trace, rebuild: Rebuild, { sale }: Entry): Evidence[] {
  const earlier = partitions[sale.partition]!.slice(0, sale.offset).flatMap(({ valued }) => valued);
  const last = earlier.findLast(({ at }) => at >= rebuild.at);
  return [
    last
      ? cite.context(last, 'recounted only this far')
      : cite.context(rebuild.event, `nothing from partition ${sale.partition}`),
  ];
}

/** Cites a read that began before the rebuild ended and returned sales afterward, with the write that followed. */
function citeLateRead({ event }: Rebuild, { t, entries }: Mismatch): Evidence[] {
  const end = event?.end?.index ?? Infinity;
  const late = entries
    .flatMap(({ reads }) => reads)
    .find((read) => read.event.index < end && end < (read.event.end?.index ?? 0))?.event.end;
  if (!late) return [];
  const write = findEvents(t, 'write', late).find(({ at }) => at === late.at);
  return [cite.context(late, 'began before the switch'), cite.context(write, 'written after that late read')];
}
