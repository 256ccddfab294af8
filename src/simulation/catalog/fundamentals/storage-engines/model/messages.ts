/** The messages between clients and storage engines. Everything within a tick is sent together. */
export type Key = number;
/**
 * The number of the write that created this version of the row, as counted in the engine's log. Rows start with version
 * 0.
 */
export type Version = number;

export interface Request {
  readonly id: number;
  readonly key: Key;
}

export interface Write extends Request {
  readonly version: Version;
}

export interface Row extends Request {
  /** The row's version; null if the row can't be read. */
  readonly version: Version | null;
}

export type StorageMessage =
  | { readonly type: 'write'; readonly writes: readonly Request[] }
  | { readonly type: 'written'; readonly writes: readonly Write[] }
  | { readonly type: 'read'; readonly reads: readonly Request[] }
  | { readonly type: 'rows'; readonly rows: readonly Row[] };

/** Events worth naming in the trace. */
export type StorageNote =
  /** Compaction merged several runs into one. */
  | { readonly note: 'compacted'; readonly level: number; readonly rows: number }
  /** Level 0 has too many files, so writes stall. */
  | { readonly note: 'stalled'; readonly files: number }
  | { readonly note: 'resumed' }
  /** All changes so far are in their pages on disk, so the log can start over. */
  | { readonly note: 'checkpoint'; readonly pages: number }
  /** The disk failed to write a page, and fsync reports it. */
  | { readonly note: 'sync-failed'; readonly page: number }
  /** A crash left a page half old and half new. */
  | { readonly note: 'torn-page'; readonly page: number; readonly isRestored: boolean }
  /** After a crash, the engine replayed its log. */
  | { readonly note: 'recovered'; readonly writes: number };
