/** The orchestrator of a saga: Garcia-Molina and Salem, "Sagas" (1987). */
import { sleep, type Store } from 'dsim';

/** What has to be done for an order, in this order. `undo` makes up for a step; null where nothing can. */
export const STEPS = [
  { action: 'charge', undo: 'refund' },
  { action: 'reserve', undo: 'release' },
  { action: 'ship', undo: null },
  { action: 'deduct', undo: null },
] as const;

export type Action = 'charge' | 'refund' | 'reserve' | 'release' | 'ship' | 'deduct';

/**
 * Tells a service to do something for an order. Rejects when there is no answer in time: then you don't know whether it
 * was done.
 * @param key names the operation: when a service has carried out a command, it repeats its answer for the same key and
 * does nothing else
 */
export type Call = (action: Action, order: string, key: string) => Promise<'done' | 'refused'>;

export type Outcome = 'completed' | 'cancelled';

/** An order's progress. `done` counts the steps that are done and not compensated. */
interface Progress {
  readonly done: number;
  readonly direction: 'forward' | 'back';
}

const RETRY_AFTER = 20;

export class Orchestrator {
  readonly #call: Call;
  readonly #store: Store;
  /** The orders that this process is working on. */
  readonly #underWay = new Map<string, Promise<Outcome>>();

  constructor(call: Call, store: Store) {
    this.#call = call;
    this.#store = store;
  }

  /** An order that is placed again is still one order. */
  place(order: string): Promise<Outcome> {
    const outcome = this.#underWay.get(order) ?? this.#run(order);
    this.#underWay.set(order, outcome);
    return outcome;
  }

  async recover(): Promise<void> {
    await Promise.all(this.#orders().map((order) => this.place(order)));
  }

  async #run(order: string): Promise<Outcome> {
    let progress = this.#store.get<Progress>(`order ${order}`);
    if (!progress) {
      this.#store.set('orders', [...this.#orders(), order]);
      progress = await this.#write(order, { done: 0, direction: 'forward' });
    }
    while (progress.direction === 'forward' && progress.done < STEPS.length) {
      const answer = await this.#ask(STEPS[progress.done]!.action, order);
      progress = await this.#write(
        order,
        answer === 'done' ? { ...progress, done: progress.done + 1 } : { ...progress, direction: 'back' },
      );
    }
    while (progress.direction === 'back' && progress.done > 0) {
      const { undo } = STEPS[progress.done - 1]!;
      if (undo) await this.#ask(undo, order);
      progress = await this.#write(order, { ...progress, done: progress.done - 1 });
    }
    return progress.direction === 'forward' ? 'completed' : 'cancelled';
  }

  /** Saves progress before the orchestrator acts on it, so a crash can't hide what it has begun. */
  async #write(order: string, progress: Progress): Promise<Progress> {
    this.#store.set(`order ${order}`, progress);
    await this.#store.sync();
    return progress;
  }

  /** Retries until it gets an answer. The key is the same even after a crash, so the service acts once. */
  async #ask(action: Action, order: string): Promise<'done' | 'refused'> {
    for (;;) {
      try {
        return await this.#call(action, order, `${order} ${action}`);
      } catch {
        await sleep(RETRY_AFTER);
      }
    }
  }

  #orders(): readonly string[] {
    return this.#store.get<string[]>('orders') ?? [];
  }
}
