/**
 * The interface between the engine and whatever runs on a node. The reference Raft, a learner's Raft and a deliberately
 * broken one all implement it.
 */
import type { Random } from './random.ts';
import type { Micros } from './time.ts';

/** A node's index in the simulation's list of nodes. */
export type NodeId = number;

/**
 * Data that can be sent, stored and shown. The engine never changes it, and a process must not change what it has sent.
 */
export type Plain = null | boolean | number | string | readonly Plain[] | { readonly [key: string]: Plain };

/**
 * The code that runs on a node from a start or restart until the next crash. Its fields are lost in a crash. State that
 * must survive goes to `Context.store`.
 */
export interface Process<Message> {
  /**
   * Whether `onStart` writes what every later life needs on the disk. If a crash at time 0 comes before the first
   * start, the restart then calls `onStart`, so that a new node isn't mistaken for one that has lost its disk.
   */
  readonly formatsDisk?: true;
  /** The node starts for the first time. */
  onStart(): void;
  /** The node restarts after a crash. Recover from `Context.store`. */
  onRestart(): void;
  onMessage(from: NodeId, message: Message): void;
  /** A timer has fired. Setting a timer again under the same name replaces it. */
  onTimer(name: string): void;
  /** An alarm has fired. Only a process that sets `Alarms` needs this. */
  onAlarm?(name: string, token: number): void;
  /** The process has died. It may only send what its operating system would, to close its connections. */
  onCrash?(): void;
  /** Input from outside the system, such as a user's command for a client. */
  onCommand?(command: string): void;
  /**
   * Optional: why a new command can't be carried out now, in a sentence. Commands that are already part of a run aren't
   * checked again, so `onCommand` must accept any of them.
   */
  objectionTo?(command: string): string | undefined;
  /**
   * Optional: returns the state in memory as plain data, so that the engine can take checkpoints. Nothing in it may
   * change later. A process that extends `Actor` gets this and `restore` from there.
   */
  capture?(): unknown;
  /**
   * The reverse of `capture`, called on a new process whose disk is already restored. It must never change the given
   * state.
   */
  restore?(state: unknown): void;
  /**
   * Optional, for a process without `capture` and `restore`: returns some of its state for display. It must not change
   * anything.
   */
  show?(): unknown;
}

/**
 * Everything that a process can do. All its inputs from outside come through here, so a run can be repeated exactly.
 */
export interface Context<Message, Note = Plain> {
  readonly node: NodeId;
  /** The number of nodes, including clients. */
  readonly size: number;
  /** The time by this node's clock. */
  now(): Micros;
  send(to: NodeId, message: Message): void;
  setTimer(name: string, delay: Micros): void;
  cancelTimer(name: string): void;
  /** This node's own random source. What other nodes draw doesn't affect it. */
  readonly random: Random;
  readonly store: DurableStore;
  /** Records an event in the trace that a reader of the protocol would name, such as a vote or a commit. */
  note(note: Note): void;
}

/**
 * Timers that can't be set again, canceled or fired early. They need no unique name to be built and looked up, which
 * matters to a process that sets one for each request. The simulator's contexts have them; the state search's don't.
 */
export interface Alarms {
  /**
   * @param serial follows the name in the trace, which shows an ordinary timer: `work 17`
   * @param token is handed to `onAlarm`
   */
  setAlarm(name: string, serial: number, delay: Micros, token: number): void;
}

/**
 * A node's disk, with named cells and one append-only log. A write can be lost in a crash until `sync` returns. Values
 * are plain data and must not be changed after they are written. A damaged record reads as undefined; `isDamaged` tells
 * it from one that was never written, as a checksum would.
 */
export interface DurableStore {
  /** The keys of all cells that were written. */
  readonly keys: Iterable<string>;
  get(key: string): unknown;
  set(key: string, value: unknown): void;
  readonly log: DurableLog;
  /**
   * @param laterWrites how many of the last writes came after the sync had begun, and so aren't on disk when it ends
   */
  sync(laterWrites?: number): void;
  isDamaged(key: string): boolean;
}

/** Positions start at 0 and never change. */
export interface DurableLog {
  /** The position after the last entry. */
  readonly length: number;
  /** The first position that is still there; 0 until the beginning is discarded. */
  readonly start: number;
  /** The entry at a position; undefined outside of `start` to `length`, and if the entry is damaged. */
  at(position: number): unknown;
  append(value: unknown): void;
  /**
   * Removes every entry from position `length` on. If that is at or before `start`, the log is empty and continues at
   * `length`.
   */
  truncate(length: number): void;
  /** Removes every entry before a position. If that is past the end, the log is empty and continues there. */
  discard(position: number): void;
  isDamaged(position: number): boolean;
}
