/** The order of a register's versions, assuming that the register moves forward in real time. */
import type { Inference } from './inference.ts';
import { usesOf, type KeyVersion } from './versions.ts';

/**
 * When a version was in use. It comes before every version whose last use began after this one's first use had ended.
 */
export interface VersionSpan {
  /** When the first of its users completed; infinite if none is known to have. */
  readonly firstCompleted: number;
  readonly firstUser: number;
  /** When the last of its users was invoked. */
  readonly lastInvoked: number;
  readonly lastUser: number;
}

export function spanOf(version: KeyVersion, { history, statuses }: Inference): VersionSpan {
  let span: VersionSpan = { firstCompleted: Infinity, firstUser: -1, lastInvoked: -Infinity, lastUser: -1 };
  for (const { transaction } of usesOf(version)) {
    const { invoked, completed } = history[transaction]!;
    if (invoked > span.lastInvoked) span = { ...span, lastInvoked: invoked, lastUser: transaction };
    if (statuses.isCommitted(transaction) && completed < span.firstCompleted)
      span = { ...span, firstCompleted: completed, firstUser: transaction };
  }
  return span;
}

export interface Ranks {
  readonly beginning: number;
  /** The rank of the version's end. It is infinite if none of the version's users is known to have completed. */
  readonly end: number;
}

/**
 * Ranks the beginnings and ends of versions, so a version comes before another exactly if its end has the lower rank,
 * and never before itself. If a version was used again after its first user had completed, it was there all that time,
 * so any version that begins in between is moved behind it. Say one read of 1 ended at 20 ms, and another one began at
 * 50 ms. Then a version whose last use began at 30 ms comes after 1.
 * @param versions that somebody used, and of which none comes before itself through others
 */
export function rankSpans(versions: readonly KeyVersion[], inference: Inference): ReadonlyMap<KeyVersion, Ranks> {
  const ranks = new Map<KeyVersion, Ranks>();
  let rank = 0;
  /** The version that currently excludes all others, and the versions that begin meanwhile. */
  let sole: KeyVersion | undefined;
  let delayed: KeyVersion[] = [];
  const begin = (version: KeyVersion) =>
    ranks.set(version, { beginning: rank++, end: ranks.get(version)?.end ?? Infinity });
  const end = (version: KeyVersion) =>
    ranks.set(version, { beginning: ranks.get(version)?.beginning ?? -1, end: rank++ });
  for (const { version, isEnd, isSole } of eventsOf(versions, inference)) {
    if (isEnd && isSole) sole = version;
    else if (isEnd) end(version);
    else if (sole === undefined) begin(version);
    else if (sole !== version) delayed.push(version);
    else {
      begin(version);
      end(version);
      delayed.forEach(begin);
      delayed = [];
      sole = undefined;
    }
  }
  return ranks;
}

interface SpanEvent {
  readonly version: KeyVersion;
  readonly time: number;
  readonly isEnd: boolean;
  /** Whether the version was used again after its first user had completed, so its end comes before its beginning. */
  readonly isSole: boolean;
}

/** Lists the beginnings and ends of versions in order of time. At the same time, beginnings come first. */
function eventsOf(versions: readonly KeyVersion[], inference: Inference): readonly SpanEvent[] {
  const events = versions.flatMap((version) => {
    const { firstCompleted, lastInvoked } = spanOf(version, inference);
    const isSole = firstCompleted < lastInvoked;
    const beginning = { version, time: lastInvoked, isEnd: false, isSole };
    return firstCompleted === Infinity
      ? [beginning]
      : [beginning, { version, time: firstCompleted, isEnd: true, isSole }];
  });
  return events.sort((a, b) => a.time - b.time || Number(a.isEnd) - Number(b.isEnd));
}
