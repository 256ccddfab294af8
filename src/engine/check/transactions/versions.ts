/** The versions of a register, and what is known about their order. */
import { byInvocation, type WrittenValue } from './history.ts';
import type { Inference } from './inference.ts';
import type { KeyRecord, ReadSite, WriteSite } from './keys.ts';
import type { CommitStatuses } from './commit-statuses.ts';

type RegisterRead = ReadSite<WrittenValue | null>;

export interface KeyVersion {
  /** The register's value, or null for the state before the first write. */
  readonly value: WrittenValue | null;
  /** The write that created the version, or undefined if nobody wrote this value. */
  readonly writer: WriteSite | undefined;
  /** Reads by transactions that hadn't written the register before. */
  readonly readers: RegisterRead[];
  readonly followers: Follower[];
}

/** A version known to come later. */
interface Follower {
  /**
   * The later version, or undefined if several transactions wrote the same value, so it is unclear who read it from
   * whom.
   */
  readonly version: KeyVersion | undefined;
  /** The write that created the later version, or undefined if there is none. */
  readonly write: WriteSite | undefined;
  readonly reason: OrderReason;
}

export type OrderReason =
  /** The initial state comes before every write. */
  | { readonly kind: 'initial' }
  /** The transaction read the version, and then wrote. */
  | { readonly kind: 'overwrite'; readonly transaction: number }
  /** One transaction used the version, and a later one used the follower. */
  | { readonly kind: 'process' | 'real-time'; readonly earlier: number; readonly later: number };

export interface Versions {
  readonly all: readonly KeyVersion[];
  /** The version of each value. Values that several transactions wrote have no version. */
  readonly of: ReadonlyMap<WrittenValue | null, KeyVersion>;
  /** The last write of each transaction that counts. */
  readonly finalWriteOf: ReadonlyMap<number, WriteSite>;
}

/** The versions of a register, with the order that holds for any database. */
export function inferRegisterVersions({ writes, writerOf, reads }: KeyRecord, statuses: CommitStatuses): Versions {
  const of = new Map<WrittenValue | null, KeyVersion>([[null, versionOf(null, undefined)]]);
  const finalWriteOf = new Map<number, WriteSite>();
  for (const write of writes) {
    if (!write.isFinal || !statuses.counts(write.transaction)) continue;
    finalWriteOf.set(write.transaction, write);
    if (writerOf.get(write.value) === write) of.set(write.value, versionOf(write.value, write));
  }
  for (const read of reads) {
    if (!read.isExternal || !isOfVersion(read, writerOf, statuses)) continue;
    const version = of.get(read.value) ?? versionOf(read.value, undefined);
    of.set(read.value, version);
    version.readers.push(read);
  }
  const versions = { all: [...of.values()], of, finalWriteOf };
  orderByData(versions);
  return versions;
}

function versionOf(value: WrittenValue | null, writer: WriteSite | undefined): KeyVersion {
  return { value, writer, readers: [], followers: [] };
}

/**
 * Whether it is clear which version was read, and whether its writer, if there is one, is another transaction that
 * counts and left that value behind.
 */
function isOfVersion(
  { transaction, value }: RegisterRead,
  writerOf: KeyRecord['writerOf'],
  statuses: CommitStatuses,
): boolean {
  if (value === null) return true;
  const writer = writerOf.get(value);
  if (writer === undefined) return true;
  return writer !== null && writer.transaction !== transaction && writer.isFinal && statuses.counts(writer.transaction);
}

function orderByData({ all, of, finalWriteOf }: Versions): void {
  for (const version of all) {
    if (version.value === null) {
      for (const write of finalWriteOf.values())
        version.followers.push({ version: of.get(write.value), write, reason: { kind: 'initial' } });
      continue;
    }
    for (const { transaction } of version.readers) {
      const write = finalWriteOf.get(transaction);
      if (write)
        version.followers.push({ version: of.get(write.value), write, reason: { kind: 'overwrite', transaction } });
    }
  }
}

/** Adds the order in which each client read and wrote versions. */
export function orderByProcess({ all }: Versions, { history, statuses }: Inference): void {
  const compare = byInvocation(history);
  const uses = all.flatMap((version) => usesOf(version).map((use) => ({ ...use, version })));
  uses.sort((a, b) => compare(a.transaction, b.transaction) || a.operation - b.operation);
  const last = new Map<number, (typeof uses)[number]>();
  for (const use of uses) {
    const { process } = history[use.transaction]!;
    const before = last.get(process);
    if (before && before.transaction !== use.transaction && before.version !== use.version) {
      before.version.followers.push({
        version: use.version,
        write: use.version.writer,
        reason: { kind: 'process', earlier: before.transaction, later: use.transaction },
      });
    }
    if (statuses.isCommitted(use.transaction)) last.set(process, use);
  }
}

export function usesOf({ writer, readers }: KeyVersion): readonly Pick<WriteSite, 'transaction' | 'operation'>[] {
  return writer ? [writer, ...readers] : readers;
}
