/** The orchestrator of a saga: Garcia-Molina and Salem, "Sagas" (1987). */
import type { Store } from 'dsim';

/**
 * What has to be done for an order, in this order. `undo` makes up for a step;
 * null where nothing can.
 */
export const STEPS = [
  { action: 'charge', undo: 'refund' },
  { action: 'reserve', undo: 'release' },
  { action: 'ship', undo: null },
  { action: 'deduct', undo: null },
] as const;

export type Action =
  | 'charge'
  | 'refund'
  | 'reserve'
  | 'release'
  | 'ship'
  | 'deduct';

/**
 * Tells a service to do something for an order. Rejects when there is no answer
 * in time: then you don't know whether it was done.
 * @param key names the operation: when a service has carried out a command, it
 *   repeats its answer for the same key and does nothing else
 */
export type Call = (
  action: Action,
  order: string,
  key: string,
) => Promise<'done' | 'refused'>;

export type Outcome = 'completed' | 'cancelled';

export class Orchestrator {
  /**
   * Made when the process starts, and again when it restarts after a crash.
   * @param store survives crashes: `get`, `set`, and `await sync()`, without
   *   which a crash may undo what was set
   */
  constructor(call: Call, store: Store) {
    void call;
    void store;
  }

  /**
   * Takes an order through its steps, or undoes it.
   * @returns how it ended, once it has
   */
  async place(order: string): Promise<Outcome> {
    void order;
    throw new Error(
      'place() is yours to write: begin with an order that goes through.',
    );
  }

  /**
   * Called once after a restart. Goes on with every order that has not ended.
   * @returns once all of them have
   */
  async recover(): Promise<void> {
    throw new Error('recover() is yours to write: read what the store knows.');
  }
}
