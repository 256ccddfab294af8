/** A stream, its lease table and the workers' application, with the limits and errors that they have in AWS. */
import type { Call, Deferred, Evidence, Grading, RecordedEvent, Ref } from 'dsim/grading';
import { addNote, cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import { explainRepeat, explainEarlyTakeover, explainMissingLease } from './diagnosis.ts';
import {
  CONFLICT,
  EXPIRED,
  isWrite,
  LEASE_LASTS,
  PER_CALL,
  describeCheckpoint,
  Refusal,
  THROTTLED,
  type Diagnosis,
  type Run,
  type Lease,
  type Request,
  type Shard,
} from './model.ts';
import { citeRequest, citeShard } from './evidence.ts';
import { expectDone, expectNearCheckpoint, expectParentsDone, expectTrueCheckpoint } from './progress.ts';
import { Renewals } from './renewals.ts';
import { recoveryFrom, explainUnread, explainUnrenewed, findBlockingShard } from './stalls.ts';

/** The fields of all requests. Each action has only its own. */
interface Input {
  readonly ShardId?: string;
  readonly ShardIteratorType?: string;
  readonly StartingSequenceNumber?: string;
  readonly ShardIterator?: string;
  readonly lease?: Lease;
  readonly expectedCounter?: number | null;
  readonly Data?: string;
}

interface Handled {
  readonly event: RecordedEvent;
  readonly worker: string;
  readonly data: string;
  /** When the application is done with the record. */
  readonly until: number;
  /** Why the record was handled again, if it was. A few repeats are allowed. */
  readonly repeat: Diagnosis | undefined;
}

interface WorkerState {
  readonly run: Call;
  /** Calls that wait until the worker goes on; undefined while it isn't paused. */
  held: { readonly deferred: Deferred; readonly work: () => unknown }[] | undefined;
}

/** Enough time for a lease to expire, and for another worker to notice. */
export const TAKEOVER = 20_000;
/** Enough time for a worker that has backed off exponentially through a minute of throttling. */
const PATIENCE = 150_000;
const ANSWER_AFTER = 5;
const ITERATOR_LASTS = 300_000;
const ITERATOR_TYPES: readonly string[] = ['TRIM_HORIZON', 'AFTER_SEQUENCE_NUMBER', 'LATEST'];
const SERVICES: Readonly<Record<string, string>> = {
  handle: 'Application',
  Scan: 'Lease table',
  PutItem: 'Lease table',
};
/** The customers whose orders are in the stream, sorted by their hash keys. */
export const KEYS = ['ann', 'bob', 'cem', 'dee'] as const;

export class Cloud {
  /** What the application has handled, in order. */
  readonly handled: Handled[] = [];
  /** How long the application takes for a record, such as `ann-1`. */
  handling: (data: string) => number = () => ANSWER_AFTER;
  /** How long the next answer of AWS takes, if it's slow. */
  delay: () => number | undefined = () => undefined;
  /** The most records on the next page, if it's a short one. */
  pageSize: () => number | undefined = () => undefined;
  /** How many calls of GetRecords came too soon after the others. */
  hastyReads = 0;
  /** Whether a single worker needs a lease, too. The first cases come before the step that adds leases. */
  requiresLeases = false;
  isThrottled: (action: string) => boolean;
  private readonly t: Grading;
  /** The notes about pauses and resharding. */
  private readonly disturbances: RecordedEvent[] = [];
  /** The request that is being checked, and what it does. */
  private current: { readonly event: RecordedEvent; readonly input: Input } | undefined;
  private readonly shards: Shard[] = [];
  private readonly leases = new Map<string, Lease>();
  private readonly requests: Request[] = [];
  private readonly workers = new Map<string, WorkerState>();
  /** When GetRecords was called, by shard. */
  private readonly reads = new Map<string, number[]>();
  /** When a worker was told that it has lost a shard, by keys such as `w1 shard-1`. */
  private readonly lostAt = new Map<string, number>();
  /** The leases that each worker has ever written, as keys such as `w1 shard-1`. */
  private readonly written = new Set<string>();
  private readonly renewals = new Renewals();
  private crashedAt = -Infinity;
  private readonly sent: string[] = [];
  /** How many records were handled before each crash. */
  private readonly crashes: number[] = [];

  constructor(t: Grading, shards = 2, isThrottled: (action: string) => boolean = () => false) {
    this.t = t;
    this.isThrottled = isThrottled;

    // The crash stops the workers of an earlier stream, which would otherwise run forever.
    t.crash();
    const size = KEYS.length / shards;
    for (let index = 0; index < shards; index++) this.open([], KEYS.slice(index * size, (index + 1) * size));
  }

  start(...names: readonly string[]): void {
    for (const name of names)
      this.workers.set(name, {
        run: this.t.learner.create('Worker', name, this.callsOf(name)).named(name).start('run'),
        held: undefined,
      });
  }

  /** From now on, the worker's calls get no answer. */
  pause(name: string): void {
    this.expectRenewed();
    this.renewals.excuse(name);
    this.note(`${name} is paused.`);
    this.workers.get(name)!.held ??= [];
  }

  resume(name: string): void {
    const worker = this.workers.get(name)!;
    const { held = [] } = worker;
    if (worker.held) this.note(`${name} resumes.`);
    worker.held = undefined;
    for (const { deferred, work } of held) {
      const result = work();
      if (result instanceof Refusal) deferred.reject(result.message);
      else deferred.resolve(result);
    }
    this.renewals.excuse(name);
  }

  /** Writes the next order of each of these customers. */
  put(...keys: readonly string[]): void {
    for (const key of keys) {
      const { records } = this.shards.find((shard) => !shard.isClosed && shard.keys.includes(key))!;
      const data = `${key}-${this.sent.filter((order) => order.startsWith(key)).length + 1}`;
      this.sent.push(data);
      records.push({
        SequenceNumber: `4900${String(records.length + 1).padStart(6, '0')}`,
        PartitionKey: key,
        Data: data,
      });
    }
  }

  /** Halves the first open shard that can be halved. */
  split(): void {
    const shard = this.shards.find(({ isClosed, keys }) => !isClosed && keys.length > 1);
    if (!shard) return;
    this.note(`${shard.id} is split into shard-${this.shards.length + 1} and shard-${this.shards.length + 2}.`);
    shard.isClosed = true;
    const middle = shard.keys.length / 2;
    this.open([shard], shard.keys.slice(0, middle));
    this.open([shard], shard.keys.slice(middle));
  }

  /** Joins the two open shards with the lowest keys. */
  merge(): void {
    const [first, second] = this.shards
      .filter(({ isClosed }) => !isClosed)
      .sort((one, other) => (one.keys[0]! < other.keys[0]! ? -1 : 1));
    if (!first || !second) return;
    this.note(`${first.id} and ${second.id} are merged into shard-${this.shards.length + 1}.`);
    first.isClosed = true;
    second.isClosed = true;
    this.open([first, second], [...first.keys, ...second.keys]);
  }

  /** Crashes the machine on which all workers run. Records that were still being handled count as unhandled. */
  crash(): void {
    this.expectRenewed();
    this.t.crash();
    const { now } = this.t;
    this.handled.splice(0, Infinity, ...this.handled.filter(({ until }) => until <= now));
    for (const [name, worker] of this.workers) {
      worker.held = undefined;
      this.renewals.excuse(name);
    }
    this.crashedAt = now;
    this.crashes.push(this.handled.length);
  }

  /** The records that nobody has handled yet. */
  get missing(): readonly string[] {
    const handled = new Set(this.handled.map(({ data }) => data));
    return this.sent.filter((data) => !handled.has(data));
  }

  get hasLeases(): boolean {
    return this.leases.size > 0;
  }

  /** Waits until all records are handled. How long a worker backs off after an error is up to the learner. */
  catchUp(patience = PATIENCE): void {
    for (let waited = 0; waited < patience && this.missing.length > 0; waited += 500) this.t.advance(500);
  }

  expectAll(when: string): void {
    this.expectRunning();
    const { missing } = this;
    const [first] = missing;
    if (first === undefined) return this.expectRenewed();
    const shard = findBlockingShard(this.shardOf(first)!);
    const diagnosis = explainUnread(this.run, shard);
    const scan = this.requests.findLast(({ action, worker }) => action === 'Scan' && this.run.awake.includes(worker));
    this.fail(
      { ...diagnosis, message: `${first} isn’t handled. ${diagnosis.message}` },
      `every record is handled, ${when}`,
      `${missing.slice(0, 5).join(', ')} ${missing.length > 5 ? `and ${missing.length - 5} more ` : ''}not handled`,
      [
        ...citeShard(shard),
        ...(scan ? [citeRequest(scan)] : []),
        cite.failure(addNote(this.t, `${first} is still waiting in the stream.`), 'never handled'),
      ],
    );
  }

  expectRenewed(): void {
    const shard = this.renewals.lapsed(this.t.now);
    if (!shard || !this.areLeasesRequired) return;
    this.expectRunning();
    const { worker } = shard.requests.findLast(isWrite)!;
    this.fail(explainUnrenewed(this.run, shard), `${worker} renews the lease within ten seconds`, 'it expires', [
      ...citeShard(shard),
      cite.failure(addNote(this.t, `The lease of ${shard.id} has expired.`), 'not renewed'),
    ]);
  }

  expectRepeated(most: number, rule: string): void {
    this.expectFew(
      this.handled.filter(({ repeat }) => repeat),
      most,
      rule,
    );
  }

  /** Checks that each crash repeats one batch of records at most. The stream must have a single shard. */
  expectOneBatchAgain(): void {
    for (const crash of this.crashes) {
      const before = new Set(this.handled.slice(0, crash).map(({ data }) => data));
      const again = this.handled.slice(crash).filter(({ data }) => before.delete(data));
      this.expectFew(again, PER_CALL, 'A crash may repeat one batch at most.');
    }
  }

  /** Fails the case. The last two pauses, splits or merges before the failure are shown with the evidence. */
  fail(
    { message, hint, requests = [] }: Diagnosis,
    expected: string,
    actual: string,
    evidence: readonly Evidence[],
  ): never {
    const end = Math.max(...evidence.map(({ event }) => event?.index ?? 0));
    const disturbances = this.disturbances.filter(({ index }) => index < end).slice(-2);
    return this.t.expect.fail(message, {
      expected,
      actual,
      hint,
      evidence: [...disturbances.map(cite.plain), ...requests.map((request) => citeRequest(request)), ...evidence],
    });
  }

  /** Cites the call of `handle` or the write of a lease that is being checked. */
  citeCurrent(): Evidence {
    const { event, input } = this.current!;
    const shard = this.shards.find(({ id }) => id === input.lease?.leaseKey);
    if (!input.lease || !shard) return cite.failure(event, `handled ${input.Data ?? 'this value'}`);
    const { leaseCounter, checkpoint } = input.lease;
    return cite.failure(event, `wrote counter ${leaseCounter}, checkpoint ${describeCheckpoint(shard, checkpoint)}`);
  }

  /** Cites the first call of `handle` for a record, if there was one. */
  citeHandled(data: string): readonly Evidence[] {
    const first = this.handled.find((each) => each.data === data);
    if (!first) return [];
    return [cite.context(first.event, first.until > this.t.now ? `still handling ${data}` : `handled ${data}`)];
  }

  get run(): Run {
    const awake = [...this.workers].filter(([, { held }]) => !held).map(([name]) => name);
    return { now: this.t.now, requests: this.requests, awake, crashedAt: this.crashedAt };
  }

  private get areLeasesRequired(): boolean {
    return this.requiresLeases || this.workers.size > 1;
  }

  private note(sentence: string): void {
    this.disturbances.push(addNote(this.t, sentence));
  }

  private expectFew(repeated: readonly Handled[], most: number, rule: string): void {
    const excess = repeated[most];
    if (!excess) return;
    const { message, hint } = excess.repeat!;
    this.fail(
      { message: `${message} ${rule}`, hint },
      most === 0 ? 'each record once' : `at most ${most} records again`,
      `${repeated.length} records again`,
      [
        ...this.citeHandled(excess.data),
        ...citeShard(this.shardOf(excess.data)!, excess.event.index),
        cite.failure(excess.event, `handled ${excess.data} again`),
      ],
    );
  }

  private expectRunning(): void {
    for (const [name, { run }] of this.workers) {
      if (run.state === 'pending') continue;
      const own = this.requests.filter(({ worker }) => worker === name);
      const cause = own.findLast(({ refusal }) => refusal && run.error?.message.includes(refusal.name)) ?? own.at(-1);
      // For an error of the learner's own, reading the value fails the case with the line that it came from.
      if (!cause?.refusal) void run.value;
      this.fail(
        cause?.refusal
          ? {
              message: `run() of ${name} ends after ${cause.action} has failed with ${cause.refusal.name}.`,
              hint: recoveryFrom(cause.refusal.name),
            }
          : {
              message: `run() of ${name} has returned.`,
              hint: 'New records and shards can come at any time. What ends the worker’s loop?',
            },
        `${name} keeps running`,
        run.error ? `it ended with ${run.error.message}` : 'run() has returned',
        [...(cause ? [citeRequest(cause)] : []), cite.failure(run.event?.end, 'the worker stops')],
      );
    }
  }

  private shardOf(data: string): Shard | undefined {
    return this.shards.find(({ records }) => records.some((record) => record.Data === data));
  }

  private open(parents: readonly Shard[], keys: readonly string[]): void {
    this.shards.push({
      id: `shard-${this.shards.length + 1}`,
      parents,
      keys,
      records: [],
      isClosed: false,
      requests: [],
    });
  }

  private callsOf(worker: string): Ref {
    const { t } = this;
    const send = (action: string, input?: Input | null): Ref => {
      const event = findLast(t, 'request')!;
      const { held } = this.workers.get(worker) ?? {};
      const sentAt = t.now;
      const data = input?.Data ?? '';
      const takes = action === 'handle' ? this.handling(data) : (this.delay() ?? ANSWER_AFTER);
      const work = (): unknown => {
        this.current = { event, input: input ?? {} };
        return action === 'handle'
          ? this.handle(worker, data, sentAt, held ? 0 : takes)
          : this.serve(
              { event, worker, action, at: t.now, takes: held ? 0 : takes, wasHeld: held !== undefined },
              input ?? {},
            );
      };
      if (held) {
        const deferred = t.deferred();
        held.push({ deferred, work });
        return deferred.promise;
      }
      const result = work();
      return result instanceof Refusal ? t.failAfter(takes, result.message) : t.after(takes, result);
    };
    return t.callback(send, { service: (action: string) => SERVICES[action] ?? 'Kinesis', label: labelOf });
  }

  /** Answers a request, and records it. */
  private serve(request: Request, input: Input): unknown {
    this.expectRenewed();
    const id = input.ShardId ?? input.lease?.leaseKey ?? String(input.ShardIterator).split('/')[0];
    const shard = this.shards.find((each) => each.id === id);
    const result = this.answer(request, input, shard);
    if (input.lease) request.lease = input.lease;
    if (input.ShardIteratorType) request.iteratorType = input.ShardIteratorType;
    if (result instanceof Refusal) request.refusal = result;
    this.requests.push(request);
    shard?.requests.push(request);
    return result;
  }

  private answer(request: Request, input: Input, shard: Shard | undefined): unknown {
    const { worker, action } = request;
    if (this.isThrottled(action)) {
      if (action === 'PutItem') this.renewals.throttled(worker, this.t.now);
      return new Refusal(THROTTLED, `${action} is throttled`);
    }
    switch (action) {
      case 'ListShards':
        request.listed = [...this.shards];
        return {
          Shards: this.shards.map(({ id, parents: [first, second] }) => ({
            ShardId: id,
            ...(first && { ParentShardId: first.id }),
            ...(second && { AdjacentParentShardId: second.id }),
          })),
        };
      case 'GetShardIterator':
        return this.iteratorFor(input, shard);
      case 'GetRecords':
        return this.recordsAt(request, input, shard);
      case 'Scan':
        return [...this.leases.values()];
      default:
        return this.write(request, input, shard);
    }
  }

  private iteratorFor(
    { ShardId, ShardIteratorType = '', StartingSequenceNumber }: Input,
    shard: Shard | undefined,
  ): unknown {
    if (!shard) return new Refusal('ResourceNotFoundException', `there is no shard ${ShardId}`);
    if (!ITERATOR_TYPES.includes(ShardIteratorType))
      return new Refusal('ValidationException', `${ShardIteratorType} is no type of iterator`);
    if (ShardIteratorType === 'LATEST') return { ShardIterator: `${ShardId}/${shard.records.length}/${this.t.now}` };
    const position =
      ShardIteratorType === 'TRIM_HORIZON'
        ? 0
        : shard.records.findIndex(({ SequenceNumber }) => SequenceNumber === StartingSequenceNumber) + 1;
    if (ShardIteratorType !== 'TRIM_HORIZON' && position === 0)
      return new Refusal('InvalidArgumentException', `${ShardId} has no sequence number ${StartingSequenceNumber}`);
    return { ShardIterator: `${ShardId}/${position}/${this.t.now}` };
  }

  private recordsAt(request: Request, { ShardIterator }: Input, shard: Shard | undefined): unknown {
    if (!shard) return new Refusal('InvalidArgumentException', 'this is no iterator');
    const { now } = this.t;
    const { id } = shard;
    const [, from = 0, since = 0] = String(ShardIterator).split('/').map(Number);
    if (now - since > ITERATOR_LASTS) return new Refusal(EXPIRED, 'the iterator is more than five minutes old');
    const reads = (this.reads.get(id) ?? []).filter((time) => time > now - 1_000);
    if (reads.length >= 5) {
      this.hastyReads++;
      return new Refusal(THROTTLED, `more than five calls a second for ${id}`);
    }
    this.reads.set(id, [...reads, now]);
    const to = Math.min(shard.records.length, from + (this.pageSize() ?? PER_CALL));
    const isEnd = shard.isClosed && to === shard.records.length;
    request.page = { from, to, isEnd };
    return { Records: shard.records.slice(from, to), ...(!isEnd && { NextShardIterator: `${id}/${to}/${now}` }) };
  }

  private write({ worker, takes }: Request, input: Input, shard: Shard | undefined): unknown {
    const { t } = this;
    const lease = t.expect.shape<Lease>(
      input.lease,
      { leaseKey: 'string', leaseOwner: 'string', leaseCounter: 'number', checkpoint: 'string' },
      'Your code wrote a lease with a missing or mistyped field.',
    );
    const { leaseKey, leaseCounter } = lease;
    const before = this.leases.get(leaseKey);
    const isTakeover = before !== undefined && shard?.requests.findLast(isWrite)?.worker !== worker;
    const own = `${worker} ${leaseKey}`;
    if ((before?.leaseCounter ?? null) !== input.expectedCounter) {
      if (isTakeover && !this.lostAt.has(own)) this.lostAt.set(own, t.now + takes);
      return new Refusal(
        CONFLICT,
        `the counter of ${leaseKey} is ${before?.leaseCounter ?? 'not there'}, not ${input.expectedCounter}`,
      );
    }
    if (before && leaseCounter <= before.leaseCounter)
      this.fail(
        {
          message: `${worker} ${isTakeover ? 'takes over' : 'writes'} the lease of ${leaseKey} without increasing its counter.`,
          hint: 'Every write needs a higher counter than the one in the table: a takeover, a renewal and a checkpoint. Otherwise, other workers can’t see it.',
        },
        `more than ${before.leaseCounter}`,
        String(leaseCounter),
        [...(shard ? citeShard(shard) : []), this.citeCurrent()],
      );
    if (shard) {
      if (isTakeover) this.expectFree(worker, shard, lease);
      if (lease.checkpoint !== before?.checkpoint) expectTrueCheckpoint(this, worker, shard, lease);
      this.renewals.written(shard, worker, lease, t.now);
    }
    this.written.add(own);
    this.leases.set(leaseKey, lease);
    this.lostAt.delete(own);
    return undefined;
  }

  /**
   * Checks that a lease is free to take. Its holder may also give it up, by leaving it without an owner or by reading
   * its shard to the end.
   */
  private expectFree(worker: string, shard: Shard, next: Lease): void {
    const { worker: holder, at, lease } = shard.requests.findLast(isWrite)!;
    const age = this.t.now - at;
    if (!lease!.leaseOwner.includes(holder) || lease!.checkpoint === 'SHARD_END') return;
    if (age < LEASE_LASTS)
      this.fail(
        explainEarlyTakeover(this.run, shard, worker),
        `${worker} leaves ${shard.id} to ${holder}`,
        'it takes the lease',
        [...citeShard(shard), this.citeCurrent()],
      );
    if (next.leaseOwner === holder)
      this.fail(
        {
          message: `${worker} takes over the lease of ${shard.id}, but leaves ${holder} as its owner.`,
          hint: 'A takeover writes the worker’s own name into the lease.',
        },
        worker,
        holder,
        [...citeShard(shard), this.citeCurrent()],
      );
  }

  /** @param sentAt when the call began. It isn't a mistake if the worker hadn't heard of its lost lease by then. */
  private expectLease(worker: string, shard: Shard, data: string, sentAt: number): void {
    const own = `${worker} ${shard.id}`;
    const isLost = sentAt > (this.lostAt.get(own) ?? Infinity);
    const isRequired = this.areLeasesRequired || shard.requests[0]?.action === 'PutItem';
    if (isLost || (isRequired && !this.written.has(own)))
      this.fail(explainMissingLease(shard, worker, data), `${worker} leaves ${shard.id} alone`, `it handles ${data}`, [
        ...citeShard(shard),
        this.citeCurrent(),
      ]);
  }

  private handle(worker: string, data: string, sentAt: number, takes: number): void {
    const shard =
      this.shardOf(data) ??
      this.t.expect.fail(`${worker} passes something to \`handle\` that isn’t a record of the stream.`, {
        hint: 'Pass each record as `getRecords` has returned it.',
        evidence: [this.citeCurrent()],
      });

    const position = shard.records.findIndex(({ Data }) => Data === data);
    const key = shard.records[position]!.PartitionKey;
    const earlier = shard.records.slice(0, position).filter(({ PartitionKey }) => PartitionKey === key);
    this.expectLease(worker, shard, data, sentAt);
    expectParentsDone(this, worker, shard, data);
    expectDone(this, worker, shard, earlier, `${worker} handles ${data}`);
    expectNearCheckpoint(this, worker, shard, position);
    const repeat = this.handled.some((each) => each.data === data) ? explainRepeat(shard, worker, position) : undefined;
    // The clock counts whole microseconds, so a rounding error must not put the end after the answer.
    this.handled.push({ event: this.current!.event, worker, data, until: this.t.now + takes - 1e-6, repeat });
  }
}

function labelOf(action: string, input?: Input | null): string {
  return `${action}(${input?.Data ?? input?.ShardId ?? input?.lease?.leaseKey ?? input?.ShardIterator?.split('/')[0] ?? ''})`;
}
