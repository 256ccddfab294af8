import type { HostBridge } from '../bridge.ts';
import type { Intrinsics } from './intrinsics.ts';
import type { Lives, GuestTimer } from './lives.ts';

type Callback = GuestTimer['callback'];

/**
 * Creates Node's timers in virtual time.
 * @param run calls a function that has no caller to catch its errors
 */
export function createTimers(
  { apply, resolved, trunc, TimerHandle, TypeError }: Intrinsics,
  host: HostBridge,
  lives: Lives,
  run: (callback: Callback, values: unknown[]) => void,
) {
  const cancel = (id: number): void => {
    const { timers } = lives.now();
    if (!timers[id]) return;
    delete timers[id];
    host.clearTimer(id);
  };

  /** No timer keeps a node alive, so `ref` and `unref` only change what `hasRef` returns. */
  class Timeout extends TimerHandle {
    readonly #id = lives.nextTimer();
    readonly #timer: GuestTimer;
    readonly #delay: number;
    #hasRef = true;
    #isClosed = false;

    constructor(callback: unknown, delay: number, every: number, values: unknown[]) {
      super();
      if (typeof callback !== 'function') throw new TypeError('A timer’s first argument must be a function.');
      this.#timer = { callback: (...given) => apply(callback, this, given) as unknown, values, every };
      this.#delay = delay;
      this.refresh();
    }

    ref(): this {
      this.#hasRef = true;
      return this;
    }

    unref(): this {
      this.#hasRef = false;
      return this;
    }

    hasRef(): boolean {
      return this.#hasRef;
    }

    refresh(): this {
      if (this.#isClosed) return this;
      cancel(this.#id);
      lives.now().timers[this.#id] = this.#timer;
      host.setTimer(this.#id, this.#delay);
      return this;
    }

    close(): this {
      this.#isClosed = true;
      cancel(this.#id);
      return this;
    }

    [Symbol.toPrimitive](): number {
      return this.#id;
    }
  }

  // As in Node, a delay is in whole milliseconds, and at least one. A delay that is too long counts as one.
  const delayOf = (milliseconds: unknown): number => {
    const given = trunc(+(milliseconds as number));
    return given >= 1 && given <= 2147483647 ? given : 1;
  };
  const clear = (timer: unknown): void => {
    if (timer instanceof Timeout) timer.close();
    else if (typeof timer === 'number' || typeof timer === 'string') cancel(+timer);
  };
  const settled = resolved();

  return {
    setTimeout: (callback: unknown, milliseconds?: unknown, ...values: unknown[]) =>
      new Timeout(callback, delayOf(milliseconds), 0, values),
    setInterval: (callback: unknown, milliseconds?: unknown, ...values: unknown[]) =>
      new Timeout(callback, delayOf(milliseconds), delayOf(milliseconds), values),
    setImmediate: (callback: unknown, ...values: unknown[]) => new Timeout(callback, 0, 0, values),
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
    queueMicrotask: (callback: unknown): void => {
      if (typeof callback !== 'function') throw new TypeError('The argument of queueMicrotask must be a function.');
      void (async () => {
        await settled;
        run(callback as Callback, []);
      })();
    },
  };
}

export type Timers = ReturnType<typeof createTimers>;
