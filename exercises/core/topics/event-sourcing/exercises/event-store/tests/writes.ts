/** Explains a failure from what the event store's calls have written, and what crashes and other calls did to that. */
import type { Details, Evidence, Grading, RecordedEvent } from 'dsim/grading';
import {
  cite,
  citeMiss,
  explainUnsynced,
  findEvents,
  findLast,
  mentions,
  type Explanation,
  type Found,
} from '../../../../../shared-tests/patterns/evidence.ts';

/** What the recorded events add to a check's own message. Its hint replaces the check's. */
export type Cause = Partial<Explanation>;

export function failWith(
  t: Grading,
  heading: string,
  cause: Cause,
  details: Omit<Details, 'evidence'> & Pick<Cause, 'evidence'> = {},
): never {
  return t.expect.fail(cause.message ? `${heading} ${cause.message}` : heading, {
    ...details,
    hint: cause.hint ?? details.hint,
    evidence: [...(cause.evidence ?? []), ...(details.evidence ?? [])],
  });
}

export function citeAnswer(t: Grading, remark: string): Evidence {
  return cite.failure(findLast(t, 'return'), remark);
}

/** Finds the calls of `append` and `handle`, for one stream or for all. */
export function findWriters(t: Grading, stream?: string): RecordedEvent[] {
  return findEvents(t, 'call').filter(
    ({ name, values: [own] }) => (name === 'append' || name === 'handle') && own === (stream ?? own),
  );
}

/** Explains why the store may not have what was written to it. */
export function explainStored(t: Grading, stream?: string): Cause {
  const writers = findWriters(t, stream);
  const last = writers.at(-1);
  if (!last) return {};
  const rival = findRival(t, last, stream);
  const isInterrupted = findEvents(t, 'crash', last).length > 0;
  if (rival && !isInterrupted) return { evidence: citeOverlap(t, rival, last) };
  const cause = rival ? undefined : (findRefusedWrite(t, writers) ?? findCollision(t, stream));
  if (cause) return cause;
  if (isInterrupted) return explainCrash(t, last);
  const writes = findEvents(t, 'write', last, last.end).slice(-3);
  return { evidence: [writers.at(-2), last, ...writes].map(cite.plain).concat(citeMiss(t, last, last.end)) };
}

/** Explains what the next crash did to the writes of a call. */
export function explainCrash(t: Grading, call: Found): Cause {
  const [crash] = findEvents(t, 'crash', call);
  if (!call || !crash) return { evidence: [cite.plain(call)] };
  const writes = findEvents(t, 'write', call, call.end ?? crash);
  const [saved, lost] = [writes.findLast(({ isLost }) => !isLost), writes.find(({ isLost }) => isLost)];
  if (lost && call.end) {
    const why = explainUnsynced(t, lost, call.end, `${call.name}() returned`);
    return { ...why, evidence: [...why.evidence, cite.context(call.end, 'confirms the write')] };
  }
  if (lost && saved)
    return {
      message: `Your code synced "${saved.name}" before it wrote "${lost.name}", and the crash kept only the first.`,
      evidence: [
        cite.context(saved, 'survives the crash'),
        cite.cause(saved.end?.start, 'saves only a part'),
        cite.cause(lost, 'lost in the crash'),
      ],
    };
  const evidence = [call, ...writes.slice(-2), crash].map(cite.plain);
  if (lost || !saved || !call.end) return { evidence };
  return {
    message: `Everything that ${call.name}() wrote had reached the disk, so the crash took only what was in memory.`,
    hint: 'Compare what your code wrote with what it read after the restart.',
    evidence,
  };
}

/** Explains how `readAll` could return an event that is gone now. */
export function explainDirtyRead(t: Grading, answer: Found, stream: string): Cause {
  const returned = cite.failure(answer, 'returns that event');
  const lost = findEvents(t, 'write', undefined, answer).find(
    ({ isLost, end, name, value }) => isLost && end!.index > answer!.index && mentions([name, value], stream),
  );
  if (!lost) return { evidence: [...(explainStored(t).evidence ?? []), returned] };
  // The append is right to be syncing, so its lines aren't blamed.
  const { message } = explainUnsynced(t, lost, answer, 'It returned');
  const earlier = findEvents(t, 'sync', answer?.start, lost)[0];
  return {
    message,
    evidence: [cite.context(earlier, 'began before that write'), cite.context(lost, 'not on the disk yet'), returned],
  };
}

/** Finds another writer that was at work at the same time as a call, and wasn't refused. */
export function findRival(t: Grading, call: RecordedEvent, stream?: string): Found {
  const endOf = (event: RecordedEvent): number => (event.end ?? findEvents(t, 'crash', event)[0])?.index ?? Infinity;
  return findWriters(t, stream).findLast(
    (other) => other !== call && other.end?.value !== false && other.index < endOf(call) && call.index < endOf(other),
  );
}

/** Cites two overlapping calls, the sync that let the second one in, and a key that changed after that one had read it. */
export function citeOverlap(t: Grading, one: Found, other: Found): Evidence[] {
  if (!one || !other) return [cite.plain(one ?? other)];
  const [first, second] = one.index < other.index ? [one, other] : [other, one];
  const [sync] = findEvents(t, 'sync', first, second);
  const reads = findEvents(t, 'read', second, sync?.end);
  const late =
    sync?.end &&
    findEvents(t, 'write', sync.end, first.end).find(({ name }) => reads.some((read) => read.name === name));
  return [
    cite.plain(first),
    cite.context(sync, 'the first call waits here'),
    cite.context(second, 'begins meanwhile'),
    cite.plain(reads.find(({ name }) => name === late?.name)),
    cite.cause(late, 'written only after the wait'),
  ];
}

/** Cites a decision, the write that has outdated it, and the next thing that was written. */
export function citeDecision(t: Grading, decision: Found): Evidence[] {
  if (!decision?.end) return [];
  return [
    cite.context(decision, 'decides on this state'),
    cite.context(findEvents(t, 'write', decision, decision.end).at(-1), 'another call writes'),
    cite.context(findEvents(t, 'write', decision.end)[0], 'written after the decision'),
  ];
}

/** Finds the last call of `decide` for a command with this amount. */
export function findDecision(t: Grading, cents: number): Found {
  return findEvents(t, 'request').findLast(
    ({ name, values }) => name === 'decide' && (values[1] as { cents: number }).cents === cents,
  );
}

function findRefusedWrite(t: Grading, writers: readonly RecordedEvent[]): Cause | undefined {
  for (const call of writers.filter((each) => each.end?.value === false && !findRival(t, each))) {
    const [write] = findEvents(t, 'write', call, call.end);
    if (write) return { evidence: [cite.cause(write, 'written by a refused append'), cite.plain(call.end)] };
  }
  return undefined;
}

/** Finds a key with a stream's name that an append to another stream has written, too. */
export function findCollision(t: Grading, stream: string | undefined): Cause | undefined {
  if (stream === undefined) return undefined;
  const owners = new Map<string, { readonly write: RecordedEvent; readonly stream: string }>();
  for (const call of findWriters(t).filter((each) => each.end && !findRival(t, each)))
    for (const write of findEvents(t, 'write', call, call.end)) {
      const [first, own] = [owners.get(write.name), call.values[0] as string];
      if (first && first.stream !== own && write.name.toLowerCase().includes(stream.toLowerCase()))
        return {
          message: `Two streams share the key "${write.name}".`,
          hint: 'Look at the parts from which that key is built. Without a separator between them, card-1 with version 11 and card-11 with version 1 collide.',
          evidence: [
            cite.context(first.write, `written for ${first.stream}`),
            cite.cause(write, `overwritten for ${own}`),
          ],
        };
      owners.set(write.name, { write, stream: own });
    }
  return undefined;
}
