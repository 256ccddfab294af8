import type { Interleaving, Pause, ThreadEvent, ThreadStep } from '../../realm/interleaving.ts';
import type { StackFrame } from '../../verdict.ts';
import type { JournalEvent } from '../journal-entry.ts';

/** What the threads did in one run of `t.interleavings`. Only a traced run has their steps. */
export class ThreadLog implements Interleaving {
  pause: Pause | undefined;
  /** The threads' events, each with the index of the journal's latest entry at that moment. */
  readonly events: { readonly event: ThreadEvent; readonly after: number }[] = [];
  /** The indexes of the journal's entries that lie before and at the end of the concurrent calls. */
  span: { readonly after: number; through: number } | undefined;
  /** The first point from which on every pause fails, up to this run's. */
  firstFailing: number | undefined;
  /** Whether the run has failed only because the driver has reported a race. */
  isDataRace = false;
  readonly framesOf: (stack: string) => readonly StackFrame[];
  private readonly entries: readonly JournalEvent[];

  /** @param entries the journal's, which grow */
  constructor(entries: readonly JournalEvent[], framesOf: ThreadLog['framesOf']) {
    this.entries = entries;
    this.framesOf = framesOf;
  }

  get steps(): readonly ThreadStep[] {
    return this.events.flatMap(({ event }) => ('cells' in event ? event : []));
  }

  find<Kind extends 'paused' | 'resumed' | 'race'>(kind: Kind): Extract<ThreadEvent, { kind: Kind }> | undefined {
    return this.events.find(({ event }) => event.kind === kind)?.event as Extract<ThreadEvent, { kind: Kind }>;
  }

  record(event: ThreadEvent): void {
    this.events.push({ event, after: this.latest });
  }

  /** Counts the points during some work, and pauses at one. */
  count<Result>(pause: Pause, work: () => Result): Result {
    const span = (this.span = { after: this.latest, through: Infinity });
    this.pause = pause;
    try {
      return work();
    } finally {
      this.pause = undefined;
      span.through = this.latest;
    }
  }

  private get latest(): number {
    return this.entries.at(-1)?.index ?? -1;
  }
}
