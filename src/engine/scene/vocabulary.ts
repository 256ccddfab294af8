/** The vocabulary with which scenes refer to a system: its roles, fields, events, timers and messages. */
import type { Monitor, Property } from '../check/monitor.ts';
import type { Node } from '../sim/node.ts';
import type { NodeId } from '../sim/process.ts';
import type { Schedule } from '../sim/schedule.ts';
import type { System } from '../sim/system.ts';
import type { ClientHistory } from './client-history.ts';
import type { SceneValue } from './scene.ts';

export interface Word {
  readonly name: string;
  /** The word's meaning in one sentence. */
  readonly meaning: string;
}

export interface FieldWord extends Word {
  readonly type: 'number' | 'text' | 'number or text' | 'flag' | 'any value';
}

export interface EventWord extends Word {
  readonly fields: readonly FieldWord[];
}

export interface TimerWord extends Word {
  /** The kind of thing that follows the name, if anything. For example, "transaction" for the timer `votes T1`. */
  readonly of?: string;
}

export interface Vocabulary<Message> {
  /** Whether there may be other roles, fields and messages, because only the run shows them. */
  readonly isOpen?: true;
  readonly roles: readonly Word[];
  /** The node's role, or undefined if it has none. This is only called for nodes that are up. */
  roleOf(node: Node<Message>): string | undefined;
  readonly fields: readonly FieldWord[];
  /** The value of a node's field, or undefined if the node doesn't have this field now. */
  valueOf(node: Node<Message>, field: string): SceneValue | undefined;
  /** The names of the notes that processes write. */
  readonly events: readonly EventWord[];
  readonly messages: readonly Word[];
  typeOf(message: Message): string;
  readonly timers: readonly TimerWord[];
  /** The clients' history; missing if there are no clients whose history can be judged. */
  readonly history?: ClientHistory;
}

export interface NodeCommand {
  readonly node: NodeId;
  readonly command: string;
}

/** Everything that a scene needs to run. */
export interface SceneSetup<Message> {
  readonly system: System<Message>;
  readonly vocabulary: Vocabulary<Message>;
  /** The properties that the monitor checks. */
  readonly watched: readonly Property[];
  monitor(): Monitor<Message>;
  /** Faults that the system causes automatically. */
  readonly schedule: Schedule;
  /**
   * Validates a command.
   * @param told commands so far, in order
   * @throws UserError for a command that can't be given
   */
  checkCommand(command: NodeCommand, told: readonly NodeCommand[]): void;
}
