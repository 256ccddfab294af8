/** Finds and cites the events that explain a failure on the test's machine. */
import type { Evidence, Grading, RecordedEvent } from 'dsim/grading';

/** The result of a search for an event. Evidence without an event is ignored. */
export type Found = RecordedEvent | undefined;

/** What a failed check tells the learner. */
export interface Explanation {
  readonly message: string;
  readonly hint: string;
  readonly evidence?: readonly Evidence[];
}

/** Cites an event in one of its roles. A `plain` one is shown, but no line is marked for it. */
export const cite = {
  cause: (event: Found, remark: string): Evidence => ({ event, remark, role: 'cause' }),
  context: (event: Found, remark: string): Evidence => ({ event, remark, role: 'context' }),
  failure: (event: Found, remark: string): Evidence => ({ event, remark, role: 'failure' }),
  plain: (event: Found): Evidence => ({ event }),
};

/** Adds a note, so that a check can cite what the learner's code didn't do or see. */
export function addNote(t: Grading, sentence: string): RecordedEvent {
  t.note(sentence);
  return t.events.at(-1)!;
}

/** Finds the events of a kind between two other events. An undefined bound leaves that end of the range open. */
export function findEvents(t: Grading, kind: RecordedEvent['kind'], after?: Found, before?: Found): RecordedEvent[] {
  const [from, to] = [after?.index ?? -1, before?.index ?? Infinity];
  return t.events.filter((event) => event.kind === kind && event.index > from && event.index < to);
}

export function findLast(t: Grading, kind: RecordedEvent['kind'], name?: string): Found {
  return t.events.findLast((event) => event.kind === kind && (name === undefined || event.name === name));
}

/**
 * Cites the first read between two events of a key that was never written. That is often right, but it is also all that
 * a misspelled key leaves behind. Only a replay records reads, so no message or hint may depend on this one.
 */
export function citeMiss(t: Grading, after: Found, before?: Found): Evidence {
  const written = new Set(findEvents(t, 'write').map(({ name }) => name));
  const reads = after ? findEvents(t, 'read', after, before) : [];
  return cite.context(
    reads.find(({ name, value }) => value === undefined && !written.has(name)),
    'found nothing',
  );
}

/** Whether a stored key or value has this name anywhere in it. `card-11` doesn't mention `card-1`. */
export function mentions(value: unknown, name: string): boolean {
  if (typeof value === 'string') return value.split(name).some((rest, index) => index > 0 && !/^[a-z\d]/i.test(rest));
  if (typeof value !== 'object' || value === null) return false;
  const parts = Symbol.iterator in value ? [...(value as Iterable<unknown>)] : Object.entries(value);
  return parts.some((part) => mentions(part, name));
}

/**
 * Explains why a write wasn't on the disk yet at an event that relied on it.
 * @param deed that event as the beginning of a sentence, such as `append() returned`
 */
export function explainUnsynced(t: Grading, write: RecordedEvent, event: Found, deed: string): Required<Explanation> {
  const [sync] = findEvents(t, 'sync', write, event);
  const loss = write.isLost ? ', and the crash erased the write' : '';
  if (!sync)
    return {
      message: `${deed} with no sync after the write to "${write.name}"${loss}.`,
      hint: 'A sync saves only what was set before it began. Look at the order of that write and your syncs: one has to follow it.',
      evidence: [cite.cause(write, write.isLost ? 'not synced, so it is lost' : 'not synced')],
    };
  return {
    message: `${deed} while the sync of "${write.name}" was still running${loss}.`,
    hint: 'A write is safe only once its sync has finished. Does every call that relies on it wait for that?',
    evidence: [
      cite.context(write, write.isLost ? 'lost in the crash' : 'not on the disk yet'),
      cite.cause(sync, 'not finished in time'),
    ],
  };
}
