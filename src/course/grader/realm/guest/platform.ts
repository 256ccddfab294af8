import type { HostBridge } from '../bridge.ts';
import type { Intrinsics } from './intrinsics.ts';

type Exports = Record<string, unknown>;

/** Creates the parts of Node that everyday code uses, on seeded randomness and virtual time: globals, and modules by name. */
export function createPlatform({ freeze, trunc, Error }: Intrinsics, host: HostBridge) {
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
    randomBytes(): never {
      throw new Error("randomBytes() isn't available here. Use randomUUID() or getRandomValues().");
    },
    createHash(): never {
      throw new Error(
        "createHash() isn't available here. Compare the values themselves, or write a hash such as FNV-1a.",
      );
    },
  });

  const named = (name: string, message: string): Error => Object.assign(new Error(message), { name });

  class AbortSignal {
    aborted = false;
    reason: unknown;
    readonly listeners = new Set<() => void>();

    static timeout(milliseconds: number): AbortSignal {
      const controller = new AbortController();
      wait(() => controller.abort(named('TimeoutError', 'The operation timed out.')), milliseconds);
      return controller.signal;
    }

    addEventListener(_type: string, listener: () => void): void {
      this.listeners.add(listener);
    }

    removeEventListener(_type: string, listener: () => void): void {
      this.listeners.delete(listener);
    }

    throwIfAborted(): void {
      if (this.aborted) throw this.reason;
    }
  }

  class AbortController {
    readonly signal = new AbortSignal();

    abort(reason: unknown = named('AbortError', 'The operation was aborted.')): void {
      if (this.signal.aborted) return;
      Object.assign(this.signal, { aborted: true, reason });
      for (const listener of this.signal.listeners) listener();
    }
  }

  class TextEncoder {
    encode(text = ''): Uint8Array {
      const bytes = encodeURIComponent(text).match(/%..|./g) ?? [];
      return Uint8Array.from(bytes, (byte) => (byte.length > 1 ? parseInt(byte.slice(1), 16) : byte.charCodeAt(0)));
    }
  }

  /** The context's own timers, which are virtual. */
  const context = globalThis as unknown as { setTimeout(callback: () => void, milliseconds: number): void };
  const wait = (callback: () => void, milliseconds: number): void => context.setTimeout(callback, milliseconds);

  const timers = freeze({
    setTimeout: (milliseconds: number, value?: unknown, { signal }: { signal?: AbortSignal } = {}): Promise<unknown> =>
      new Promise((resolve, reject) => {
        const abort = (): void => reject(named('AbortError', 'The operation was aborted.'));
        if (signal?.aborted) return abort();
        signal?.addEventListener('abort', abort);
        wait(() => {
          signal?.removeEventListener('abort', abort);
          resolve(value);
        }, milliseconds);
      }),
  });

  // Node 20 lacks it, and a verdict must not depend on the version.
  const withResolvers = (): Exports => {
    const parts: Exports = {};
    parts['promise'] = new Promise((resolve, reject) => void Object.assign(parts, { resolve, reject }));
    return parts;
  };
  Object.defineProperty(Promise, 'withResolvers', { value: withResolvers, writable: true, configurable: true });

  const modules: Readonly<Record<string, Exports>> = {
    crypto,
    'timers/promises': timers,
    perf_hooks: freeze({ performance: freeze({ now: (): number => host.now() }) }),
  };
  return { globals: { crypto, AbortController, AbortSignal, TextEncoder }, modules };
}
