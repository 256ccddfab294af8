/** The messages between clients and a server. Each attempt at a query has its own number. */
export type QueryMessage =
  | { readonly type: 'Request'; readonly attempt: number }
  | { readonly type: 'Reply'; readonly attempt: number };

/** Events worth naming in the trace. */
export type QueryNote =
  | { readonly note: 'timed out'; readonly query: number; readonly retries: boolean }
  | { readonly note: 'dropped'; readonly attempt: number };
