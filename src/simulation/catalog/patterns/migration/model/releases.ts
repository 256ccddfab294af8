/**
 * The releases that move a service from one table to another. Each is compatible with the one before it and the one
 * after it (Xu, "Online migrations at scale", 2017).
 */
export type TableName = 'old' | 'new';

export interface Release {
  readonly name: string;
  /** The table whose data customers see. */
  readonly reads: TableName;
  /** Whether it also reads the other table, and compares the results. */
  readonly compares: boolean;
  /** The tables that get changes. The first one confirms them, and the second one gets a copy. */
  readonly writes: readonly [first: TableName, second?: TableName];
}

export const RELEASES = [
  { name: 'old-only', reads: 'old', compares: false, writes: ['old'] },
  { name: 'write-both', reads: 'old', compares: false, writes: ['old', 'new'] },
  { name: 'compare', reads: 'old', compares: true, writes: ['old', 'new'] },
  { name: 'read-new', reads: 'new', compares: false, writes: ['new', 'old'] },
  { name: 'new-only', reads: 'new', compares: false, writes: ['new'] },
] as const satisfies readonly Release[];

export type ReleaseName = (typeof RELEASES)[number]['name'];

export function findRelease(name: string): Release | undefined {
  return RELEASES.find((release) => release.name === name);
}
