/** The messages between clients, command handlers, the event store and the read model, and their notes in the trace. */
import type { Account, AccountEvent, AccountName, Command, CommandId, Position, Recorded } from './account.ts';

export type BankMessage =
  // Messages between clients and command handlers. Every command causes one event, and is done when that event is
  // stored.
  | ({ readonly type: 'command' } & Command)
  | { readonly type: 'done'; readonly recorded: Recorded }
  // Messages between command handlers and the event store.
  | { readonly type: 'load'; readonly id: CommandId; readonly account: AccountName }
  | {
      readonly type: 'stream';
      readonly id: CommandId;
      readonly snapshot: Account;
      readonly events: readonly Recorded[];
    }
  | {
      readonly type: 'append';
      readonly id: CommandId;
      readonly account: AccountName;
      readonly expected: number;
      readonly event: AccountEvent;
    }
  | { readonly type: 'appended'; readonly id: CommandId; readonly recorded: Recorded }
  | { readonly type: 'conflict'; readonly id: CommandId; readonly account: AccountName }
  | { readonly type: 'snapshot'; readonly account: AccountName; readonly state: Account }
  // Messages between the read model and the event store.
  | { readonly type: 'read'; readonly table: number; readonly from: Position }
  | { readonly type: 'events'; readonly table: number; readonly from: Position; readonly events: readonly Recorded[] }
  // Messages between clients and the read model. A token is the position of the last event that the client knows about.
  | { readonly type: 'query'; readonly serial: number; readonly account: AccountName; readonly token: Position | null }
  | {
      readonly type: 'answer';
      readonly serial: number;
      readonly account: AccountName;
      readonly balance: number;
      readonly version: number;
      readonly position: Position;
    };

export type Request = Omit<Command, 'client' | 'serial'> | { readonly kind: 'read'; readonly account: AccountName };

export type BankNote =
  // Notes of clients.
  | { readonly note: 'asked'; readonly serial: number; readonly request: Request }
  | { readonly note: 'done'; readonly serial: number; readonly outcome: 'accepted' | 'declined' }
  /**
   * `version` is how many of the account's events the answer includes; `written` is the version of the client's own
   * last change.
   */
  | {
      readonly note: 'saw';
      readonly serial: number;
      readonly account: AccountName;
      readonly balance: number;
      readonly version: number;
      readonly seen: number;
      readonly written: number;
    }
  // A command handler has restored an account from a snapshot and the events after it.
  | {
      readonly note: 'rebuilt';
      readonly account: AccountName;
      readonly balance: number;
      readonly version: number;
      readonly events: number;
    }
  // Notes of the event store.
  | {
      readonly note: 'recorded';
      readonly account: AccountName;
      readonly version: number;
      readonly type: AccountEvent['type'];
      readonly amount: number;
    }
  | {
      readonly note: 'conflict';
      readonly account: AccountName;
      readonly expected: number;
      readonly version: number;
      /** Whether the stream already has an event of the same command. */
      readonly duplicate: boolean;
    }
  | { readonly note: 'snapshot'; readonly account: AccountName; readonly version: number }
  // Notes of the read model.
  | { readonly note: 'counted'; readonly table: number; readonly events: number; readonly position: Position }
  | {
      readonly note: 'kept-waiting';
      readonly account: AccountName;
      readonly token: Position;
      readonly position: Position;
    }
  | { readonly note: 'rebuilding'; readonly table: number }
  /** `behind` counts the events that only the old table has applied. */
  | { readonly note: 'took-over'; readonly table: number; readonly position: Position; readonly behind: number }
  /** `isAtomic` says whether it saves the position and the balances in one write. */
  | { readonly note: 'resumed'; readonly table: number; readonly position: Position; readonly isAtomic: boolean };
