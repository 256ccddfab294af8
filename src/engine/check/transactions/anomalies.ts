/**
 * The anomalies in a history of transactions. The names come from Adya ("Weak Consistency", 1999) and Elle (Kingsbury
 * and Alvaro, VLDB 2020); lost update and write skew from Berenson et al. (SIGMOD 1995).
 */
import type { Key, Read, WrittenValue } from './history.ts';

/** Cycles of dependencies between transactions, the worst first. */
export type CycleName =
  /** A cycle of writes only: each transaction overwrote the other. */
  | 'G0'
  /** A cycle of writes and reads: information flowed in a circle. */
  | 'G1c'
  /** A transaction overwrote a write that happened after its own read. */
  | 'lost-update'
  /**
   * A cycle with exactly one anti-dependency: a transaction saw part of what others did and missed the rest. Also
   * called read skew.
   */
  | 'G-single'
  /** A cycle with several anti-dependencies, no two in a row. */
  | 'G-nonadjacent'
  /** Two transactions each read what the other writes, and write to different keys. */
  | 'write-skew'
  /** A cycle with anti-dependencies in a row. */
  | 'G2-item';

/** Cycles that exist only because of client order or real time. */
export type OrderedCycleName = `${Exclude<CycleName, 'lost-update' | 'write-skew'>}-${'process' | 'realtime'}`;

export type AnomalyName =
  | CycleName
  | OrderedCycleName
  /** A committed transaction read a write of an aborted one. */
  | 'G1a'
  /** A transaction read an intermediate value, which its writer overwrote before committing. */
  | 'G1b'
  /** A committed write builds on an aborted one. */
  | 'dirty-update'
  /** A transaction read a value that it wrote itself only later. */
  | 'future-read'
  /** A read contradicts earlier reads or writes of the same transaction. */
  | 'internal'
  /** Two reads of a list, neither of which is a prefix of the other. */
  | 'incompatible-order'
  /** A list contains a value more often than it was appended. */
  | 'duplicate-elements'
  /** A read returned a value that nobody wrote. */
  | 'garbage-read'
  /** Versions of a register that come before one another. */
  | 'cyclic-versions';

/** Names of whole families of anomalies, which can be looked up as well. */
export type FamilyName = 'G1' | 'G2';

export type DependencyKind =
  /** Write-dependency: `to` overwrote a write of `from`. */
  | 'ww'
  /** Read-dependency: `to` read a write of `from`. */
  | 'wr'
  /** Anti-dependency: `to` overwrote what `from` had read. */
  | 'rw'
  /** The same client ran `from` before `to`. */
  | 'process'
  /** `from` completed before `to` was invoked. */
  | 'real-time';

/** An arrow in a drawing: `from` comes before `to`. */
export interface Dependency {
  readonly kind: DependencyKind;
  readonly from: number;
  readonly to: number;
  /** The operations that prove the dependency. */
  readonly evidence?: Evidence;
  /** The reason in one sentence. */
  readonly meaning: string;
}

interface Evidence {
  readonly key: Key;
  /** The indexes of the two operations within their transactions. */
  readonly operations: readonly [from: number, to: number];
  /** The values that these operations wrote or read. */
  readonly values: readonly [from: AccessedValue, to: AccessedValue];
}

/** A value that was written, or the result of a read. */
export type AccessedValue = WrittenValue | Exclude<Read['value'], undefined>;

export interface Anomaly {
  /** The most specific name that fits. */
  readonly name: AnomalyName;
  /** The more general anomalies that this is a case of, from specific to general. */
  readonly isA: readonly (AnomalyName | FamilyName)[];
  /** Ids of the transactions involved; for a cycle, in its order. */
  readonly transactions: readonly number[];
  /** The arrows of a cycle in order, back to its start. For other anomalies, the arrows worth drawing. */
  readonly dependencies: readonly Dependency[];
  /** Transactions of unknown outcome that are assumed to have committed because their writes were read. */
  readonly assumed: readonly number[];
  /**
   * Whether these transactions have no smaller cycle of this kind; false if the budget ran out before that was clear.
   */
  readonly isSmallest: boolean;
  /** Describes the anomaly, with names and values. */
  readonly meaning: string;
}

/**
 * The more general anomalies that each one is a case of, from specific to general. On single items, every cycle with an
 * anti-dependency is a G2-item. A lost update is a G-single: whichever of the two wrote second overwrote a value that
 * it hadn't seen.
 */
export const GENERALIZATIONS: Readonly<Partial<Record<AnomalyName, readonly (AnomalyName | FamilyName)[]>>> = {
  'future-read': ['G1c', 'G1'],
  G0: ['G1c', 'G1'],
  G1a: ['G1'],
  G1b: ['G1'],
  G1c: ['G1'],
  'lost-update': ['G-single', 'G-nonadjacent', 'G2-item', 'G2'],
  'G-single': ['G-nonadjacent', 'G2-item', 'G2'],
  'G-nonadjacent': ['G2-item', 'G2'],
  'write-skew': ['G2-item', 'G2'],
  'G2-item': ['G2'],
  'G0-process': ['G1c-process'],
  'G-single-process': ['G-nonadjacent-process', 'G2-item-process'],
  'G-nonadjacent-process': ['G2-item-process'],
  'G0-realtime': ['G1c-realtime'],
  'G-single-realtime': ['G-nonadjacent-realtime', 'G2-item-realtime'],
  'G-nonadjacent-realtime': ['G2-item-realtime'],
};

/** Every anomaly, the worst first. */
export const ANOMALIES: readonly AnomalyName[] = [
  'garbage-read',
  'duplicate-elements',
  'cyclic-versions',
  'incompatible-order',
  'internal',
  'future-read',
  'G0',
  'dirty-update',
  'G1a',
  'G1b',
  'G1c',
  'lost-update',
  'G-single',
  'G-nonadjacent',
  'write-skew',
  'G2-item',
  'G0-process',
  'G1c-process',
  'G-single-process',
  'G-nonadjacent-process',
  'G2-item-process',
  'G0-realtime',
  'G1c-realtime',
  'G-single-realtime',
  'G-nonadjacent-realtime',
  'G2-item-realtime',
];
