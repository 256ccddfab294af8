/** What the projection has done with each sale, and when it was restarted or rebuilt. */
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

export interface Entry {
  readonly sale: Sale;
  readonly soldAt: number;
  /** The reads that have returned it, each with its `after` and the offset at which its page began. */
  readonly reads: { readonly after: number; readonly from: number; readonly at: number }[];
  /** When `value` was called for it. A program may ask for a value that it doesn't count, so this is only a clue. */
  readonly valuedAt: number[];
}

export interface Rebuild {
  readonly at: number;
  hasReturned: boolean;
}

export interface Trace {
  readonly partitions: readonly Entry[][];
  /** By partition, the reads since the process started. */
  readonly cursors: Map<number, { readonly first: number; readonly last: number; readonly at: number }>;
  readonly rebuilds: Rebuild[];
  crashedAt: number | undefined;
  release: Release;
}

export function valueOf({ cents }: Sale, release: Release): number {
  return (cents * (4 + release)) / 5;
}

export function sumOf(entries: readonly Entry[], release: Release): number {
  return entries.reduce((sum, { sale }) => sum + valueOf(sale, release), 0);
}
