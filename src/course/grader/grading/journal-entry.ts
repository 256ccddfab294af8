/** What a journal records. */
import type { UnsyncedWrite } from '../realm/life.ts';

/** What a function of the test comes to. */
export interface Reply {
  readonly value?: unknown;
  readonly error?: string;
}

/** A reply that is known in advance. */
export interface Answer extends Reply {
  readonly milliseconds: number;
}

export interface CalledBack {
  readonly kind: 'called back';
  readonly name: string;
  readonly values: readonly unknown[];
  /** The object that was given the function. */
  readonly object: CreatedObject | undefined;
  answer?: Answer;
  /** The reply that the learner's code has got, and how many entries there were by then. */
  reply?: Reply & { readonly position: number };
}

export type Entry =
  | { readonly kind: 'created'; readonly object: CreatedObject; readonly values: readonly unknown[] }
  | { readonly kind: 'called'; readonly call: JournalCall }
  | { readonly kind: 'ended'; readonly call: JournalCall; readonly end: () => string; readonly isError?: boolean }
  | CalledBack
  | { readonly kind: 'passed'; readonly milliseconds: number }
  | {
      readonly kind: 'crashed';
      readonly what: string;
      readonly lost: readonly UnsyncedWrite[];
    }
  | { readonly kind: 'noted'; readonly text: string };

/** An instance of a learner's class, with its number among those of the same life, from 1. */
export interface CreatedObject {
  readonly className: string;
  readonly ordinal: number;
}

export interface JournalCall {
  /** The object whose method it is; undefined for a function. */
  readonly object: CreatedObject | undefined;
  readonly name: string;
  readonly values: readonly unknown[];
}

/** The export or method whose code runs, as in `LamportClock.receive`. */
export function subjectOf(entry: Entry): string | undefined {
  if (entry.kind === 'created') return entry.object.className;
  if (entry.kind !== 'called' && entry.kind !== 'ended') return undefined;
  const { object, name } = entry.call;
  return object ? `${object.className}.${name}` : name;
}
