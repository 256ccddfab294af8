import type { HostBridge } from '../bridge.ts';
import type { Intrinsics } from './intrinsics.ts';

export interface GuestTimer {
  readonly callback: (...values: unknown[]) => unknown;
  readonly values: unknown[];
  /** Milliseconds between two calls; 0 for a timer that fires once. */
  readonly every: number;
}

interface Deferred {
  readonly promise: Promise<unknown>;
  readonly resolve: (value: unknown) => void;
  readonly reject: (reason: unknown) => void;
}

/** An `await` or a `then` whose promise is pending. */
export interface Wait {
  /** The number of the life's event in which it began. */
  readonly event: number;
  readonly owner: number;
  /** An error that is never thrown, for its stack. */
  readonly origin: Error;
}

type Table<Item> = Record<string | number, Item>;

/** Everything that one life of a node keeps here. Once it has ended, nothing else refers to its code. */
export interface GuestLife {
  readonly id: number;
  readonly modules: Table<{ exports: Record<string, unknown> }>;
  readonly timers: Table<GuestTimer>;
  /** The host's promises have negative numbers. A table would turn those into text, so they are kept without the sign. */
  readonly hostPromises: Table<Deferred>;
  readonly ownPromises: Table<Deferred>;
  readonly objects: Table<object>;
  /** What `console.count` and `console.time` keep for each label. */
  readonly consoleCounts: Table<number>;
  readonly consoleStarts: Table<number>;
  /** `process.pid` and `process.env`, from their first use on. */
  pid?: number;
  environment?: Record<string, string>;
  /** The last id that was given out. Each life counts from 0, so a repeated life gives the same ids. */
  lastId: number;
  /**
   * The id of the last timer. Timers have a count of their own, so their names don't depend on the number of promises.
   */
  lastTimer: number;
  /** How often the host has entered this life. */
  events: number;
  /** Where the code waits. Only a traced life records that. */
  waits: Table<Wait> | undefined;
}

/**
 * The lives that haven't ended, and the one whose code is running. Only one runs at a time, because all consequences of
 * a call are drained before the next call comes in.
 */
export function createLives(intrinsics: Intrinsics, host: HostBridge) {
  const { create, Promise: NativePromise, apply } = intrinsics;
  const table = <Item>(): Table<Item> => create(null) as Table<Item>;
  const lives = table<GuestLife>();
  let current: GuestLife | undefined;

  const now = (): GuestLife => {
    if (!current) throw new intrinsics.Error('No node is running.');
    return current;
  };

  const deferredAt = (id: number): Deferred => {
    const deferreds = id > 0 ? now().ownPromises : now().hostPromises;
    return (deferreds[id > 0 ? id : 0 - id] ??= defer());
  };

  const defer = (): Deferred => {
    let resolve!: Deferred['resolve'];
    let reject!: Deferred['reject'];
    const promise = new NativePromise<unknown>((onValue, onError) => {
      resolve = onValue;
      reject = onError;
    });
    return { promise, resolve, reject };
  };

  const ignoreRejection = async (promise: Promise<unknown>): Promise<void> => {
    try {
      await promise;
    } catch {
      // Catching the rejection is enough to mark it as handled.
    }
  };

  return {
    begin(id: number): GuestLife {
      return (lives[id] = {
        id,
        modules: table(),
        timers: table(),
        hostPromises: table(),
        ownPromises: table(),
        objects: table(),
        consoleCounts: table(),
        consoleStarts: table(),
        lastId: 0,
        lastTimer: 0,
        events: 0,
        waits: undefined,
      });
    },
    end(id: number): void {
      delete lives[id];
    },
    /** Makes this life the current one. */
    enter(id: number): GuestLife {
      const life = lives[id];
      if (!life) throw new intrinsics.Error('This life of the node is over.');
      current = life;
      life.events++;
      return life;
    },
    now,
    /** The life entered last, if any. */
    present: (): GuestLife | undefined => current,
    nextId: (): number => ++now().lastId,
    nextTimer: (): number => ++now().lastTimer,
    promise: (id: number): Promise<unknown> => deferredAt(id).promise,
    /**
     * Settles the promise with this number. It may be rejected before anybody awaits it. That isn't the learner's
     * mistake, so it is never reported as unhandled.
     */
    settle(id: number, isRejected: boolean, value: unknown): void {
      // Learner code may not have received the promise yet. Then it is created here.
      const { promise, resolve, reject } = deferredAt(id);
      // Positive numbers belong to the guest's own promises. The host never mentions them again.
      if (id > 0) delete now().ownPromises[id];
      if (!isRejected) return resolve(value);
      void ignoreRejection(promise);
      reject(value);
    },
    /** Calls a function that has no caller to catch its errors, such as a timer's. */
    run(callback: (...values: unknown[]) => unknown, values: unknown[], describe: (thrown: unknown) => string): void {
      try {
        apply(callback, undefined, values);
      } catch (thrown) {
        host.uncaught(describe(thrown));
      }
    },
  };
}

export type Lives = ReturnType<typeof createLives>;
