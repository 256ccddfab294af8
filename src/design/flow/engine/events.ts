/** What happens in a run, as data. */
import type { FlowFault } from '#shared/contract/flow/flow.ts';
import type { FlowFailure, SqlStatement, StatementStart, StepFault, Table } from './program.ts';
import type { RedisCommandName } from './redis.ts';
import type { StoredRow } from './slots.ts';
import type { FlowValue } from './values.ts';
import type { Attempt, QueuedMessage, World } from './world.ts';

export type FlowActor = Pick<Attempt, 'id' | 'operation' | 'request'> & { readonly isLate?: boolean };

/** Something that a store may or may not do in a statement. The search tries both. */
export type StoreVariant =
  /** The statement starts, and maybe takes some of its locks or that of its last row, but doesn't finish yet. */
  | 'slow'
  | 'between locks'
  | 'last row'
  /** The statement takes another of the rows that its order leaves open, or goes through another index. */
  | 'other row'
  | 'other plan'
  /** An upsert meets a new row in a unique index that its "on conflict" doesn't name. */
  | 'other index'
  /** The statement waits behind a lock that is only requested, or that covers a neighboring key. */
  | 'queued'
  /** The statement locks a deleted row that InnoDB hasn't purged yet. */
  | 'unpurged row'
  /**
   * At read committed, the statement keeps the lock of a row that it has waited for, although the row no longer
   * matches.
   */
  | 'kept lock'
  /** Serializable snapshot isolation aborts more transactions than it has to. */
  | 'cautious abort'
  /** The clock shows the same time as at its last reading. */
  | 'same instant'
  /** The reply depends on the driver's settings, or on how much time has passed. */
  | 'other reply';

/** What a step has done to a table, a Redis key or a queue. */
export interface StoreAccess {
  readonly kind: SqlStatement['kind'] | 'publish';
  /** Missing for a queue. */
  readonly table?: Table;
  /** The Redis key, or the name of the queue. */
  readonly key?: string;
  readonly statement?: SqlStatement;
  /** How many rows it has found or changed. */
  readonly rows: number;
  /** The rows that a statement has found, or as it has written them. */
  readonly found?: readonly { readonly slot: number; readonly row: StoredRow }[];
  readonly command?: RedisCommandName;
  readonly options?: readonly string[];
  /** The values that a statement has returned, or a command's reply. */
  readonly outputs?: readonly FlowValue[];
  /** Whether a write still needs a commit. */
  readonly isPending?: boolean;
}

interface Recorded {
  /** The state that the event leaves, once its move is complete. */
  after?: World;
}

export interface StepEvent extends Recorded {
  readonly kind: 'step';
  readonly actor: FlowActor;
  readonly step: StatementStart;
  /** The variables before the step. */
  readonly variables: readonly FlowValue[];
  fault?: FlowFault | undefined;
  variant?: StepFault | StoreVariant | undefined;
  notes: readonly FlowValue[];
  readonly accesses: StoreAccess[];
  /** For a step that ends a transaction, whether it has committed. A write may have left its row as it was. */
  hasCommitted?: boolean;
  /** Whether the step has fixed the snapshot from which the rest of its transaction reads. */
  takesSnapshot?: boolean;
  /** Whether that snapshot has hidden a newer commit from the step. */
  readsOldSnapshot?: boolean;
  /** Why the step didn't finish, if it didn't. */
  interruption?: FlowFailure | 'waits' | 'under way';
}

export type FlowEvent =
  | StepEvent
  | (Recorded & { readonly fault?: FlowFault | undefined } & (
        | { readonly kind: 'start'; readonly actor: FlowActor; readonly message?: QueuedMessage | undefined }
        | { readonly kind: 'nack'; readonly actor: FlowActor; readonly fate: 'returned' | 'dead letter' | 'gone' }
        | { readonly kind: 'time passes'; readonly box: string; readonly seconds: number }
        | { readonly kind: 'crash' | 'owner replaced' | 'start over' | 'timeout'; readonly actor: FlowActor }
        | { readonly kind: 'answer'; readonly actor: FlowActor; readonly status: number }
        | { readonly kind: 'lock expires'; readonly actor: FlowActor; readonly box: string }
        | { readonly kind: 'key expires'; readonly box: string; readonly key: string }
        | { readonly kind: 'failover' | 'lag'; readonly box: string; readonly writes: number }
        | { readonly kind: 'rewind'; readonly box: string }
      ));
