import type { HostBridge } from '../bridge.ts';
import type { createAssert } from './assert.ts';
import type { Codec } from './codec.ts';
import type { createEmitter } from './emitter.ts';
import type { Intrinsics } from './intrinsics.ts';
import type { Lives, GuestTimer } from './lives.ts';
import type { Abortable, createSignals } from './signals.ts';
import type { createText } from './text.ts';
import type { createTimers } from './timers.ts';

type Exports = Record<string, unknown>;

/** The functions that the platform is made of, as they are inside the context. */
export interface PlatformParts {
  readonly createTimers: typeof createTimers;
  readonly createSignals: typeof createSignals;
  readonly createEmitter: typeof createEmitter;
  readonly createText: typeof createText;
  readonly createAssert: typeof createAssert;
}

/** Creates the parts of Node that everyday code uses, on seeded randomness and virtual time: globals, and modules by name. */
export function createPlatform(
  parts: PlatformParts,
  intrinsics: Intrinsics,
  host: HostBridge,
  lives: Lives,
  codec: () => Codec,
) {
  const { freeze, trunc, Error } = intrinsics;
  const run = (callback: GuestTimer['callback'], values: unknown[]): void =>
    lives.run(callback, values, codec().describe);
  const now = (): number => host.now();
  const timers = parts.createTimers(intrinsics, host, lives, run);
  const signals = parts.createSignals(timers, now, run);

  /**
   * Creates throwing stubs for functions that we don't offer. The caller may catch the error, so a failing case also
   * names it as a likely cause.
   */
  const refused = (names: string, advice: string): Exports =>
    Object.fromEntries(
      names.split(' ').map((name) => [
        name,
        function (): never {
          const message = `${name}() isn't available here. ${advice}`;
          host.mistake(codec().describe(Object.assign(new Error(message), { name: 'Warning' })));
          throw new Error(`${message}.`);
        },
      ]),
    );

  const below = (bound: number): number => trunc(host.random() * bound);
  const crypto = freeze({
    randomUUID: (): string =>
      'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, (place) =>
        (place === 'x' ? below(16) : 8 + below(4)).toString(16),
      ),
    randomInt: (from: number, to?: number): number => (to === undefined ? below(from) : from + below(to - from)),
    getRandomValues(array: ArrayBufferView): ArrayBufferView {
      const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
      for (let i = 0; i < bytes.length; i++) bytes[i] = below(256);
      return array;
    },
    ...refused('randomBytes randomFillSync', 'Use randomUUID() or getRandomValues()'),
    ...refused('createHash createHmac hash', 'Compare the values themselves, or write a hash such as FNV-1a'),
  });

  const sleep = (milliseconds?: number, value?: unknown, { signal }: Abortable = {}): Promise<unknown> =>
    signals.abortable(signal, (resolve) => {
      const timer = timers.setTimeout(resolve, milliseconds, value);
      return () => timers.clearTimeout(timer);
    });
  const nextTurn = (value?: unknown, { signal }: Abortable = {}): Promise<unknown> =>
    signals.abortable(signal, (resolve) => {
      const timer = timers.setImmediate(resolve, value);
      return () => timers.clearImmediate(timer);
    });
  const promisedTimers = freeze({
    setTimeout: sleep,
    setImmediate: nextTurn,
    /** Ticks that come while the loop's body is busy are delivered afterward. */
    async *setInterval(milliseconds?: number, value?: unknown, { signal }: Abortable = {}): AsyncGenerator {
      let ticks = 0;
      let wake: ((value?: unknown) => void) | undefined;
      const interval = timers.setInterval(() => {
        if (!signal?.aborted) ticks++;
        wake?.();
      }, milliseconds);
      const waitForTick = (resolve: (value: unknown) => void) => {
        wake = resolve;
        return () => (wake = undefined);
      };
      try {
        for (; ; ticks--) {
          if (ticks === 0) await signals.abortable(signal, waitForTick);
          yield value;
        }
      } finally {
        timers.clearInterval(interval);
      }
    },
    scheduler: freeze({
      wait: (milliseconds: number, options?: Abortable) => sleep(milliseconds, undefined, options),
      yield: () => nextTurn(),
    }),
  });

  const promisify = (original: (...values: unknown[]) => unknown): unknown => {
    if (original === timers.setTimeout) return sleep;
    if (original === timers.setImmediate) return nextTurn;
    return function (this: unknown, ...values: unknown[]) {
      return new Promise((resolve, reject) => {
        original.call(this, ...values, (error: Error | null, value: unknown) =>
          error ? reject(error) : resolve(value),
        );
      });
    };
  };

  const nanoseconds = (): bigint => BigInt(Math.round(now() * 1_000)) * 1_000n;
  const hrtime = ([seconds, rest]: readonly [number, number] = [0, 0]): number[] => {
    const passed = nanoseconds() - BigInt(seconds) * 1_000_000_000n - BigInt(rest);
    return [Number(passed / 1_000_000_000n), Number(passed % 1_000_000_000n)];
  };
  const process = freeze({
    get pid(): number {
      return (lives.now().pid ??= 2 + trunc(host.random() * 4_000_000));
    },
    get env(): Record<string, string> {
      return (lives.now().environment ??= {});
    },
    hrtime: freeze(Object.assign(hrtime, { bigint: nanoseconds })),
    uptime: (): number => now() / 1_000,
    nextTick: (callback: GuestTimer['callback'], ...values: unknown[]): void =>
      timers.queueMicrotask(() => callback(...values)),
    ...refused('on once exit kill', 'A node only ends by a crash, which runs no handler, so leave it out'),
    ...refused('memoryUsage cpuUsage', 'Count your entries or calls instead'),
    ...refused('emitWarning', 'Use console.warn()'),
  });
  const performance = freeze({
    now,
    get timeOrigin(): number {
      return Math.ceil(host.date() - now());
    },
    ...refused('mark measure', 'Subtract two results of performance.now()'),
  });

  /** A `WeakRef` that keeps its target alive. The language allows that, and nothing else is the same in every run. */
  class WeakRef {
    readonly #target: object;

    constructor(target: object) {
      this.#target = target;
    }

    deref(): object {
      return this.#target;
    }
  }

  class FinalizationRegistry {
    readonly #tokens = new WeakSet<object>();

    register(_target: object, _held: unknown, token?: object): void {
      if (token) this.#tokens.add(token);
    }

    unregister(token: object): boolean {
      return this.#tokens.delete(token);
    }
  }

  const events = Object.assign(
    parts.createEmitter(signals),
    refused('on addAbortListener getEventListeners', 'Add a listener with emitter.on() or addEventListener()'),
  );
  const modules: Readonly<Record<string, object>> = {
    ...parts.createAssert((value) => codec().shown(value)),
    crypto,
    events,
    perf_hooks: freeze({ performance }),
    process,
    timers: freeze({ ...timers, promises: promisedTimers }),
    'timers/promises': promisedTimers,
    util: freeze({
      promisify,
      ...refused('inspect format isDeepStrictEqual', 'Use JSON.stringify() or console.log()'),
    }),
  };
  const classes = { ...signals.classes, WeakRef, FinalizationRegistry };
  return { globals: { ...timers, ...classes, ...parts.createText(), crypto, performance, process }, modules };
}
