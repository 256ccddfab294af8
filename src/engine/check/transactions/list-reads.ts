/** Problems with the reads of a list that don't involve dependencies between transactions. */
import type { WrittenValue } from './history.ts';
import type { Inference } from './inference.ts';
import type { KeyRecord, ReadSite, WriteSite } from './keys.ts';
import {
  reportAbortedRead,
  reportDirtyUpdate,
  reportDuplicates,
  reportGarbage,
  reportIncompatible,
  reportReversal,
} from './reports.ts';

type ListRead = ReadSite<readonly WrittenValue[]>;

/** Reports reads of aborted writes and writes built on them, and leaves them out, because they belong to no version. */
export function withoutAborted(record: KeyRecord, inference: Inference): readonly ListRead[] {
  const aborted = new Map(
    record.writes
      .filter(({ transaction }) => !inference.statuses.counts(transaction))
      .map((site) => [site.value, site]),
  );
  if (aborted.size === 0) return record.listReads;
  const builtUpon = new Set<WriteSite>();
  return record.listReads.map((read) => {
    if (!read.value.some((value) => aborted.has(value))) return read;
    const writers = new Map<number, WriteSite>();
    read.value.forEach((value, index) => {
      const site = aborted.get(value);
      if (!site) return;
      writers.set(site.transaction, site);
      const next = builtUpon.has(site) ? undefined : committedAfter(read, index, record, inference);
      if (!next) return;
      builtUpon.add(site);
      reportDirtyUpdate(inference, site, next);
    });
    for (const writer of writers.values()) reportAbortedRead(inference, read, writer);
    const duplicates = findFlaws(read.value, record).duplicates.filter(({ value }) => aborted.has(value));
    if (duplicates.length > 0) reportDuplicates(inference, read, valuesOf(duplicates));
    return { ...read, value: read.value.filter((value) => !aborted.has(value)) };
  });
}

function committedAfter(
  { value }: ListRead,
  index: number,
  { writerOf }: KeyRecord,
  { statuses }: Inference,
): WriteSite | undefined {
  for (let next = index + 1; next < value.length; next++) {
    const site = writerOf.get(value[next]!);
    if (site && statuses.isCommitted(site.transaction)) return site;
  }
  return undefined;
}

/**
 * Reports values that nobody appended or that a read shows twice, and reads that contradict the longest one.
 * @returns the contradicting reads, including the longest read itself if it is flawed
 */
export function reportFlaws(
  record: KeyRecord,
  reads: readonly ListRead[],
  longest: ListRead,
  inference: Inference,
): ReadonlySet<ListRead> {
  const ofLongest = findFlaws(longest.value, record);
  const contradictions = new Set(ofLongest.duplicates.length > 0 ? [longest] : []);
  for (const read of reads) {
    const isCompatible = isBeginning(read.value, longest.value);
    const { garbage, duplicates } = isCompatible
      ? beginningOf(ofLongest, read.value.length)
      : findFlaws(read.value, record);
    if (garbage.length > 0) reportGarbage(inference, read, valuesOf(garbage));
    if (duplicates.length > 0) reportDuplicates(inference, read, valuesOf(duplicates));
    if (isCompatible) continue;
    contradictions.add(read);
    reportIncompatible(inference, read, longest);
  }
  return contradictions;
}

/** A value that shouldn't be where it is. */
interface Flaw {
  readonly value: WrittenValue;
  readonly index: number;
}

interface Flaws {
  readonly garbage: readonly Flaw[];
  readonly duplicates: readonly Flaw[];
}

function findFlaws(values: readonly WrittenValue[], { writerOf }: KeyRecord): Flaws {
  const seen = new Set<WrittenValue>();
  const garbage: Flaw[] = [];
  const duplicates: Flaw[] = [];
  values.forEach((value, index) => {
    if (!writerOf.has(value)) garbage.push({ value, index });
    else if (seen.has(value)) duplicates.push({ value, index });
    seen.add(value);
  });
  return { garbage, duplicates };
}

function beginningOf({ garbage, duplicates }: Flaws, length: number): Flaws {
  if (garbage.length === 0 && duplicates.length === 0) return { garbage, duplicates };
  const isWithin = ({ index }: Flaw) => index < length;
  return { garbage: garbage.filter(isWithin), duplicates: duplicates.filter(isWithin) };
}

function valuesOf(flaws: readonly Flaw[]): readonly WrittenValue[] {
  return [...new Set(flaws.map(({ value }) => value))];
}

/** Reports values that the longest read shows in another order than their transaction appended them. */
export function reportReversals(
  { writes }: KeyRecord,
  longest: ListRead,
  firstIndexOf: ReadonlyMap<WrittenValue, number>,
  inference: Inference,
): void {
  writes.forEach((site, i) => {
    const before = writes[i - 1];
    if (before?.transaction !== site.transaction || !inference.statuses.counts(site.transaction)) return;
    const index = firstIndexOf.get(site.value);
    if (index !== undefined && (firstIndexOf.get(before.value) ?? Infinity) > index)
      reportReversal(inference, longest, before, site);
  });
}

export function isBeginning(values: readonly WrittenValue[], list: readonly WrittenValue[]): boolean {
  return values.every((value, i) => value === list[i]);
}
