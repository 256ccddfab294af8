import type { History } from '../history.ts';
import type { Contradiction, DirectResult } from './direct/timeline.ts';
import type { Precedence } from './precedence.ts';

/** A sequential specification: how an object behaves when operations run one at a time. */
export interface Model<State, Input, Output> {
  readonly name: string;
  readonly initial: State;
  /**
   * The state after an operation; undefined if the object would not have returned this output.
   * @param output undefined if unknown, and then any output is possible
   */
  apply(state: State, input: Input, output: Output | undefined): State | undefined;
  /** A key that is equal exactly for equal states. */
  key(state: State): string;
  /** The memory that a state takes if its key doesn't show that. */
  readonly bytesPerState?: number;
  /**
   * Whether an operation with this output never changes the state. Such operations make the search for an order much
   * shorter.
   * @param output undefined if unknown
   */
  observes?(input: Input, output: Output | undefined): boolean;
  /** Whether an operation leaves the same state no matter what the state was before. */
  overwrites?(input: Input): boolean;
  /**
   * The values that an operation may put into the object, and the values that its output shows were there. Reading a
   * value that nobody put in is an error.
   */
  values?(input: Input, output: Output | undefined): ValueKeys;
  /**
   * Constraints on the order of operations that follow from the outputs of a part's whole history. They make a search
   * much shorter.
   */
  precedence?(history: History<Input, Output>): Precedence;
  /** Decides the history of a part without a search; undefined if that isn't possible. */
  decide?(history: History<Input, Output>): DirectResult | undefined;
  /** Looks for a contradiction in the history of a part whose search takes long. Finding none proves nothing. */
  refute?(history: History<Input, Output>): Contradiction | undefined;
  /** The same object with a compact form of its states, which is possible once the whole history of a part is known. */
  compact?(history: History<Input, Output>): CompactModel<unknown, Input, Output>;
  /**
   * The part of the object that an operation touches, if its parts are independent. A history is linearizable if the
   * history of each part is (locality, Herlihy and Wing 1990, Theorem 1).
   */
  partOf?(input: Input): string;
}

/** Values as keys, in the format of `Model.key`, so an object's initial content counts as put in. */
export interface ValueKeys {
  readonly put?: string;
  readonly shown?: string;
}

export type CompactModel<State, Input, Output> = Pick<
  Model<State, Input, Output>,
  'initial' | 'apply' | 'key' | 'bytesPerState'
>;
