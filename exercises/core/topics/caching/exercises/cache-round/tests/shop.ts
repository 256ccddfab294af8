/** The cache between its callers and a database whose loads end when the test says so. */
import type { Call, Deferred, Evidence, Grading, LearnerObject, RecordedEvent, Ref } from 'dsim/grading';
import {
  cite,
  findEvents,
  findLast,
  type Explanation,
  type Found,
} from '../../../../../shared-tests/patterns/evidence.ts';

export const TTL = 60_000;
/** Enough time for callers to notice that a load has ended. */
const MOMENT = 50;
const MAX_SHOWN = 5;

interface Load {
  readonly key: string;
  readonly version: number;
  readonly result: Deferred;
  readonly request: RecordedEvent;
}

interface Read {
  readonly key: string;
  /** The database's version when the call began. */
  readonly version: number;
  readonly call: Call;
}

export class Shop {
  readonly cache: LearnerObject;
  /** The loads in flight, oldest first. */
  readonly open: Load[] = [];
  /** The hints for an unnecessary load and for a stale value. */
  hints = { wasted: '', stale: '' };
  private readonly load: Ref;
  private readonly versions = new Map<string, number>();
  /** The keys whose current value the cache has been given, with the load that gave it unless put() did. */
  private readonly cached = new Map<string, Found>();
  /** The call that told the cache of each value in the database. */
  private readonly writes = new Map<string, Found>();
  private reads: Read[] = [];
  private waste: Omit<Explanation, 'hint'> | undefined;
  private hasFailed = false;

  constructor(
    private readonly t: Grading,
    capacity = 10,
  ) {
    this.cache = t.learner.create('Cache', capacity, TTL);
    const load = (key: string): Ref => {
      const version = this.versionOf(key);
      const request = t.events.at(-1)!;
      this.waste ??= this.findWaste(key, request);
      const result = t.deferred();
      this.open.push({ key, version, result, request });
      return result.promise;
    };
    this.load = t.callback(load, { service: 'Database' });
  }

  /** Starts a getOrLoad(), and doesn't wait for it. */
  read(key = 'tea'): Call {
    const call = this.cache.start('getOrLoad', key, this.load);
    this.reads.push({ key, version: this.versionOf(key), call });
    this.settle(1);
    return call;
  }

  /** Ends a load in flight, the oldest by default. */
  finish(index = 0): this {
    const { key, version, result, request } = this.take(index);
    if (version === this.versionOf(key)) this.cached.set(key, request);
    result.resolve(valueOf(key, version));
    return this.settle();
  }

  fail(index = 0): this {
    const { result } = this.take(index);
    this.expectFailures();
    result.reject('The database is unreachable.');
    return this.settle();
  }

  /** From now on, a caller may get the error of a load. */
  expectFailures(): this {
    this.hasFailed = true;
    return this;
  }

  /** Changes the database, and tells the cache. */
  write(how: 'invalidate' | 'put', key = 'tea'): this {
    const version = this.versionOf(key) + 1;
    this.versions.set(key, version);
    this.t.note(`The database now has "${valueOf(key, version)}".`);
    if (how === 'put') this.cached.set(key, undefined);
    else this.cached.delete(key);
    const call = this.cache.start(how, key, ...(how === 'put' ? [valueOf(key, version)] : []));
    this.writes.set(valueOf(key, version), call.event);
    this.settle(1);
    this.expectDone(call, `${how}()`);
    return this;
  }

  /** Stops expecting cache hits, because the cache may have lost its values by eviction or expiry. */
  forget(): this {
    this.cached.clear();
    return this;
  }

  /** Ends all loads. Then every caller has to have an answer. */
  drain(): this {
    for (let left = 100; left > 0 && this.open.length > 0; left--) this.finish();
    this.t.expect.ok(this.reads.length === 0, 'No load is in flight, but a getOrLoad() is still waiting.', {
      hint: 'However a load ends, and whatever happened in the meantime, all of its callers need its result or its error.',
      evidence: () => [...this.latestEvents(), cite.failure(this.reads[0]?.call.event, 'never returned')],
    });
    return this;
  }

  /** Fails if a call waits for a load that it doesn't need. */
  expectDone(call: Call, what: string): unknown {
    this.t.expect.ok(call.state !== 'pending', `${what} waits for a load that it doesn’t need.`, {
      hint: 'Do you hold a lock, or share one queue, while a load runs?',
      evidence: [cite.context(this.open[0]?.request, 'still in flight'), cite.failure(call.event, 'still waiting')],
    });
    return call.value;
  }

  /** The last calls and loads, which are shown without blaming any of them. */
  latestEvents(): readonly Evidence[] {
    return this.t.events
      .filter(({ kind }) => ['call', 'request', 'response'].includes(kind))
      .slice(-MAX_SHOWN)
      .map(cite.plain);
  }

  /** Explains why a load that has just begun isn't needed, if it isn't. */
  private findWaste(key: string, request: RecordedEvent): Shop['waste'] {
    const version = this.versionOf(key);
    const running = this.open.find((each) => each.key === key && each.version === version);
    if (!running && !this.cached.has(key)) return undefined;
    const given = this.cached.get(key)?.end ?? this.writes.get(valueOf(key, version));
    return {
      message: `"${key}" was loaded again. ${running ? 'A load of its current value was in flight.' : 'The cache had been given its current value.'}`,
      evidence: [
        ...this.latestEvents(),
        running ? cite.context(running.request, 'still in flight') : cite.context(given, 'the current value'),
        cite.failure(request, 'loads it again'),
      ],
    };
  }

  private take(index: number): Load {
    const [load] = this.open.splice(index, 1);
    return (
      load ??
      this.t.expect.fail('getOrLoad() didn’t call load(). The cache has no usable value or load for the key.', {
        hint: this.hints.stale,
        evidence: [...this.latestEvents(), cite.failure(findLast(this.t, 'call', 'getOrLoad'), 'starts no load')],
      })
    );
  }

  private versionOf(key: string): number {
    return this.versions.get(key) ?? 1;
  }

  private settle(milliseconds = MOMENT): this {
    const { t } = this;
    t.advance(milliseconds);
    if (this.waste) t.expect.fail(this.waste.message, { ...this.waste, hint: this.hints.wasted });
    for (const { key, version, call } of this.reads) {
      if (call.state === 'pending' || (call.state === 'threw' && this.hasFailed)) continue;
      const { value } = call;
      const known = Array.from({ length: this.versionOf(key) }, (_, index) => valueOf(key, index + 1));
      const knownIndex = known.findIndex((each) => each === value);
      const details = { actual: value, expected: known.at(-1) };
      if (knownIndex < 0)
        t.expect.fail(`getOrLoad() returned something that the database never had for "${key}".`, {
          ...details,
          hint:
            findEvents(t, 'response', call.event, call.event?.end).length > 0 ||
            this.open.some((load) => load.key === key)
              ? 'Every caller needs the value of the load, also those who only waited for it.'
              : 'No load was involved. What do you return for a hit, and does an expired entry count as a miss?',
          evidence: [...this.latestEvents(), cite.failure(call.event?.end, 'wrong value')],
        });
      if (knownIndex + 1 < version)
        t.expect.fail('getOrLoad() returned a stale value. The key had been written before this call began.', {
          ...details,
          hint: this.hints.stale,
          evidence: [
            cite.context(
              t.events.findLast((event) => event.kind === 'response' && event.value === value),
              'loaded the stale value',
            ),
            cite.context(this.writes.get(valueOf(key, version)), 'the key has changed'),
            cite.plain(call.event),
            cite.failure(call.event?.end, 'returns the stale value'),
          ],
        });
    }
    this.reads = this.reads.filter(({ call }) => call.state === 'pending');
    return this;
  }
}

function valueOf(key: string, version: number): string {
  return `${key} v${version}`;
}
