/**
 * Infers dependencies between transactions that append to a list. A read shows the order in which its values were
 * appended. So the longest read fixes the order of versions up to its end, and everything it doesn't show comes later
 * (Elle, section 4). For example, if the longest read is 1 2 3, an append of 4 that nobody read came after 3.
 */
import { DOUBTFUL_WW, NO_OPERATION, RW, WR, WW } from './graph.ts';
import type { WrittenValue } from './history.ts';
import type { Inference } from './inference.ts';
import type { KeyRecord, ReadSite, WriteSite } from './keys.ts';
import { reportFlaws, reportReversals, withoutAborted } from './list-reads.ts';
import { reportBlindUpdates, reportIntermediateRead, reportOverwrite, type ReadAndWrite } from './reports.ts';

type ListRead = ReadSite<readonly WrittenValue[]>;

export function relateList(record: KeyRecord, inference: Inference): void {
  const reads = withoutAborted(record, inference);
  const versions = inferListVersions(record, reads, inference);
  relateWrites(versions, inference);
  relateReads(record, reads, versions, inference);
  findLostUpdates(record, reads, versions, inference);
}

/** The versions of a list in order, as far as reads show it. */
interface Versions {
  /** The first index of each value in the longest read. */
  readonly firstIndexOf: ReadonlyMap<WrittenValue, number>;
  /** Reads that contradict the longest read, so it can't say what comes after them. */
  readonly contradictions: ReadonlySet<ListRead>;
  /**
   * Whether the order is in doubt: some reads contradict it, or the transaction with the longest read may have aborted.
   */
  readonly isDisputed: boolean;
  /** The writes of these values. */
  readonly order: readonly WriteSite[];
  /** For each index in the longest read, and for its end, how many entries of `order` come before it. */
  readonly countBefore: Int32Array;
  /** For each transaction, its first append after everything that was read. Their order is unknown. */
  readonly late: readonly WriteSite[];
}

function inferListVersions(record: KeyRecord, reads: readonly ListRead[], inference: Inference): Versions {
  const longest = reads.reduce<ListRead | undefined>(
    (best, read) => (best && best.value.length >= read.value.length ? best : read),
    undefined,
  );
  const values = longest?.value ?? [];
  const firstIndexOf = new Map<WrittenValue, number>();
  const order: WriteSite[] = [];
  const countBefore = new Int32Array(values.length + 1);
  values.forEach((value, index) => {
    const site = record.writerOf.get(value);
    if (site && !firstIndexOf.has(value)) order.push(site);
    if (!firstIndexOf.has(value)) firstIndexOf.set(value, index);
    countBefore[index + 1] = order.length;
  });
  const contradictions = longest ? reportFlaws(record, reads, longest, inference) : new Set<ListRead>();
  if (longest) reportReversals(record, longest, firstIndexOf, inference);
  const isDisputed =
    contradictions.size > 0 || (longest !== undefined && !inference.statuses.isCommitted(longest.transaction));
  const unread = record.writes.filter(
    ({ transaction, value }) => !firstIndexOf.has(value) && inference.statuses.counts(transaction),
  );
  const late = unread.filter(({ transaction }, i) => unread[i - 1]?.transaction !== transaction);
  return { firstIndexOf, contradictions, isDisputed, order, countBefore, late };
}

function relateWrites({ order, late, isDisputed }: Versions, { graph, statuses }: Inference): void {
  const relate = (before: WriteSite | undefined, after: WriteSite) => {
    if (before === undefined || before.transaction === after.transaction) return;
    const isSure = !isDisputed && statuses.isCommitted(before.transaction) && statuses.isCommitted(after.transaction);
    graph.add(before.transaction, after.transaction, isSure ? WW : DOUBTFUL_WW, before.operation, after.operation);
  };
  let last: WriteSite | undefined;
  let lastCommitted: WriteSite | undefined;
  /**
   * If a write is only assumed to have committed, the committed write before it also precedes whatever comes next. That
   * holds even if the assumption is wrong.
   */
  const relateToLast = (site: WriteSite) => {
    relate(last, site);
    if (lastCommitted !== last && statuses.isCommitted(site.transaction)) relate(lastCommitted, site);
  };
  for (const site of order) {
    relateToLast(site);
    last = site;
    if (statuses.isCommitted(site.transaction)) lastCommitted = site;
  }
  for (const site of late) relateToLast(site);
}

function relateReads(record: KeyRecord, reads: readonly ListRead[], versions: Versions, inference: Inference): void {
  const { graph } = inference;
  const relateToLate = relationToLate(versions.late, inference);
  for (const read of reads) {
    if (!read.isExternal) continue;
    const { transaction, operation, value } = read;
    const writer = value.length > 0 ? record.writerOf.get(value.at(-1)!) : undefined;
    if (writer?.transaction === transaction) continue;
    if (writer) {
      graph.add(writer.transaction, transaction, WR, writer.operation, operation);
      if (!writer.isFinal) reportIntermediateRead(inference, read, writer);
    }
    const next = nextAfter(read, versions);
    if (next === 'unknown') continue;
    if (next === 'late') relateToLate(read);
    else if (next.transaction !== transaction) graph.add(transaction, next.transaction, RW, operation, next.operation);
  }
}

/** The append that follows a read; `late` if the read shows everything that any read does. */
function nextAfter(read: ListRead, { contradictions, order, countBefore }: Versions): WriteSite | 'late' | 'unknown' {
  if (contradictions.has(read)) return 'unknown';
  return order[countBefore[read.value.length]!] ?? 'late';
}

/**
 * Transactions that read everything come before all later appends. A relay keeps the number of edges small, because
 * both groups may be large.
 */
function relationToLate(late: readonly WriteSite[], { graph }: Inference): (read: ListRead) => void {
  const [first] = late;
  if (!first) return () => {};
  if (late.length === 1) {
    return ({ transaction, operation }) => {
      if (first.transaction !== transaction) graph.add(transaction, first.transaction, RW, operation, first.operation);
    };
  }
  let relay: number | undefined;
  return ({ transaction, operation }) => {
    if (relay === undefined) {
      relay = graph.addRelay();
      for (const site of late) graph.add(relay, site.transaction, RW, NO_OPERATION, site.operation);
    }
    graph.add(transaction, relay, RW, operation);
  };
}

/**
 * Finds transactions that read a list and appended to it while another one appended in between: P4 of Berenson et al.,
 * G-cursor of Adya. If two transactions read everything and appended later, this happened to whichever came second.
 */
function findLostUpdates(
  record: KeyRecord,
  reads: readonly ListRead[],
  versions: Versions,
  inference: Inference,
): void {
  const { firstIndexOf } = versions;
  const firstAppendOf = new Map<number, WriteSite>();
  for (const site of record.writes) if (!firstAppendOf.has(site.transaction)) firstAppendOf.set(site.transaction, site);
  /** Each transaction's last read before its own first append. */
  const lastReadOf = new Map(reads.filter(({ isExternal }) => isExternal).map((read) => [read.transaction, read]));
  const late: ReadAndWrite[] = [];
  for (const [transaction, read] of lastReadOf) {
    const write = firstAppendOf.get(transaction);
    const next = write && nextAfter(read, versions);
    if (!next || next === 'unknown') continue;
    const index = firstIndexOf.get(write.value) ?? Infinity;
    if (next === 'late') {
      if (index === Infinity) late.push({ read, write });
    } else if (next.transaction !== transaction && index > firstIndexOf.get(next.value)!)
      reportOverwrite(inference, read, next, write);
  }
  const [one, other] = late;
  if (one && other) reportBlindUpdates(inference, one, other);
}
