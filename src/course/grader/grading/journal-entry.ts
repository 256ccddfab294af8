/** What a journal records. */
import { decode } from '../realm/wire.ts';
import type { StackFrame } from '../verdict.ts';
import type { CallbackOptions, RecordedEvent } from './api.ts';

/** An instance of a learner's class, with its number among those of the same life, from 1. */
export interface CreatedObject {
  readonly className: string;
  readonly ordinal: number;
  /** What the test calls it, such as `Ann`. */
  name?: string;
}

/** An event on the test's machine. Tests see it as a `RecordedEvent`, which describes the public fields. */
export class JournalEvent implements RecordedEvent {
  /** Identifies the run, so that an event of another run can't pass for evidence. */
  readonly run: symbol;
  readonly kind: RecordedEvent['kind'];
  readonly index: number;
  readonly at: number;
  readonly name: string;
  values: readonly unknown[] = [];
  start: JournalEvent | undefined;
  end: JournalEvent | undefined;
  error: string | undefined;
  isLost = false;
  /** The learner's object whose code runs; undefined for a function. */
  object: CreatedObject | undefined;
  /** The value as the test gave it, or as wire text. Most values are never looked at, so they are decoded late. */
  content: { readonly value: unknown } | { readonly text: string } | undefined;
  /** The learner's types in the value of a write or a read, if the driver has named them. */
  types: readonly string[] | undefined;
  /** The lines that were running, the innermost first. Only errors have them outside of a replay. */
  frames: readonly StackFrame[] = [];
  /** The number of a call among all calls of its case, by which a debugger finds it again. */
  callNumber: number | undefined;
  /** The test's options for drawing a request. */
  options: CallbackOptions | undefined;
  /** How many milliseconds the response to a request takes, if that is known in advance. */
  delay: number | undefined;
  /** The first sync that began after this write. */
  sync: JournalEvent | undefined;
  /** The writes that this crash erased. It is undefined if the code has a store, but has never written to it. */
  erased: readonly JournalEvent[] | undefined;
  /** Whether the test has disturbed the run here, for example by losing a request. */
  isDisturbance = false;

  constructor(run: symbol, kind: JournalEvent['kind'], index: number, at: number, name: string) {
    this.run = run;
    this.kind = kind;
    this.index = index;
    this.at = at;
    this.name = name;
  }

  get value(): unknown {
    const { content } = this;
    return content && 'text' in content ? decode(content.text) : content?.value;
  }

  /** Whether the cause of a failure is often found here, so that the entry is kept long after its neighbors. */
  get isNotable(): boolean {
    return this.kind === 'crash' || this.kind === 'note' || this.isDisturbance;
  }
}
