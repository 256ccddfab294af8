/** One move on its way, and what happens in it, as data. */
import type { FlowFault } from '../../../shared/contract/flow.ts';
import type { Value } from './functions.ts';
import type { Failure, Mishap, Program, Step } from './program.ts';
import type { Attempt, World } from './world.ts';

export type Actor = Pick<Attempt, 'id' | 'operation' | 'request'>;

export interface StepEvent {
  readonly kind: 'step';
  readonly actor: Actor;
  readonly step: Step;
  /** The variables before it. */
  readonly variables: readonly Value[];
  fault?: FlowFault | undefined;
  mishap?: Mishap | undefined;
  notes: readonly Value[];
  /** Why it didn't finish, if it didn't. */
  interruption?: Failure | 'waits' | 'under way';
}

export type FlowEvent =
  | StepEvent
  | ({ readonly fault?: FlowFault | undefined } & (
      | { readonly kind: 'start' | 'crash' | 'owner replaced' | 'start over' | 'timeout'; readonly actor: Actor }
      | { readonly kind: 'answer'; readonly actor: Actor; readonly status: number }
      | { readonly kind: 'lock expires'; readonly actor: Actor; readonly box: string }
      | { readonly kind: 'failover' | 'lag'; readonly box: string; readonly writes: number }
      | { readonly kind: 'rewind' | 'republish'; readonly box: string }
    ));

/** The world that a move changes, and where to note what happens, if anybody wants to know. */
export class Scene {
  readonly program: Program;
  readonly world: World;
  readonly events: FlowEvent[] | undefined;
  /** Until it has struck. */
  mishap: Mishap | undefined = undefined;
  /** What the move reads in the place of the committed rows. */
  replica: readonly number[] | undefined = undefined;
  /** The box to which it has committed. A replica gets all of one move's writes together. */
  committedTo: string | undefined = undefined;

  constructor(program: Program, world: World, events?: FlowEvent[]) {
    this.program = program;
    this.world = world;
    this.events = events;
  }

  /** Whether the move has this mishap, which strikes only once. */
  strikes(mishap: Mishap): boolean {
    if (this.mishap !== mishap) return false;
    this.mishap = undefined;
    return true;
  }
}
