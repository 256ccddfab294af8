/** Explains a stale value or a needless read by the order of the database's reads and writes. */
import type { RecordedEvent } from 'dsim/grading';

/** What becomes of a read or write. `unanswered` is carried out, and reported as an error. */
export type Fate = 'answered' | 'failed' | 'unanswered';

/** A read or a write, with the value that it read or wrote. */
export interface Span {
  readonly event: RecordedEvent | undefined;
  readonly from: number;
  readonly to: number;
  readonly fate: Fate;
  readonly value: string | null;
}

/** The database's reads and writes of a key, in the order in which they began. */
export interface Log {
  readonly reads: Span[];
  readonly writes: Span[];
}

interface Cause {
  readonly fact: string;
  readonly hint: string;
}

/**
 * Traces a wrong result back to the read or write that it came from.
 * @param from when the get() began
 * @param newer the ended write that it had to see, if there is one
 */
export function traceValue({ reads, writes }: Log, value: unknown, from: number, newer: Span | undefined): Cause {
  const read = reads.findLast((each) => each.value === value && each.fate === 'answered');
  const write = writes.find((each) => each.value === value);
  if (write && write.fate !== 'answered' && !read)
    return {
      fact: 'The value comes from a write that fails.',
      hint: 'Does put() cache its value before the database has confirmed it, or despite an error? After a failed write, the next get() has to read.',
    };
  if (write && newer && write.to > newer.from && !read)
    return {
      fact: 'The two writes overlapped, and no read returned this value.',
      hint: 'Does put() cache the value that it wrote? Neither the order of the calls nor that of the responses says which write won, so invalidate the key instead.',
    };
  if (!newer || !(read ?? write))
    return {
      fact: 'No read of this key returned that.',
      hint: reads.some(({ fate }) => fate !== 'answered')
        ? 'A read has failed. Do all callers who waited for it get its error or try again, and does it leave nothing in the cache?'
        : 'Does each caller get the result of the read that it waited for, under exactly its own key, even if a write has cleared the cache since?',
    };
  const cause = traceRead(read, from, newer);
  if (newer.fate !== 'answered')
    return {
      fact: `${cause.fact} The write reported an error, but took effect.`,
      hint: 'Does put() invalidate after an error exactly as after a success: the cached value, and any read in flight?',
    };
  if (writes.some((other) => other !== newer && other.from < newer.to && other.to > newer.from))
    return {
      ...cause,
      hint: 'Another write of the key overlapped. Does every write invalidate the value and the read in flight when it ends, even if it isn’t the only or the latest one?',
    };
  if (
    read &&
    read.to > newer.to &&
    read.to <= from &&
    reads.some((other) => other.from >= newer.to && other.from < read.to)
  )
    return {
      ...cause,
      hint: 'A newer read had begun by then. Before a read stores its value, does it check that it is itself still the current read, by identity or by a version that never repeats?',
    };
  return cause;
}

function traceRead(read: Span | undefined, from: number, write: Span): Cause {
  if (!read || read.to <= write.from)
    return {
      fact: 'The cache had the stale value from before that write.',
      hint: 'Does put() remove the cached value when its write ends, whatever the old and the new value are?',
    };
  const source = `The stale value comes from a read that began ${read.from < write.from ? 'before' : 'during'} the write`;
  const tooEarly = 'only before the write? That has to happen when the write ends.';
  if (read.to <= write.to)
    return {
      fact: `${source} and ended before the write did.`,
      hint: `Does put() remove the cached value ${tooEarly}`,
    };
  if (read.to > from)
    return {
      fact: `${source} and was still in flight, so this get() joined it.`,
      hint:
        read.from < write.from
          ? 'When a write ends, does put() also drop the read in flight, so that later callers start a new one?'
          : `Does put() drop the read in flight ${tooEarly}`,
    };
  const fact = `${source} and ended after it.`;
  return read.from < write.from
    ? {
        fact,
        hint: 'That read was cached although it was stale. Before you keep its result, do you check that no write of the key has ended since the read began?',
      }
    : {
        fact,
        hint: `That read was cached although it was stale. Does put() mark reads as stale ${tooEarly}`,
      };
}

/** Why the cache may have lost the last read of a key. */
export function hintForNeedlessRead({ reads, writes }: Log, others: readonly Log[], now: number): string {
  const last = reads.at(-1)!;
  const hasEndedSince = ({ to }: Span): boolean => to >= last.from && to <= now;
  const older = reads.slice(0, -1).findLast((read) => read.to > last.from && read.to <= now);
  if (older)
    return `An older read, which a write had made stale, has ${older.fate === 'answered' ? 'returned' : 'failed'} in the meantime. Does its cleanup remove the newer entry? It may only remove its own.`;
  if (others.some((other) => other.writes.some(hasEndedSince)))
    return 'Another key was written in the meantime. Do you invalidate per key, or is there one version or one reset for all keys?';
  if (last.to > now)
    return writes.some(({ to }) => to > now)
      ? 'A write is in flight. Do callers bypass the shared read then?'
      : 'Register a read for its key before you wait for it, so that every other caller, even one that retries, can wait for the same one.';
  if (last.value === null)
    return 'The key has no value, and that result is cached, too. Can you tell "not cached" from "cached as missing"?';
  if (last.value === '')
    return 'The value is an empty string. Do you test whether the key is cached, or whether its value is truthy?';
  if (others.length > 1_000)
    return 'Thousands of other keys were read since. Do you limit the size of the cache? There is room for all keys.';
  if (writes.some(({ fate }) => fate !== 'answered'))
    return 'A write failed earlier. Does it leave a flag or a counter behind that keeps later reads from being cached?';
  if (now - last.to > 1_000) return 'Do your entries expire? Only a write of the key invalidates one.';
  return writes.length > 0
    ? 'The key was written before that read began. Does a flag or a version from that write keep later reads from being cached?'
    : 'Do you keep the result of a read, and look there first?';
}
