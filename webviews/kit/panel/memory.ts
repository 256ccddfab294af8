/** The layout that a panel's page passes on to later pages, after the panel was hidden, closed or reloaded. */
import { effect, signal, type Signal } from '@preact/signals';
import * as v from 'valibot';

/** The store for a panel's look, as provided by bridge.ts. */
export interface Memory {
  readonly look: unknown;
  remember(look: unknown): void;
}

/** Each part of the layout as a separate signal. */
export type LookSignals<Look> = { readonly [Name in keyof Look]: Signal<Look[Name]> };

/**
 * Restores what an earlier page has stored, and stores every later change of a signal.
 * @param schema must have defaults for parts that are missing or in another version's format
 */
export function createLookSignals<Entries extends v.ObjectEntries>(
  schema: v.ObjectSchema<Entries, undefined>,
  memory: Memory,
): LookSignals<v.InferOutput<typeof schema>> {
  const look = Object.fromEntries(Object.entries(memory.look ?? {}));
  const parts = Object.entries(schema.entries).map(([name, entry]) => {
    const known = v.safeParse(entry, look[name]);
    return [name, signal<unknown>(known.success ? known.output : v.parse(entry, undefined))] as const;
  });
  let isAsItWas = true;
  effect(() => {
    const next = Object.fromEntries(parts.map(([name, part]) => [name, part.value]));
    if (!isAsItWas) memory.remember(next);
    isAsItWas = false;
  });
  return Object.fromEntries(parts) as unknown as LookSignals<v.InferOutput<typeof schema>>;
}
