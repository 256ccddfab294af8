/** Once a number is wrong, the reads and the calls of `value` tell which decision led there. */
import { sumOf, type Entry, type Rebuild, type Trace } from './trace.ts';

export interface Finding {
  readonly message: string;
  readonly hint: string;
  /** `start` by default. */
  readonly method?: 'start' | 'rebuild';
}

/** The sales of a product, and the wrong number that `revenue` has returned for it. */
export interface Mismatch {
  readonly entries: readonly Entry[];
  readonly actual: number;
  readonly now: number;
}

const placeOf = ({ sale }: Entry): string => `offset ${sale.offset} of partition ${sale.partition}`;
const STALE_READ =
  'A read of start() can begin before the switch and return after it. Apply its page to the table that is live by then, and skip sales by that table’s offsets.';

export function explainTotal(trace: Trace, mismatch: Mismatch): Finding {
  const { entries, actual, now } = mismatch;
  const expected = sumOf(entries, trace.release);
  if (!Number.isFinite(actual))
    return { message: 'That isn’t a number of cents.', hint: 'A product’s total starts at 0.' };
  if (expected >= 2 ** 31 && ((expected - actual) % 2 ** 32 === 0 || actual === 2 ** 31 - 1))
    return {
      message: 'The sum has overflowed 32 bits.',
      hint: 'Use 64 bits for the totals, in memory and in the store.',
    };
  const unread = entries.find(({ reads }) => reads.length === 0);
  if (unread && actual < expected) return explainUnread(trace, unread, now);
  const rebuild = trace.rebuilds.at(-1);
  if (rebuild) return { method: 'rebuild', ...afterRebuild(trace, rebuild, mismatch) };
  if (trace.crashedAt !== undefined) return afterCrash(trace, actual > expected);
  return actual > expected ? countedTwice(entries) : notCounted(trace, entries);
}

function explainUnread({ cursors, partitions, rebuilds, crashedAt }: Trace, entry: Entry, now: number): Finding {
  const { partition, offset } = entry.sale;
  const cursor = cursors.get(partition);
  if (!cursor)
    return {
      message: `Partition ${partition} of ${partitions.length} was never read.`,
      hint: 'Follow every partition, from 0 to log.partitions - 1. An endless loop over one must not keep the others from starting.',
    };
  if (cursor.last >= offset) {
    const isShared = [...cursors].some(([other, { last }]) => other !== partition && last === cursor.last);
    return {
      message: `The sale at ${placeOf(entry)} was never read: ${crashedAt === undefined ? '' : 'after a restart, '}the projection skipped ahead to read(${partition}, ${cursor.last}).`,
      hint:
        isShared && cursor.first !== 1
          ? 'Another partition is at that offset. Keep and save a separate offset for each partition.'
          : 'Pass the offset of the last sale that you have counted in that partition, or 0 at first. Don’t add 1, or the length of a page, which may repeat sales.',
    };
  }
  const message = `The sale at ${placeOf(entry)} hasn’t been read after ${Math.round(now - entry.soldAt)} ms. The last call was read(${partition}, ${cursor.last}), ${Math.round(now - cursor.at)} ms ago.`;
  if ((partitions[partition]![cursor.last]?.reads.length ?? 0) > 3)
    return {
      message,
      hint: 'It keeps asking for the same page. Skip only the sales that you have counted, and move the offset past all the others.',
    };
  if (rebuilds.length > 0) return { message, hint: 'Does start() keep following the log during and after a rebuild?' };
  return {
    message,
    hint: 'Does the loop stop at an empty page, or pause too long between reads? A page with sales needs no pause after it.',
  };
}

function countedTwice(entries: readonly Entry[]): Finding {
  const twice = entries.filter(({ valuedAt }) => valuedAt.length > 1);
  const [entry] = twice;
  if (!entry)
    return {
      message: 'No sale was passed to value() twice.',
      hint: 'Add value(sale) once, and only to the total of that sale’s product.',
    };
  const repeat = entry.reads.find(({ after }) => after >= entry.sale.offset);
  if (!repeat)
    return {
      message: `The projection asked for ${placeOf(entry)} again, and passed it to value() again.`,
      hint: 'After a page, that partition’s offset has to be the one of the last sale that you have counted.',
    };
  return {
    message: `read(${entry.sale.partition}, ${repeat.after}) returned offset ${entry.sale.offset} again, and it was passed to value() again.`,
    hint: 'A page can begin with sales that you have counted. Skip each sale whose offset is less than or equal to the last one counted in its partition.',
  };
}

function notCounted({ partitions }: Trace, entries: readonly Entry[]): Finding {
  const entry = entries.find(({ valuedAt }) => valuedAt.length === 0);
  if (!entry)
    return {
      message: 'All of its sales were read and passed to value().',
      hint: 'An update was probably lost. Does a partition’s loop copy the totals, wait for a read or a sync, and write the copy back? Add to the current totals, with no wait between reading and writing them.',
    };
  const { partition, offset, time } = entry.sale;
  const message = `The sale at ${placeOf(entry)} was read, but never passed to value().`;
  if (time < (partitions[partition]![offset - 2]?.sale.time ?? 0))
    return {
      message,
      hint: 'Its time is earlier than that of the sale before it. Order sales and recognize duplicates by offset, not by time.',
    };
  if (entry.reads.some(({ from, after }) => from <= after))
    return { message, hint: 'Its page began with a duplicate. Skip only the duplicates, not the rest of the page.' };
  return {
    message,
    hint: 'Was it taken for a duplicate? Compare a sale’s offset only with the last one counted in the same partition. Neither other partitions nor times matter.',
  };
}

function afterCrash({ cursors, partitions, crashedAt = 0 }: Trace, isHigh: boolean): Finding {
  const message = `After a crash, the partitions resumed after the offsets ${partitions.map((_, partition) => cursors.get(partition)?.first ?? 0).join(', ')}.`;
  const wasIdle = partitions
    .flat()
    .every(({ reads }) => reads.every(({ at }) => at >= crashedAt || at < crashedAt - 100));
  const hasOverlap = partitions
    .flat()
    .some(
      ({ sale, valuedAt }) =>
        sale.offset <= (cursors.get(sale.partition)?.first ?? 0) && valuedAt.some((at) => at > crashedAt),
    );
  if (isHigh && hasOverlap)
    return {
      message,
      hint: 'A page repeated sales from before those offsets, and value() got them again. Does your duplicate check use the saved offsets, or only something in memory?',
    };
  if (wasIdle)
    return {
      message: `${message} There had been plenty of time to save.`,
      hint: isHigh
        ? 'The totals have survived, but sales in them were counted again. Is each partition’s latest offset saved in the same sync, and loaded at the start?'
        : 'Sales before those offsets are missing. Are the latest totals saved in the same sync as the offsets, and loaded at the start?',
    };
  return {
    message,
    hint: `The ${isHigh ? 'totals probably reached the disk before their offsets, so sales were counted again' : 'offsets probably reached the disk before their totals, so sales were skipped'}. Set both with no wait in between, so that one sync saves both.`,
  };
}

function afterRebuild(trace: Trace, rebuild: Rebuild, { entries, actual }: Mismatch): Finding {
  const { release, rebuilds, crashedAt = -Infinity } = trace;
  const expected = sumOf(entries, release);
  const previous = rebuilds.at(-2);
  const isOld = (cents: number): boolean =>
    ([1, 2] as const).some((older) => older < release && cents === sumOf(entries, older));
  const isRecounted = ({ valuedAt }: Entry): boolean => valuedAt.some((at) => at >= rebuild.at);
  const skipped = entries.find((entry) => !isRecounted(entry));
  if (entries.every(({ valuedAt }) => valuedAt.length === 0))
    return { message: 'value() was never called.', hint: 'A sale counts by value(sale), not by its cents.' };
  if (crashedAt > rebuild.at)
    return {
      message: 'The process has restarted after a rebuild.',
      hint: 'Does the switch save the new totals and their offsets in one sync, where a restart looks for them?',
    };
  const hasLeftovers = actual > 1.5 * expected || entries.every(({ soldAt }) => soldAt < rebuild.at);
  if (previous && !previous.hasReturned && (skipped || hasLeftovers))
    return {
      message: `An earlier rebuild had crashed${skipped ? `, and this one didn’t recount ${placeOf(skipped)}` : ''}.`,
      hint: 'Does rebuild() pick up what the crashed one left in the store? It has to start with empty totals and offsets of 0, because the release may have changed.',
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
    };
  if (isOld(actual))
    return {
      message: 'That is the old release’s number, although the rebuild has recounted every sale.',
      hint: 'Does the new table replace the one that revenue() reads, and can a loop of start() write the old one back?',
    };
  if (actual === 2 * expected || isOld(actual - expected))
    return {
      message: 'That is the sum of an earlier total and the rebuilt one.',
      hint: 'Each rebuild starts with empty totals of its own, and replaces the old ones.',
    };
  // A sale that arrives around the rebuild is counted by both tables.
  const isQuiet = entries.every(({ valuedAt }) => valuedAt.some((at) => at < rebuild.at));
  if (isQuiet)
    return actual > expected
      ? {
          message: 'No sale arrived during the rebuild.',
          hint: 'Does the rebuild skip the sales that a page repeats, as start() does, and do its offsets go live together with its totals?',
        }
      : {
          message: 'The rebuild has passed every sale to value().',
          hint: 'Do the partitions overwrite each other’s part of the new totals?',
        };
  return {
    message: `Sales arrived during or after a rebuild, and some ${actual > expected ? 'count twice' : 'are missing from the new table'}.`,
    hint: `Do the offsets switch together with the totals? ${STALE_READ}`,
  };
}

/** A number is smaller than one that a customer has seen. */
export function explainDrop(trace: Trace, mismatch: Mismatch): Finding {
  const { entries, actual } = mismatch;
  const rebuild = trace.rebuilds.at(-1);
  if (!rebuild) return explainTotal(trace, mismatch);
  const method = 'rebuild';
  if (actual === 0 && !rebuild.hasReturned)
    return {
      message: 'A rebuild was under way.',
      hint: 'Does rebuild() clear the live numbers? Count into a separate table, and serve the old one until the switch.',
      method,
    };
  const isRecounted = ({ valuedAt }: Entry): boolean => valuedAt.some((at) => at >= rebuild.at);
  const old = entries.find((entry) => entry.valuedAt.length > 0 && !isRecounted(entry));
  const jump = old && explainJump(trace, rebuild, old);
  if (jump) return jump;
  if (old)
    return {
      message: `The rebuild hadn’t recounted ${placeOf(old)} yet.`,
      hint: 'The new table may go live only when it has counted every partition from the beginning up to the live offset, however many pages that takes.',
      method,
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
      method,
    };
  return {
    message: 'This happened during or after a rebuild.',
    hint: 'The new table was probably behind at the switch: the live one moves on whenever the rebuild waits. Keep catching up until no partition is behind the current live offsets, and switch with no wait, not even a sync, after that check.',
    method,
  };
}

/** The rebuild has left out a sale, although both tables have counted a later one of its partition. */
function explainJump({ partitions }: Trace, rebuild: Rebuild, skipped: Entry): Finding | undefined {
  const { partition, offset } = skipped.sale;
  const later = partitions[partition]!.slice(offset).find(
    ({ valuedAt }) => valuedAt.length > 1 && valuedAt.at(-1)! >= rebuild.at,
  );
  if (!later) return undefined;
  return {
    message: `The rebuild jumped over ${placeOf(skipped)}, and counted offset ${later.sale.offset}.`,
    hint:
      later.soldAt >= rebuild.at
        ? 'That sale arrived during the rebuild. Does start() feed its pages to the new table while that is still behind? A table may count only the sale right after its own offset.'
        : 'The new table needs offsets of its own, which start at 0 and move only to the last sale that it has counted.',
    method: 'rebuild',
  };
}
