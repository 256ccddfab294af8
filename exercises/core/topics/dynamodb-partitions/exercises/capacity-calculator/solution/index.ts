/** What a DynamoDB table costs in capacity units, and whether its most popular item fits into a partition. */

export type Kind = 'eventual read' | 'strong read' | 'transactional read' | 'write' | 'transactional write';

export interface Requests {
  readonly kind: Kind;
  readonly itemBytes: number;
  /** A whole number. */
  readonly perSecond: number;
  /** The share of these requests that is for the table's most popular item, from 0 to 1. */
  readonly hottestShare: number;
}

/** A global secondary index. */
export interface Index {
  readonly name: string;
  /** The size of its entries: keys and projected attributes. */
  readonly entryBytes: number;
  /** What each write to the table changes of the entry. */
  readonly changes: 'nothing' | 'attributes' | 'key';
}

export interface Units {
  readonly read: number;
  readonly write: number;
}

export interface Plan {
  readonly table: Units;
  /** By name of the index. */
  readonly indexes: Readonly<Record<string, number>>;
  readonly monthly: Units;
  readonly heat: Units;
}

const UNIT_BYTES: Units = { read: 4 * 1024, write: 1024 };
const PARTITION: Units = { read: 3_000, write: 1_000 };
const SECONDS_OF_A_MONTH = 30 * 24 * 60 * 60;
const FACTOR: Readonly<Record<Kind, number>> = {
  'eventual read': 0.5,
  'strong read': 1,
  'transactional read': 2,
  write: 1,
  'transactional write': 2,
};
const INDEX_WRITES: Readonly<Record<Index['changes'], number>> = { nothing: 0, attributes: 1, key: 2 };

/** The capacity units that one request costs. */
export function unitsOf(kind: Kind, itemBytes: number): number {
  return FACTOR[kind] * Math.ceil(itemBytes / UNIT_BYTES[budgetOf(kind)]);
}

export function planFor(load: readonly Requests[], indexes: readonly Index[]): Plan {
  const units = (budget: keyof Units, share: (requests: Requests) => number): number =>
    sum(
      load
        .filter(({ kind }) => budgetOf(kind) === budget)
        .map((requests) => share(requests) * requests.perSecond * unitsOf(requests.kind, requests.itemBytes)),
    );
  const all = { read: units('read', () => 1), write: units('write', () => 1) };
  const writes = sum(load.filter(({ kind }) => budgetOf(kind) === 'write').map(({ perSecond }) => perSecond));
  const ofIndexes = indexes.map(
    ({ entryBytes, changes }) => writes * INDEX_WRITES[changes] * unitsOf('write', entryBytes),
  );
  return {
    table: { read: Math.ceil(all.read), write: Math.ceil(all.write) },
    indexes: Object.fromEntries(indexes.map(({ name }, i) => [name, ofIndexes[i]!])),
    monthly: { read: all.read * SECONDS_OF_A_MONTH, write: (all.write + sum(ofIndexes)) * SECONDS_OF_A_MONTH },
    heat: {
      read: units('read', ({ hottestShare }) => hottestShare) / PARTITION.read,
      write: units('write', ({ hottestShare }) => hottestShare) / PARTITION.write,
    },
  };
}

function budgetOf(kind: Kind): keyof Units {
  return kind.endsWith('read') ? 'read' : 'write';
}

function sum(values: readonly number[]): number {
  return values.reduce((all, value) => all + value, 0);
}
