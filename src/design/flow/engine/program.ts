/** What the search runs: tables of rows, and operations whose instructions read and change them. */
import type { FlowFault } from '../../../shared/contract/flow.ts';
import type { FunctionName, Value } from './functions.ts';
import type { Row, Slots } from './slots.ts';

/** What a running attempt can ask about itself, and an invariant about the run. */
export type Fact = 'uuid' | 'retried' | 'awaited' | 'overtaken' | 'offset' | 'deadlocks';

export type Aggregate = 'count' | 'count distinct' | 'sum' | 'min' | 'max' | 'array_agg';

/** A compiled expression of a flow. A `scope` is the depth of the query whose current row is meant. */
export type Expression =
  | { readonly kind: 'value'; readonly value: Value }
  | { readonly kind: 'variable'; readonly index: number }
  | { readonly kind: 'argument'; readonly name: string }
  | { readonly kind: 'column'; readonly scope: number; readonly index: number }
  | { readonly kind: 'apply'; readonly name: FunctionName; readonly operands: readonly Expression[] }
  | { readonly kind: 'aggregate'; readonly name: Aggregate; readonly scope: number; readonly operand: Expression }
  | { readonly kind: 'query' | 'exists'; readonly query: Query }
  /** Holds for each row of a table, or for a row of nulls if it has none. */
  | { readonly kind: 'every'; readonly table: Table; readonly scope: number; readonly operand: Expression }
  | { readonly kind: 'fact'; readonly name: Fact }
  | { readonly kind: 'mishap'; readonly name: Mishap }
  | { readonly kind: 'serial'; readonly table: Table }
  /** How many requests of an operation got a status in this range. */
  | { readonly kind: 'answers'; readonly operation: string | undefined; readonly from: number; readonly to: number }
  | { readonly kind: 'published'; readonly queue: string };

export interface Table {
  readonly index: number;
  readonly name: string;
  readonly box: string;
  readonly columns: string[];
  readonly defaults: Expression[];
  /** The columns of the primary key, if it has one. */
  key: readonly number[];
  readonly uniques: { readonly columns: readonly number[]; readonly where?: Expression | undefined }[];
  /** The first column of each index. */
  readonly indexed: number[];
  readonly checks: Expression[];
  /** At the start. */
  rows: Row[];
  /** Whether some read of it may be stale. */
  isReadStale?: boolean;
  /** For change data capture, the variable in which a message carries each column. */
  feed?: readonly number[];
}

export interface Query {
  readonly table: Table;
  readonly scope: number;
  readonly where: Expression | undefined;
  /** The primary key, if the condition fixes it. */
  readonly key: readonly Expression[] | undefined;
  readonly usesIndex: boolean;
  readonly outputs: readonly Expression[];
  readonly isAggregate: boolean;
  readonly order?: { readonly by: Expression; readonly isDescending: boolean } | undefined;
  readonly limit?: number | undefined;
  readonly lock?: 'shared' | 'exclusive' | undefined;
  readonly ifLocked?: 'skip' | 'fail' | undefined;
}

/** An isolation level, by what the store does. The isolation simulation's levels have this shape. */
export interface Level {
  readonly reads: 'latest' | 'snapshot';
  readonly refusesChangedRows: boolean;
  readonly locks: 'nothing' | 'rows' | 'ranges';
  readonly locksGaps?: boolean;
  readonly watchesReads: boolean;
}

/** What the search has to know about a box. */
export interface Store {
  /** Whether a restart keeps its data. For a queue, whether it keeps a message until the ack. */
  readonly isDurable: boolean;
  readonly losesWrites: boolean;
  /** Of a statement outside a transaction. */
  readonly level: Level;
  /** Whether a write looks for its rows among the latest ones, as in InnoDB, and not in a snapshot. */
  readonly scansLatest: boolean;
}

/** A way in which a step can go other than the usual one. */
export type Mishap =
  | 'decline'
  | 'no response'
  | 'claim expired'
  /** The statement starts, and maybe locks its first or its last row, but doesn't finish yet. */
  | 'slow'
  | 'first row'
  | 'last row'
  /** It waits behind a lock that is only requested, or that covers a neighboring key. */
  | 'queued'
  /** Serializable snapshot isolation aborts more transactions than it has to. */
  | 'cautious abort';

/** A position among an operation's instructions. */
export interface Label {
  at: number;
}

/** The start of a statement as it was written. */
export interface Step {
  readonly kind: 'step';
  readonly text: string;
  /** In the drawing. Missing if the flow's author didn't write it. */
  readonly line: number | undefined;
  box: string | undefined;
  /** Whether others can act before it. */
  pauses: boolean;
  /** Whether the next step follows at once, since nobody can see this one. */
  leads?: boolean;
  readonly mishaps: Mishap[];
  /** The box whose lagging replica it may read. */
  staleIn?: string;
  /** Without it, an error ends the attempt. */
  onError?: Label | undefined;
  /** Where a durable operation goes on after a crash before this step. */
  resumesAt?: Label | undefined;
  /** Holds while it waits for the result of another attempt at its request. */
  awaitsResult?: Expression;
  /** Whether it starts afresh after waiting for a row, as a shorthand of several statements does. */
  isCompound?: boolean;
}

export type Assignment = readonly [column: number, value: Expression];

/** A compiled SQL statement. `into` has the variables for the outputs of the first row. */
export type Statement = { readonly query: Query; readonly into: readonly number[] } & (
  | { readonly kind: 'select' | 'delete' }
  | { readonly kind: 'update'; readonly set: readonly Assignment[] }
  | {
      readonly kind: 'insert';
      readonly values: readonly Expression[];
      /** The rejected row is in scope 1. Without assignments, nothing happens. */
      readonly onConflict?: Conflict | undefined;
    }
);

export interface Conflict {
  readonly columns?: readonly number[] | undefined;
  readonly set: readonly Assignment[];
  readonly where?: Expression | undefined;
}

export type Instruction =
  | Step
  | Statement
  | { readonly kind: 'assign'; readonly index: number; readonly value: Expression }
  | { readonly kind: 'jump'; readonly to: Label; readonly unless?: Expression }
  /** Values for the step's row in a counterexample. */
  | { readonly kind: 'note'; readonly values: readonly Expression[] }
  | { readonly kind: 'begin'; readonly box: string; readonly level: Level }
  | { readonly kind: 'commit' | 'rollback' | 'ack' | 'wait' | 'restart' | 'stop' }
  | {
      readonly kind: 'lock';
      readonly box: string;
      readonly name: Expression;
      readonly lasts: 'lease' | 'session' | 'transaction';
    }
  | { readonly kind: 'unlock'; readonly box: string; readonly name: Expression }
  | { readonly kind: 'publish'; readonly queue: string; readonly isDeduplicated: boolean; readonly isRelayed: boolean }
  | { readonly kind: 'spawn'; readonly operation: number }
  | { readonly kind: 'answer'; readonly status: Expression }
  | { readonly kind: 'fail'; readonly error: Failure };

export type Failure =
  | 'duplicate'
  | 'constraint'
  | 'serialization'
  | 'deadlock'
  | 'locked'
  | 'aborted'
  | 'declined'
  | 'timeout';

/** The variables that every statement sets: how many rows it found or changed, and its error. */
export const ROWS = 0;
export const ERROR = 1;

export type Repair = 'reconciler' | 'hold expiry' | 'cache expiry' | 'refund';

export type Trigger =
  | { readonly kind: 'request' | 'spawn' }
  | { readonly kind: 'message'; readonly queue: string }
  /** Runs once, has no client, and doesn't crash. */
  | { readonly kind: 'job'; readonly runs: 'in a race' | 'at a deadline' | 'last' }
  /** These start for each request for which the condition holds. A timer takes a single move. */
  | { readonly kind: 'sweep' | 'timer'; readonly when: Expression; readonly repair?: Repair };

export interface Operation {
  readonly name: string;
  readonly service: string;
  /** The box whose messages or rows start it. */
  readonly source?: string | undefined;
  readonly trigger: Trigger;
  readonly isSingleWriter: boolean;
  readonly instructions: readonly Instruction[];
  /** For each instruction, the variables that may still be read. No others are part of a state. */
  readonly live: readonly (readonly number[])[];
}

export interface Request {
  readonly operation: number;
  readonly client: string;
  readonly arguments: ReadonlyMap<string, Value>;
  /** Whether it's interchangeable with the request before it, so that one order of starting is enough. */
  readonly isLikePrevious: boolean;
  /** A run has the requests of one group. */
  readonly group: number;
}

export interface Program {
  readonly tables: readonly Table[];
  readonly slots: Slots;
  readonly stores: ReadonlyMap<string, Store>;
  /** The box of each queue. */
  readonly queues: ReadonlyMap<string, string>;
  readonly operations: readonly Operation[];
  readonly requests: readonly Request[];
  readonly variables: readonly string[];
  readonly faults: readonly FlowFault[];
  /** Those that some expression asks for. Tracking others would only multiply the states. */
  readonly facts: ReadonlySet<Fact | 'published'>;
  /** Whether a client that is still waiting takes its answer from a later operation. */
  readonly defersAnswers: boolean;
  /** Bits to remember about a commit, for a rule about the order in which rows appear. */
  readonly watch?: ((before: readonly number[], after: readonly number[]) => number) | undefined;
}
