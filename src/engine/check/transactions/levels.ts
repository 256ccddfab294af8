/**
 * Isolation levels, and the anomalies that each one forbids. The levels are only partially ordered, so a history may
 * allow several that don't imply each other. For example, write skew rules out serializability but not snapshot
 * isolation.
 *
 * Sources: Adya, "Weak Consistency" (1999), for PL-1 to PL-3; Adya, Liskov and O'Neil (ICDE 2000); Cerone and Gotsman,
 * "Analysing Snapshot Isolation" (2018), Theorem 4.1, for snapshot isolation by cycles; Daudjee and Salem (VLDB 2006)
 * for sessions; Elle and Jepsen's map of consistency models (jepsen.io/consistency) for how they imply one another.
 *
 * Adya's PL-SI orders transactions by the clock of the database, which clients can't see. Here, snapshot isolation
 * means that some order of starts and commits explains the history (generalized snapshot isolation, Elnikety et al.
 * 2005). The strong levels also require that a transaction starts after the commits of all transactions that precede it
 * in client order or in real time.
 */
import { ANOMALIES, GENERALIZATIONS, type AnomalyName, type FamilyName } from './anomalies.ts';

export type IsolationLevel =
  | 'read-uncommitted'
  | 'read-committed'
  | 'cursor-stability'
  | 'consistent-view'
  | 'repeatable-read'
  | 'snapshot-isolation'
  | 'serializable'
  | 'strong-session-read-uncommitted'
  | 'strong-session-read-committed'
  | 'strong-session-snapshot-isolation'
  | 'strong-session-serializable'
  | 'strong-read-uncommitted'
  | 'strong-read-committed'
  | 'strong-snapshot-isolation'
  | 'strict-serializable';

/** The order that a level respects in addition to that of the data. */
export type LevelOrder = 'none' | 'process' | 'real-time';

export interface LevelDefinition {
  readonly order: LevelOrder;
  /** The next weaker levels. Every history of this level satisfies them, too. */
  readonly implies: readonly IsolationLevel[];
  /** The anomalies that it forbids in addition to those that its implied levels forbid. */
  readonly forbids: readonly (AnomalyName | FamilyName)[];
}

/**
 * The definition of each isolation level. Weaker levels come before stronger ones. Two rules differ from Adya, for whom
 * reads must return some written version and transactions must read their own writes. Here the first applies to all
 * levels. The second, as in Elle, applies only to levels at which a transaction sees one state of the database. Cursor
 * stability protects only updates that follow a read through a cursor; here every read counts as one.
 */
export const LEVELS: Readonly<Record<IsolationLevel, LevelDefinition>> = {
  // Adya's PL-1.
  'read-uncommitted': {
    order: 'none',
    implies: [],
    forbids: ['G0', 'garbage-read', 'duplicate-elements', 'cyclic-versions'],
  },
  // Adya's PL-2.
  'read-committed': {
    order: 'none',
    implies: ['read-uncommitted'],
    forbids: ['G1', 'dirty-update', 'incompatible-order'],
  },
  // Adya's PL-CS.
  'cursor-stability': { order: 'none', implies: ['read-committed'], forbids: ['lost-update'] },
  // Adya's PL-2+.
  'consistent-view': { order: 'none', implies: ['cursor-stability'], forbids: ['G-single', 'internal'] },
  // Adya's PL-2.99.
  'repeatable-read': { order: 'none', implies: ['cursor-stability'], forbids: ['G2-item', 'internal'] },
  // Adya's PL-SI.
  'snapshot-isolation': { order: 'none', implies: ['consistent-view'], forbids: ['G-nonadjacent'] },
  // Adya's PL-3.
  serializable: { order: 'none', implies: ['repeatable-read', 'snapshot-isolation'], forbids: ['G2'] },
  'strong-session-read-uncommitted': { order: 'process', implies: ['read-uncommitted'], forbids: ['G0-process'] },
  'strong-session-read-committed': {
    order: 'process',
    implies: ['read-committed', 'strong-session-read-uncommitted'],
    forbids: ['G1c-process'],
  },
  'strong-session-snapshot-isolation': {
    order: 'process',
    implies: ['snapshot-isolation', 'strong-session-read-committed'],
    forbids: ['G-nonadjacent-process'],
  },
  'strong-session-serializable': {
    order: 'process',
    implies: ['serializable', 'strong-session-snapshot-isolation'],
    forbids: ['G2-item-process'],
  },
  'strong-read-uncommitted': {
    order: 'real-time',
    implies: ['strong-session-read-uncommitted'],
    forbids: ['G0-realtime'],
  },
  'strong-read-committed': {
    order: 'real-time',
    implies: ['strong-session-read-committed', 'strong-read-uncommitted'],
    forbids: ['G1c-realtime'],
  },
  'strong-snapshot-isolation': {
    order: 'real-time',
    implies: ['strong-session-snapshot-isolation', 'strong-read-committed'],
    forbids: ['G-nonadjacent-realtime'],
  },
  // Adya's PL-SS.
  'strict-serializable': {
    order: 'real-time',
    implies: ['strong-session-serializable', 'strong-snapshot-isolation'],
    forbids: ['G2-item-realtime'],
  },
};

export const LEVEL_NAMES = Object.keys(LEVELS) as readonly IsolationLevel[];

/** The levels that none of the others implies. */
export function strongestOf(levels: readonly IsolationLevel[]): readonly IsolationLevel[] {
  return levels.filter((level) => !levels.some((other) => other !== level && isAtLeast(other, level)));
}

/** Whether every history of the first level also satisfies the second. */
export function isAtLeast(level: IsolationLevel, other: IsolationLevel): boolean {
  return level === other || LEVELS[level].implies.some((weaker) => isAtLeast(weaker, other));
}

/** The levels that each anomaly rules out, the weaker ones first. */
export const RULED_OUT_BY = Object.fromEntries(ANOMALIES.map((anomaly) => [anomaly, ruledOutBy(anomaly)])) as Readonly<
  Record<AnomalyName, readonly IsolationLevel[]>
>;

function ruledOutBy(anomaly: AnomalyName): readonly IsolationLevel[] {
  const names = [anomaly, ...(GENERALIZATIONS[anomaly] ?? [])];
  const forbidding = LEVEL_NAMES.filter((level) => LEVELS[level].forbids.some((name) => names.includes(name)));
  return LEVEL_NAMES.filter((level) => forbidding.some((weaker) => isAtLeast(level, weaker)));
}
