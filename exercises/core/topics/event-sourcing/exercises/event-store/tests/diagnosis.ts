/** Once `load` has returned a wrong result, its calls of `evolve` tell which decision led there. */
import type { Evidence, Grading, RecordedEvent } from 'dsim/grading';
import { cite, findEvents, findLast, type Explanation } from '../../../../../shared-tests/patterns/evidence.ts';

/** One call of `evolve`, as balances. */
export interface Step {
  readonly from: number;
  readonly to: number;
  readonly event: RecordedEvent;
}

export interface Replay {
  readonly version: number;
  readonly cents: number;
  readonly steps: readonly Step[];
}

/**
 * @param balances the stream's balance at each version, going by `readAll`
 * @param oldBalances the same, as the first release computes it
 */
export function explainReplay(
  t: Grading,
  { version, cents, steps }: Replay,
  balances: readonly number[],
  oldBalances: readonly number[],
): Explanation {
  const length = balances.length - 1;
  if (version !== length && cents === balances[length] && steps.length < length)
    return {
      message: `load() returned the right state from a snapshot, but version ${version} instead of ${length}.`,
      hint: 'Where does load() get the version from when it starts from a snapshot? The version also counts the events that the snapshot covers, even if no event follows.',
      evidence: citeLoad(t),
    };
  if (version !== length)
    return {
      message: `load() returned version ${version}, but readAll() has that stream at version ${length}.`,
      hint: 'The version is the number of all events in that one stream, including those that a snapshot covers. Compare where load() gets it from with what each append stores.',
    };
  const start = steps[0]?.from ?? cents;
  const covered = length - steps.length;
  const startsAt = (remark: string): Evidence[] => [...citeSnapshot(t, start), cite.cause(steps[0]?.event, remark)];
  const stray = steps.find(
    ({ from, to }, index) => to - from !== balances[covered + index + 1]! - balances[covered + index]!,
  );
  if (start === balances[covered])
    return stray
      ? {
          message:
            'load() replayed the wrong events. readAll() has others for that stream, or has them in another order.',
          hint: 'How does load() find the events of a stream? It has to replay those of exactly that stream, in the numeric order of their versions.',
          evidence: [cite.cause(stray.event, `applied in place of version ${covered + steps.indexOf(stray) + 1}`)],
        }
      : {
          message: 'load() gave evolve() the right events, but returned another state.',
          hint: 'Follow the results of evolve(). Each one is the state for the next call, and the last one is what load() returns.',
          evidence: steps.slice(-2).map(({ event, from, to }) => cite.context(event, `from ${from} to ${to} cents`)),
        };
  if (start === oldBalances[covered])
    return {
      message: `After a deployment, load() used a snapshot of the previous release. That state of version ${covered} came from the old evolve().`,
      hint: 'Look at whether this stream’s snapshot records model.release, and at what load() compares before it uses the snapshot. Another release may have computed another state.',
      evidence: startsAt('the old release’s state'),
    };
  const snapshot = balances.indexOf(start);
  if (snapshot < 0)
    return {
      message: `load() started from ${start} cents, a state that this stream has never had.`,
      hint: 'Does each stream have a snapshot of its own, computed from exactly the events through its version?',
      evidence: startsAt('starts from this state'),
    };
  const wrong = `load() returned a balance of ${cents} cents instead of ${balances[length]}.`;
  const started = `It started from the state of version ${snapshot}`;
  // Without a stray step, the replay has applied exactly the stream's last events.
  const isRepeat = !stray && covered < snapshot;
  const mistake = isRepeat
    ? `applied ${sayVersions(covered + 1, snapshot)} a second time`
    : stray
      ? `called evolve() ${steps.length} times instead of ${length - snapshot}`
      : `skipped ${sayVersions(snapshot + 1, covered)}`;
  return {
    message: `${wrong} ${started}, and ${mistake}.`,
    hint:
      snapshot === 0
        ? 'The replay began with the initial state, but didn’t apply each event once from version 1. Look at where load() gets its starting state and its starting version, with and without a snapshot.'
        : 'A snapshot’s version is that of the last event in its state, so the replay starts at the next event. Compare the version that you save with the one at which you resume.',
    evidence: startsAt(isRepeat ? `applied version ${covered + 1} again` : `started from version ${snapshot}`),
  };
}

function sayVersions(first: number, last: number): string {
  return first === last ? `the event with version ${first}` : `the events with versions ${first} through ${last}`;
}

/** Cites the last call of `load` with its first reads, from which it learns where to start. */
export function citeLoad(t: Grading): Evidence[] {
  const call = findLast(t, 'call', 'load');
  const reads = call ? findEvents(t, 'read', call).slice(0, 2) : [];
  return [cite.plain(call), ...reads.map((read) => cite.context(read, 'read by load()'))];
}

/** Cites the last write and the last read of a stored state with this balance. */
export function citeSnapshot(t: Grading, cents: number): Evidence[] {
  const find = (kind: 'write' | 'read') => findEvents(t, kind).filter(({ value }) => holdsState(value, cents));
  const read = find('read').at(-1);
  const write = read && find('write').findLast(({ name, index }) => name === read.name && index < read.index);
  return [cite.context(write, 'the snapshot is saved'), cite.context(read, 'the snapshot is read')];
}

/** Whether a value contains a state with this balance. Events have cents, too, but only events have a format. */
function holdsState(value: unknown, cents: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if ('cents' in value) return value.cents === cents && !('format' in value);
  return Object.values(value).some((part) => holdsState(part, cents));
}
