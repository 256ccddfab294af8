/** Once a number is wrong, the reads and the calls of `value` tell which decision led there. */
import type { Evidence, Grading } from 'dsim/grading';
import { cite, findEvents, type Explanation } from '../../../../../shared-tests/patterns/evidence.ts';
import { explainRestart } from './crash-diagnosis.ts';
import { explainRebuiltTotal } from './rebuild-diagnosis.ts';
import { placeOf, sumOf, type Entry, type Mismatch, type Trace } from './trace.ts';

export function explainTotal(trace: Trace, mismatch: Mismatch): Explanation {
  const { t, entries, actual } = mismatch;
  const expected = sumOf(entries, trace.release);
  if (!Number.isFinite(actual))
    return {
      message: 'That isn’t a number of cents.',
      hint: 'One of the values that went into the total wasn’t a number. Look at what a product’s total starts from, and at what is added to it.',
    };
  if (expected >= 2 ** 31 && ((expected - actual) % 2 ** 32 === 0 || actual === 2 ** 31 - 1))
    return {
      message: 'The sum has overflowed 32 bits.',
      hint: 'Use 64 bits for the totals, in memory and in the store.',
    };
  const unread = entries.find(({ reads }) => reads.length === 0);
  if (unread && actual < expected) return explainUnread(trace, unread, t.now);
  const rebuild = trace.rebuilds.at(-1);
  if (rebuild) return explainRebuiltTotal(trace, rebuild, mismatch);
  if (trace.crash) return explainRestart(trace, mismatch, trace.crash, actual > expected);
  return actual > expected ? explainDoubleCount(entries) : explainUncounted(trace, mismatch);
}

/** Explains why the projection has asked for a sale that it has counted, without a crash or a rebuild. */
export function explainLostUpdate(t: Grading, entry: Entry): Explanation {
  const [first, ...later] = findEvents(t, 'write', entry.valued[0]);
  return {
    message: `Your code counted ${placeOf(entry)}, and then asked for it again.`,
    hint: 'Does a partition’s loop take the table before it waits for a read or a sync, and write that outdated copy back afterward?',
    evidence: [
      cite.context(first ?? entry.valued[0], `after a page of partition ${entry.sale.partition}`),
      cite.context(
        later.findLast(({ name }) => name === first?.name),
        'replaces that write',
      ),
      cite.context(t.events.at(-1), 'asks for that page again'),
    ],
  };
}

function explainUnread({ cursors, partitions, rebuilds, crash }: Trace, entry: Entry, now: number): Explanation {
  const { partition, offset } = entry.sale;
  const cursor = cursors.get(partition);
  if (!cursor)
    return {
      message: `Partition ${partition} of ${partitions.length} was never read.`,
      hint: 'Look at which partitions start() goes through, from 0 to log.partitions - 1, and at whether an endless loop over one keeps the others from starting.',
      evidence: [...cursors].slice(-2).map(([other, { last }]) => cite.context(last.event, `reads partition ${other}`)),
    };
  if (cursor.last.after >= offset) {
    const twin = [...cursors].find(([other, { last }]) => other !== partition && last.after === cursor.last.after);
    return {
      message: `The sale at ${placeOf(entry)} was never read: ${crash ? 'after a restart, ' : ''}the projection skipped ahead to read(${partition}, ${cursor.last.after}).`,
      hint:
        twin && cursor.first.after !== 1
          ? 'Another partition is at that offset. Look at whether each partition’s offset is kept and saved under a key of its own.'
          : 'Look at where the second argument of read() comes from. It has to be the offset of the last counted sale, or 0 at first. Adding 1 or the length of a page goes too far.',
      evidence: [
        cite.context(partitions[partition]![offset - 2]?.reads.at(-1)?.event, `ends at offset ${offset - 1}`),
        cite.context(twin?.[1].last.event, 'same offset, other partition'),
        cite.plain(crash),
        cite.cause(cursor.last.event, `skips offset ${offset}`),
      ],
    };
  }
  const message = `The sale at ${placeOf(entry)} hasn’t been read after ${Math.round(now - entry.soldAt)} ms. The last call was read(${partition}, ${cursor.last.after}), ${Math.round(now - cursor.last.event.at)} ms ago.`;
  const { reads = [] } = partitions[partition]![cursor.last.after] ?? {};
  if (reads.length > 3)
    return {
      message,
      hint: 'It keeps asking for the same page. Look at which of its sales your code skips, and compare the offset that it updates with the one that it passes to read().',
      evidence: [cite.plain(reads.at(-2)?.event), cite.cause(cursor.last.event, 'the same page again')],
    };
  const evidence = [cite.plain(rebuilds.at(-1)?.event), cite.context(cursor.last.event, 'this partition’s last read')];
  if (rebuilds.length > 0)
    return { message, evidence, hint: 'Does start() keep following the log during and after a rebuild?' };
  return {
    message,
    hint: '',
    evidence,
  };
}

function explainDoubleCount(entries: readonly Entry[]): Explanation {
  const entry = entries.find(({ valued }) => valued.length > 1);
  if (!entry)
    return {
      message: 'No sale was passed to value() twice.',
      hint: 'Follow the result of value(): how often it is added, under which product, and which total revenue() returns.',
      evidence: entries.slice(-3).map(({ valued }) => cite.plain(valued[0])),
    };
  const repeat = entry.reads.find(({ after }) => after >= entry.sale.offset);
  const evidence = [
    cite.context(entry.valued[0], 'counted'),
    cite.context(
      (repeat ?? entry.reads[1])?.event,
      `${repeat ? 'repeats' : 'asks again for'} offset ${entry.sale.offset}`,
    ),
    cite.cause(entry.valued[1], 'counted again'),
  ];
  if (!repeat)
    return {
      message: `The projection asked for ${placeOf(entry)} again, and passed it to value() again.`,
      hint: 'That partition’s offset didn’t move past the counted sale. Compare the offset that your code updates after a page with the one that it passes to read().',
      evidence,
    };
  return {
    message: `read(${entry.sale.partition}, ${repeat.after}) returned offset ${entry.sale.offset} again, and it was passed to value() again.`,
    hint: 'A page can begin with sales that are already counted, and this one got through. Look at the check for such duplicates: which two values it compares, and whether it includes equality.',
    evidence,
  };
}

function explainUncounted({ partitions }: Trace, mismatch: Mismatch): Explanation {
  const entry = mismatch.entries.find(({ valued }) => valued.length === 0);
  if (!entry)
    return {
      message: 'All of its sales were read and passed to value().',
      hint:
        partitions.filter(({ length }) => length > 0).length > 1
          ? 'Sales of several partitions were counted, so one update may have replaced another. Look at whether a loop copies the totals, waits for a read or a sync, and writes the copy back.'
          : 'Follow the result of value(): the total that it is added to, the key under which the sum is kept, and the total that revenue() returns.',
      evidence: citeOverlappingPages(mismatch),
    };
  const { partition, offset, time } = entry.sale;
  const message = `The sale at ${placeOf(entry)} was read, but never passed to value().`;
  const previous = partitions[partition]![offset - 2];
  const evidence = [
    cite.context(previous?.valued[0], 'counted'),
    cite.cause(entry.reads[0]?.event, `offset ${offset} is never counted`),
  ];
  if (time < (previous?.sale.time ?? 0))
    return {
      message: `${message} Its time is earlier than that of the sale before it.`,
      hint: 'Order sales and recognize duplicates by offset, not by time.',
      evidence,
    };
  if (entry.reads.some(({ repeats }) => repeats))
    return {
      message: `${message} Its page began with a duplicate.`,
      evidence,
      hint: 'Look at what your code does with the rest of a page after a duplicate.',
    };
  return {
    message,
    hint: 'Was it taken for a duplicate? Look at which two values that check compares. Only the sale’s offset and the last one counted in the same partition matter.',
    evidence,
  };
}

/** Cites sales of two partitions that were read at the same time, or else the last two, each with the next write. */
function citeOverlappingPages({ t, entries }: Mismatch): Evidence[] {
  const overlap = (one: Entry, other: Entry): boolean =>
    one.sale.partition !== other.sale.partition && one.reads[0]!.event.index < other.valued[0]!.index;
  const pair = entries
    .flatMap((one) => entries.map((other) => [one, other] as const))
    .find(([one, other]) => overlap(one, other) && overlap(other, one));
  return (pair ?? entries.slice(-2)).flatMap(({ sale, valued: [counted] }) => [
    cite.plain(counted),
    cite.context(findEvents(t, 'write', counted)[0], `after a sale of partition ${sale.partition}`),
  ]);
}
