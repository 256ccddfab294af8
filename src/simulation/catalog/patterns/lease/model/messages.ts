/** The messages of clients, the lock service and the store, their records, and their notes. */

/** A fencing token. It is incremented with each grant, so a later holder has a higher token. */
export type Token = number;

export type LeaseMessage =
  // Messages between clients and the lock service.
  | { readonly type: 'request'; readonly serial: number }
  /** Answers the request with this number. While another client holds the lock, there is no answer. */
  | { readonly type: 'grant'; readonly serial: number; readonly token: Token }
  /** Asks to extend the lease before it ends. The rounds of a token count from 1. */
  | { readonly type: 'renew'; readonly token: Token; readonly round: number }
  | { readonly type: 'renewed'; readonly token: Token; readonly round: number }
  | { readonly type: 'release'; readonly token: Token }
  // Messages between clients and the store.
  | { readonly type: 'read'; readonly token: Token }
  | { readonly type: 'value'; readonly token: Token; readonly value: number }
  | { readonly type: 'write'; readonly token: Token; readonly value: number }
  | { readonly type: 'written'; readonly token: Token }
  /** The store has seen a higher token than this one. */
  | { readonly type: 'fenced'; readonly token: Token };

/** A record of the store's log. */
export interface Write {
  readonly token: Token;
  readonly value: number;
}

/** Events worth naming in the trace. */
export type LeaseNote =
  | { readonly note: 'granted'; readonly token: Token; readonly client: number }
  /** A lease was extended. The service notes this, and later the client when it learns of it. */
  | { readonly note: 'extended'; readonly token: Token }
  | { readonly note: 'renewed'; readonly token: Token }
  | { readonly note: 'expired'; readonly token: Token }
  | { readonly note: 'released'; readonly token: Token }
  | { readonly note: 'holding'; readonly token: Token }
  | { readonly note: 'gave-up'; readonly token: Token; readonly why: 'lease-over' | 'fenced' }
  | { readonly note: 'worked'; readonly token: Token; readonly value: number }
  | { readonly note: 'wrote'; readonly token: Token; readonly value: number }
  | { readonly note: 'refused'; readonly token: Token; readonly fence: Token };
