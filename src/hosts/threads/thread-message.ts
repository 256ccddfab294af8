/** A thread's messages about its work: repeated progress reports, and the result at the end. */
export type ThreadMessage<Progress, End> =
  | { readonly kind: 'progress'; readonly progress: Progress }
  | { readonly kind: 'end'; readonly end: End };
