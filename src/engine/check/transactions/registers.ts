/**
 * Infers dependencies between transactions that write a register. Values that were written once show who read from
 * whom. Little is certain about their order: the initial state comes before all writes, and a transaction that read a
 * value and then wrote overwrote that value or a later one (Elle, section 5). Assumptions about single registers add
 * more.
 */
import type { EdgeBudget } from './budget.ts';
import { DOUBTFUL_WW, NO_OPERATION, RW, WR, WW } from './graph.ts';
import type { Inference } from './inference.ts';
import type { KeyRecord, WriteSite } from './keys.ts';
import {
  reportAbortedRead,
  reportBlindUpdates,
  reportGarbage,
  reportIntermediateRead,
  type ReadAndWrite,
} from './reports.ts';
import { relateInTime } from './time-order.ts';
import { findVersionCycles } from './version-cycles.ts';
import { rankSpans } from './version-times.ts';
import { orderByProcess, usesOf, inferRegisterVersions, type KeyVersion, type Versions } from './versions.ts';

/**
 * The assumption about each single register. `none`: there is none. `sequential`: every client sees it move forward.
 * `linearizable`: it also moves forward in real time.
 */
export type RegisterAssumption = 'none' | 'sequential' | 'linearizable';

export function relateRegister(
  record: KeyRecord,
  assumption: RegisterAssumption,
  inference: Inference,
  budget: EdgeBudget,
): void {
  const versions = inferRegisterVersions(record, inference.statuses);
  relateReads(record, inference);
  if (assumption !== 'none') orderByProcess(versions, inference);
  const cycleOf = findVersionCycles(record, versions.all, assumption === 'linearizable', inference, budget);
  for (const version of versions.all) relateToFollowers(version, cycleOf, inference);
  if (assumption === 'linearizable')
    relateByTime(
      versions.all.filter((version) => usesOf(version).length > 0 && !cycleOf.has(version)),
      inference,
    );
  for (const version of versions.all) findLostUpdate(version, versions, inference);
}

function relateReads({ reads, writerOf }: KeyRecord, inference: Inference): void {
  const { graph, statuses } = inference;
  for (const read of reads) {
    const { transaction, operation, value, isExternal } = read;
    if (value === null) continue;
    const writer = writerOf.get(value);
    if (writer === undefined) reportGarbage(inference, read, [value]);
    if (!writer || !isExternal || writer.transaction === transaction) continue;
    if (!statuses.counts(writer.transaction)) {
      reportAbortedRead(inference, read, writer);
      continue;
    }
    graph.add(writer.transaction, transaction, WR, writer.operation, operation);
    if (!writer.isFinal) reportIntermediateRead(inference, read, writer);
  }
}

/**
 * Transactions that read a version come before the writers of its followers. A relay keeps the number of edges small,
 * because both groups may be large.
 */
function relateToFollowers(
  version: KeyVersion,
  cycleOf: ReadonlyMap<KeyVersion, number>,
  { graph, statuses }: Inference,
): void {
  const { readers, writer, followers } = version;
  const after = new Map<number, WriteSite>();
  for (const { version: other, write, reason } of followers) {
    if (!write || (other && cycleOf.has(version) && cycleOf.get(other) === cycleOf.get(version))) continue;
    after.set(write.transaction, write);
    // The read that led to this overwrite already links the writer to the transaction.
    if (reason.kind !== 'process' || !writer || writer.transaction === write.transaction) continue;
    const isSure = statuses.isCommitted(writer.transaction) && statuses.isCommitted(write.transaction);
    graph.add(writer.transaction, write.transaction, isSure ? WW : DOUBTFUL_WW, writer.operation, write.operation);
  }
  if (readers.length === 0 || after.size === 0) return;
  if (readers.length === 1 || after.size === 1) {
    for (const { transaction, operation } of readers) {
      for (const write of after.values())
        if (write.transaction !== transaction)
          graph.add(transaction, write.transaction, RW, operation, write.operation);
    }
    return;
  }
  const relay = graph.addRelay();
  for (const { transaction, operation } of readers) graph.add(transaction, relay, RW, operation);
  for (const write of after.values()) graph.add(relay, write.transaction, RW, NO_OPERATION, write.operation);
}

/** Transactions that used a version come before the writers of versions that begin later. */
function relateByTime(versions: readonly KeyVersion[], inference: Inference): void {
  const { graph, statuses } = inference;
  const written = versions.filter(({ writer }) => writer !== undefined);
  const ranks = rankSpans(versions, inference);
  const endOf = (version: KeyVersion) => ranks.get(version)!.end;
  const beginningOf = ({ writer }: KeyVersion, time: number) => ({
    time,
    vertex: writer!.transaction,
    operation: writer!.operation,
  });
  const reads = versions.flatMap((version) =>
    version.readers.map(({ transaction, operation }) => ({ time: endOf(version), vertex: transaction, operation })),
  );
  relateInTime(
    reads.filter(({ time }) => time !== Infinity),
    written.map((version) => beginningOf(version, ranks.get(version)!.beginning)),
    graph,
    RW,
  );
  // Leaves out the order between writes unless both committed, because it would be open to doubt.
  const sure = written.filter(({ writer }) => statuses.isCommitted(writer!.transaction));
  const writes = sure.map((version) => beginningOf(version, endOf(version))).filter(({ time }) => time !== Infinity);
  relateInTime(
    writes,
    sure.map((version) => beginningOf(version, ranks.get(version)!.beginning)),
    graph,
    WW,
  );
}

/**
 * Two transactions read the same version and then wrote. Whichever wrote second overwrote a value that it hadn't seen.
 */
function findLostUpdate({ readers }: KeyVersion, { finalWriteOf }: Versions, inference: Inference): void {
  const updates = new Map<number, ReadAndWrite>();
  for (const read of readers) {
    const write = finalWriteOf.get(read.transaction);
    if (write) updates.set(read.transaction, { read, write });
  }
  const [one, other] = updates.values();
  if (one && other) reportBlindUpdates(inference, one, other);
}
