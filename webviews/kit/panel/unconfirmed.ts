/**
 * Keeps input that the user has typed or ticked, but not confirmed yet. VS Code discards a page without warning when it
 * reloads the window or hides the panel, so the input is stored with the panel's look at every change.
 */
import { signal, type Signal } from '@preact/signals';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import * as v from 'valibot';

export interface UnconfirmedInput {
  get(name: string): unknown;
  /** Stores plain data, or removes it if `value` is undefined. */
  set(name: string, value: unknown): void;
}

declare global {
  /** The bridge provides this store as a global, because the whiteboard has a bundle of its own. */
  var unconfirmedInput: UnconfirmedInput | undefined;
}

/** Returns what an earlier page has left under a name, or undefined if that is missing or has another format. */
export function readUnconfirmed<Value>(name: string, schema: v.GenericSchema<unknown, Value>): Value | undefined {
  const kept = v.safeParse(schema, globalThis.unconfirmedInput?.get(name));
  return kept.success ? kept.output : undefined;
}

export function keepUnconfirmed(name: string, value: unknown): void {
  globalThis.unconfirmedInput?.set(name, value);
}

/**
 * Works like `useSignal`, but the value survives the page for as long as the component is shown.
 * @param name identifies the input among all that the panel can show
 */
export function useUnconfirmed<Value>(
  name: string,
  schema: v.GenericSchema<unknown, Value>,
  initial: NoInfer<Value>,
): Signal<Value> {
  const input = useMemo(() => signal(readUnconfirmed(name, schema) ?? initial), [name]);
  useLayoutEffect(() => {
    const stop = input.subscribe((value) => keepUnconfirmed(name, value === initial ? undefined : value));
    return () => {
      stop();
      keepUnconfirmed(name, undefined);
    };
  }, [input]);
  return input;
}
