/** The input of a search: nodes, what may happen to them, and the bounds. */
import type { NodeId } from '../../sim/process.ts';
import type { DiskState } from '../../sim/storage.ts';
import type { NodeSpec } from '../../sim/system.ts';

export interface SearchModel<Message> {
  readonly nodes: readonly NodeSpec<Message>[];
  /** Inputs from outside. Each arrives once, at any time, or never. */
  readonly commands?: readonly { readonly node: NodeId; readonly command: string }[];
  /**
   * A set keeps every message ever sent and may deliver it repeatedly, so loss and duplication are covered at no extra
   * cost (DSLabs, EuroSys 2019; Lamport's TLA+ models). A bag delivers each copy once, and bounds limit how many it may
   * lose or duplicate.
   */
  readonly network?: 'set' | 'bag';
  readonly bounds?: Bounds;
  /**
   * Timers that stand for a wait for the node's own disk. They fire at any time, in the order in which they were set,
   * hold up nothing else and don't count toward any bound. By default there are none.
   */
  readonly isDiskWait?: (timer: string) => boolean;
  readonly symmetry?: Symmetry<Message>;
  /**
   * If two choices on different nodes lead to the same world in either order, only one order is followed (sleep sets:
   * Godefroid, "Partial-Order Methods for the Verification of Concurrent Systems", 1996, ch. 5). Every world is still
   * checked.
   */
  readonly partialOrder?: boolean;
}

/**
 * Nodes that differ only in their number. Worlds that are equal up to swapping such nodes are checked once (Ip and
 * Dill, "Better Verification Through Symmetry", 1996). The nodes must run the same code, no property may name one of
 * them, and none may receive commands.
 */
export interface Symmetry<Message> {
  readonly nodes: readonly NodeId[];
  /**
   * Renames the nodes in a process's state or in a value on its disk. Sets of nodes have to be sorted again. When
   * worlds are compared, several nodes may get the same number below 0; data kept per node has to be sorted then, too.
   * @param cell the cell of the disk that holds the value; undefined for a process's state and for log entries
   */
  renameState?(state: unknown, rename: (node: NodeId) => NodeId, cell?: string): unknown;
  renameMessage?(message: Message, rename: (node: NodeId) => NodeId): Message;
}

/** How often things may happen in one run; 0 by default. */
export interface Bounds {
  readonly crashes?: number;
  /** Nodes that may crash; all by default. */
  readonly crashable?: readonly NodeId[];
  /** Whether crashed nodes may restart. */
  readonly restarts?: boolean;
  /** How many messages may be lost, if the network is a bag. */
  readonly losses?: number;
  readonly duplications?: number;
  /** How often timers may fire. Unlimited by default. */
  readonly timers?: number;
  /**
   * Whether every message in a bag arrives before any timer fires. Only messages of crashed nodes can then be lost, as
   * if the node had crashed while sending. Under this assumption, silence proves that a node has crashed.
   */
  readonly synchronous?: boolean;
}

/** One thing that can happen in a world. */
export type Choice =
  | { readonly kind: 'deliver' | 'lose' | 'duplicate'; readonly message: MessageId }
  | { readonly kind: 'timer'; readonly node: NodeId; readonly name: string }
  /** A node's oldest wait for its disk ends. */
  | { readonly kind: 'disk'; readonly node: NodeId }
  | { readonly kind: 'crash' | 'restart'; readonly node: NodeId }
  /** A command arrives. `command` is its index in the model. */
  | { readonly kind: 'command'; readonly command: number };

/** A message's number among all messages sent in a search. It identifies sender, receiver and content. */
type MessageId = number;

export interface SentMessage<Message> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

/** A read-only view of a node in a world. */
export interface WorldNode {
  readonly id: NodeId;
  readonly name: string;
  readonly isUp: boolean;
  /** The process's captured state, or what it shows if it can't be captured; undefined while the node is down. */
  readonly state: unknown;
  readonly disk: DiskState;
  /** The names of the pending timers, in the order in which they were set. */
  readonly timers: readonly string[];
}

/** A read-only view of a world, for invariants and goals. */
export interface WorldView<Message> {
  readonly nodes: readonly WorldNode[];
  /** The messages in the network; for a set, every message ever sent. */
  readonly messages: readonly SentMessage<Message>[];
}

/** A property that must hold in every reachable world. */
export interface Invariant<Message> {
  readonly id: string;
  readonly meaning: string;
  /** Describes what is wrong, with names and values. Returns undefined if the invariant holds. */
  violation(world: WorldView<Message>): string | undefined;
}
