import type { Node } from '../sim/node.ts';
import type { NodeId } from '../sim/process.ts';
import type { Clients } from './clients.ts';
import type { NodeSet } from './scene.ts';
import type { Tallies } from './tallies.ts';
import type { Vocabulary } from './vocabulary.ts';

/** Names that statements gave to sets of nodes. */
export type NamedNodes = ReadonlyMap<string, readonly NodeId[]>;

/** The nodes at some moment, their names, and what is known about the run so far. */
export interface SceneState<Message> {
  readonly nodes: readonly Node<Message>[];
  readonly vocabulary: Vocabulary<Message>;
  /** The groups that the scene defines. */
  readonly groups: ReadonlyMap<string, NodeSet>;
  readonly tallies: Tallies;
  readonly clients: Clients;
}
