/** What the projection has done with each sale, and when it was restarted or rebuilt. */
import type { Grading, RecordedEvent } from 'dsim/grading';
import type { Explanation } from '../../../../../shared-tests/patterns/evidence.ts';

export interface Sale {
  readonly partition: number;
  readonly offset: number;
  readonly product: string;
  readonly cents: number;
  readonly time: number;
}

export type Token = Pick<Sale, 'partition' | 'offset'>;

/** Release 1 counts sales without tax, release 2 with 20%, and release 3 with 40%. */
export type Release = 1 | 2 | 3;

/** One read of the log. */
export interface Read {
  readonly after: number;
  /** Whether the read's page began with sales at or before `after`. */
  readonly repeats: boolean;
  readonly event: RecordedEvent;
}

export interface Entry {
  readonly sale: Sale;
  readonly soldAt: number;
  /** The reads that have returned the sale. */
  readonly reads: Read[];
  /** The calls of `value` for the sale. They are only a clue: a program may ask for a value and not count it. */
  readonly valued: RecordedEvent[];
}

export interface Rebuild {
  readonly at: number;
  hasReturned: boolean;
  event?: RecordedEvent | undefined;
}

export interface Trace {
  readonly partitions: readonly Entry[][];
  /** The first and the last read of each partition since the process started. */
  readonly cursors: Map<number, { readonly first: Read; readonly last: Read }>;
  readonly rebuilds: Rebuild[];
  /** The last crash. */
  crash: RecordedEvent | undefined;
  /** The first sign of a lost update. Counting again repairs one, so customers may see the fault only much later. */
  lostUpdate?: Explanation;
  release: Release;
}

/** The sales of a product, and the wrong number that `revenue` has returned for it. */
export interface Mismatch {
  readonly t: Grading;
  readonly entries: readonly Entry[];
  readonly actual: number;
}

export const placeOf = ({ sale }: Entry): string => `offset ${sale.offset} of partition ${sale.partition}`;

export function valueOf({ cents }: Sale, release: Release): number {
  return (cents * (4 + release)) / 5;
}

export function sumOf(entries: readonly Entry[], release: Release): number {
  return entries.reduce((sum, { sale }) => sum + valueOf(sale, release), 0);
}
