/** A stream, its lease table and the workers' application, with the limits and errors of Amazon's. */
import type { Call, Deferred, Grading, Ref } from 'dsim/grading';
import { History } from './history.ts';

interface Shard {
  readonly id: string;
  readonly parents: readonly string[];
  readonly keys: readonly string[];
  readonly records: { readonly SequenceNumber: string; readonly PartitionKey: string; readonly Data: string }[];
  isClosed: boolean;
}

interface Lease {
  readonly leaseKey: string;
  readonly leaseOwner: string;
  readonly leaseCounter: number;
  readonly checkpoint: string;
}

interface Handled {
  readonly worker: string;
  readonly data: string;
  /** When the application is done with it. */
  readonly until: number;
  /** Whether the worker has ever written the lease of its shard. */
  readonly hasLease: boolean;
}

interface WorkerState {
  readonly run: Call;
  /** Calls that wait until the worker goes on; undefined while it isn't paused. */
  held: { readonly deferred: Deferred; readonly work: () => unknown }[] | undefined;
}

class Refusal {
  readonly message: string;

  constructor(name: string, why: string) {
    this.message = `${name}: ${why}`;
  }
}

/** Long enough for a lease to run out, and for another worker to notice. */
export const TAKEOVER = 20_000;
const LEASE_LASTS = 10_000;
const ANSWER_AFTER = 5;
const PER_CALL = 10;
const ITERATOR_LASTS = 300_000;
const ITERATOR_TYPES: readonly string[] = ['TRIM_HORIZON', 'AFTER_SEQUENCE_NUMBER', 'LATEST'];
/** Whose orders come, in the order of their hash keys. */
export const KEYS = ['ann', 'bob', 'cem', 'dee'] as const;

export class Cloud {
  /** What the application has handled, in order. */
  readonly handled: Handled[] = [];
  /** How long the application takes for a record, such as `ann-1`. */
  handling: (data: string) => number = () => ANSWER_AFTER;
  /** How many calls of GetRecords came too soon after the others. */
  hastyReads = 0;
  isThrottled: (action: string) => boolean;
  private readonly t: Grading;
  private readonly history: History;
  private readonly shards: Shard[] = [];
  private readonly leases = new Map<string, Lease>();
  /** Who wrote each lease last, whatever name it gives itself. */
  private readonly writers = new Map<string, string>();
  private readonly writtenAt = new Map<string, number>();
  private readonly workers = new Map<string, WorkerState>();
  /** When GetRecords was called, by shard. */
  private readonly reads = new Map<string, number[]>();
  /** Shards that a worker was told it has lost, such as `w1 shard-1`. */
  private readonly lost = new Set<string>();
  /** Shards whose lease a worker has ever written, in the same form. */
  private readonly written = new Set<string>();
  /** When each worker was last kept from renewing: by a pause, a crash, or throttling of anything but GetRecords. */
  private readonly hinderedAt = new Map<string, number>();
  /** What has kept each worker from reading since its last record. */
  private readonly obstacles = new Map<string, string>();
  private readonly sent: string[] = [];
  /** How many records were handled before each crash. */
  private readonly crashes: number[] = [];

  constructor(t: Grading, shards = 2, isThrottled: (action: string) => boolean = () => false) {
    this.t = t;
    this.isThrottled = isThrottled;
    this.history = new History(t);
    // Workers of an earlier stream would go on forever.
    t.crash();
    const size = KEYS.length / shards;
    for (let place = 0; place < shards; place++) this.open([], KEYS.slice(place * size, (place + 1) * size));
  }

  start(...names: readonly string[]): void {
    this.history.add(`${names.join(' and ')} ${names.length > 1 ? 'start' : 'starts'}`);
    for (const name of names)
      this.workers.set(name, {
        run: this.t.learner.create('Worker', name, this.callsOf(name)).start('run'),
        held: undefined,
      });
  }

  /** From now on, the worker's calls get no answer. */
  pause(name: string): void {
    this.history.add(`${name} is paused`);
    this.workers.get(name)!.held ??= [];
  }

  resume(name: string): void {
    const worker = this.workers.get(name)!;
    const { held = [] } = worker;
    if (worker.held) this.history.add(`${name} wakes up`);
    worker.held = undefined;
    this.hinderedAt.set(name, this.t.now);
    for (const { deferred, work } of held) {
      const result = work();
      if (result instanceof Refusal) deferred.reject(result.message);
      else deferred.resolve(result);
    }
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
    this.history.add(`${shard.id} is split into shard-${this.shards.length + 1} and shard-${this.shards.length + 2}`);
    shard.isClosed = true;
    const middle = shard.keys.length / 2;
    this.open([shard.id], shard.keys.slice(0, middle));
    this.open([shard.id], shard.keys.slice(middle));
  }

  /** Joins the two open shards with the lowest keys. */
  merge(): void {
    const [first, second] = this.shards
      .filter(({ isClosed }) => !isClosed)
      .sort((one, other) => (one.keys[0]! < other.keys[0]! ? -1 : 1));
    if (!first || !second) return;
    this.history.add(`${first.id} and ${second.id} are merged into shard-${this.shards.length + 1}`);
    first.isClosed = true;
    second.isClosed = true;
    this.open([first.id, second.id], [...first.keys, ...second.keys]);
  }

  /** The machine crashes on which all workers run. What the application was still handling isn't handled. */
  crash(): void {
    this.t.crash();
    const { now } = this.t;
    this.handled.splice(0, Infinity, ...this.handled.filter(({ until }) => until <= now));
    for (const name of this.workers.keys()) this.hinderedAt.set(name, now);
    this.crashes.push(this.handled.length);
    this.history.add('the machine crashes');
  }

  /** The records that nobody has handled yet. */
  get missing(): readonly string[] {
    const handled = new Set(this.handled.map(({ data }) => data));
    return this.sent.filter((data) => !handled.has(data));
  }

  /** Every order was handled, and for the first time in the order in which the customer has placed them. */
  expectAll(when: string): void {
    this.expectRunning();
    const { missing } = this;
    const [first] = missing;
    if (first !== undefined) {
      const shard = this.shardOf(first);
      const later = this.sent.slice(this.sent.indexOf(first));
      this.fail(
        `Every record is handled, ${when}. ${this.whyUnread(shard!)}`,
        'no record is left out',
        `${missing.slice(0, 5).join(', ')} ${missing.length > 5 ? `and ${missing.length - 5} more ` : ''}not handled`,
        this.handled.find(({ data }) => later.includes(data) && this.shardOf(data) === shard) ?? { data: first },
      );
    }
    // A record is handled when the application is done with it, however early it was asked.
    const firsts = this.handled
      .toSorted((one, other) => one.until - other.until)
      .filter(({ data }, place, all) => all.findIndex((other) => other.data === data) === place);
    for (const key of KEYS) {
      const own = firsts.filter(({ data }) => data.startsWith(key));
      const late = own.find(({ data }, place) => data !== `${key}-${place + 1}`);
      if (late)
        this.fail(
          `The records of a partition key are handled in order, ${when}.`,
          `${key}-${own.indexOf(late) + 1}`,
          `${late.data}, which is newer`,
          late,
        );
    }
  }

  expectRepeated(most: number, why: string): void {
    const seen = new Set<string>();
    const repeated = this.handled.filter(({ data }) => seen.has(data) || !seen.add(data));
    if (repeated.length > most)
      this.fail(
        why,
        most === 0 ? 'each record once' : `at most ${most} records again`,
        `${repeated.length} records again`,
        repeated[most],
      );
  }

  /** For a stream of one shard: each crash repeats one call's worth of records at most. */
  expectOneBatchAgain(): void {
    for (const crash of this.crashes) {
      const before = new Set(this.handled.slice(0, crash).map(({ data }) => data));
      const again = this.handled.slice(crash).filter(({ data }) => before.delete(data));
      if (again.length > PER_CALL)
        this.fail(
          'A worker saves its checkpoint before it handles the next batch, even if the table is throttled.',
          `at most ${PER_CALL} records again after the crash`,
          `${again.length} records again`,
          again.at(-1),
        );
    }
  }

  expectLeases(): void {
    const stolen = this.handled.find(({ hasLease }) => !hasLease);
    if (stolen)
      this.fail(
        'A worker reads a shard only if it has written the lease. A write that is throttled has written nothing.',
        `${stolen.worker} waits until put() has succeeded`,
        `it handles ${stolen.data}`,
        stolen,
      );
  }

  /** @param record the story is about its shard, and ends when it is handled */
  fail(rule: string, expected: string, actual: string, record?: Pick<Handled, 'data'> & Partial<Handled>): never {
    const shard = record && this.shardOf(record.data);
    this.history.tell(record?.until ?? this.t.now, shard && [shard.id, ...shard.parents]);
    return this.t.expect.fail(rule, { expected, actual, at: 'Worker.run' });
  }

  private expectRunning(): void {
    for (const [name, { run }] of this.workers) {
      if (run.state === 'pending') continue;
      this.fail(
        run.error
          ? 'An uncaught error ends run(). Any call to Kinesis or the lease table can fail, so handle the error and keep running.'
          : 'A worker runs until its machine is switched off.',
        `${name} goes on`,
        run.error ? `it ended with ${run.error.message}` : 'run() has returned',
      );
    }
  }

  private shardOf(data: string): Shard | undefined {
    return this.shards.find(({ records }) => records.some((record) => record.Data === data));
  }

  private open(parents: readonly string[], keys: readonly string[]): void {
    this.shards.push({
      id: `shard-${this.shards.length + 1}`,
      parents,
      keys,
      records: [],
      isClosed: false,
    });
  }

  private callsOf(name: string): Ref {
    const { t } = this;
    return t.callback((action: string, input: never) => {
      const { held } = this.workers.get(name) ?? {};
      const work = (): unknown => {
        const result = this.answer(name, action, input, held !== undefined);
        if (result instanceof Refusal) this.history.add(`${action} of ${name} fails: ${result.message}`);
        if (result instanceof Refusal) this.obstacles.set(name, `${action} has failed with ${result.message}`);
        if (Object(input).ShardIteratorType === 'LATEST')
          this.obstacles.set(name, 'reads from LATEST, which skips them');
        if (action === 'handle') this.obstacles.delete(name);
        return result;
      };
      if (held) {
        const deferred = t.deferred();
        held.push({ deferred, work });
        return deferred.promise;
      }
      const result = work();
      return result instanceof Refusal
        ? t.failAfter(ANSWER_AFTER, result.message)
        : t.after(
            action === 'handle' ? this.handling((input as { readonly Data: string }).Data) : ANSWER_AFTER,
            result,
          );
    });
  }

  /** @param wasHeld whether the call has waited for a pause to end, and takes no more time */
  private answer(worker: string, action: string, input: never, wasHeld: boolean): unknown {
    if (action !== 'handle' && this.isThrottled(action)) {
      if (action !== 'GetRecords') this.hinderedAt.set(worker, this.t.now);
      return new Refusal('ProvisionedThroughputExceededException', `${action} was called too often`);
    }
    switch (action) {
      case 'ListShards':
        return {
          Shards: this.shards.map(({ id, parents: [first, second] }) => ({
            ShardId: id,
            ...(first && { ParentShardId: first }),
            ...(second && { AdjacentParentShardId: second }),
          })),
        };
      case 'GetShardIterator':
        return this.iteratorFor(input);
      case 'GetRecords':
        return this.recordsAt(input);
      case 'Scan':
        return [...this.leases.values()];
      case 'PutItem':
        return this.write(worker, input);
      default:
        return this.handle(worker, input, wasHeld);
    }
  }

  private iteratorFor({
    ShardId,
    ShardIteratorType,
    StartingSequenceNumber,
  }: {
    readonly ShardId: string;
    readonly ShardIteratorType: string;
    readonly StartingSequenceNumber?: string;
  }): unknown {
    const shard = this.shards.find(({ id }) => id === ShardId);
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

  private recordsAt({ ShardIterator }: { readonly ShardIterator: string }): unknown {
    const { now } = this.t;
    const [id = '', position = '', since = ''] = String(ShardIterator).split('/');
    const shard = this.shards.find((each) => each.id === id);
    if (!shard) return new Refusal('InvalidArgumentException', 'this is no iterator');
    if (now - Number(since) > ITERATOR_LASTS)
      return new Refusal('ExpiredIteratorException', 'the iterator is more than five minutes old');
    const reads = (this.reads.get(id) ?? []).filter((time) => time > now - 1_000);
    if (reads.length >= 5) {
      this.hastyReads++;
      return new Refusal('ProvisionedThroughputExceededException', `more than five calls a second for ${id}`);
    }
    this.reads.set(id, [...reads, now]);
    const end = Math.min(shard.records.length, Number(position) + PER_CALL);
    const isEnd = shard.isClosed && end === shard.records.length;
    return {
      Records: shard.records.slice(Number(position), end),
      ...(!isEnd && { NextShardIterator: `${id}/${end}/${now}` }),
    };
  }

  private write(
    worker: string,
    { lease, expectedCounter }: { readonly lease: Lease; readonly expectedCounter: number | null },
  ): unknown {
    const { t } = this;
    t.expect.shape<Lease>(
      lease,
      { leaseKey: 'string', leaseOwner: 'string', leaseCounter: 'number', checkpoint: 'string' },
      'A lease',
    );
    const before = this.leases.get(lease.leaseKey);
    const own = `${worker} ${lease.leaseKey}`;
    if ((before?.leaseCounter ?? null) !== expectedCounter) {
      if (this.writers.get(lease.leaseKey) !== worker) this.lost.add(own);
      return new Refusal(
        'ConditionalCheckFailedException',
        `the counter of ${lease.leaseKey} is ${before?.leaseCounter ?? 'not there'}, not ${expectedCounter}`,
      );
    }
    t.expect.ok(lease.leaseCounter > (before?.leaseCounter ?? 0), 'The counter of a lease grows with each write.', {
      expected: `more than ${before?.leaseCounter ?? 0}`,
      actual: lease.leaseCounter,
      at: 'Worker.run',
    });
    this.tellWrite(worker, lease, before);
    if (before && this.writers.get(lease.leaseKey) !== worker) this.expectFree(worker, before);
    if (lease.checkpoint !== before?.checkpoint) this.expectTrueCheckpoint(worker, lease);
    this.writtenAt.set(lease.leaseKey, t.now);
    this.written.add(own);
    this.leases.set(lease.leaseKey, lease);
    this.writers.set(lease.leaseKey, worker);
    this.lost.delete(own);
    return undefined;
  }

  /** A worker may also give up a lease, by leaving it without an owner or by reading its shard to the end. */
  private expectFree(worker: string, { leaseKey, leaseOwner, checkpoint }: Lease): void {
    const age = this.t.now - this.writtenAt.get(leaseKey)!;
    const holder = this.writers.get(leaseKey)!;
    if (!leaseOwner.includes(holder) || checkpoint === 'SHARD_END') return;
    if (age < LEASE_LASTS)
      this.fail(
        'A lease is free only when its counter hasn’t changed for ten seconds.',
        `${worker} leaves ${leaseKey} to ${leaseOwner}`,
        `it takes the lease ${Math.round(age)} ms after its last write`,
      );
    const sinceHindered = this.t.now - (this.hinderedAt.get(holder) ?? -Infinity);
    const couldRenew = !this.workers.get(holder)?.held && sinceHindered > age + LEASE_LASTS;
    if (!couldRenew) return;
    this.expectRunning();
    this.fail(
      'A running worker renews its leases, also while it has nothing to read or its reads are throttled.',
      `${holder} writes the lease of ${leaseKey} at least every ten seconds`,
      `it hasn’t for ${Math.round(age)} ms, so ${worker} takes over`,
    );
  }

  /** A crash can come at any moment, so a checkpoint is never ahead of the application. */
  private expectTrueCheckpoint(worker: string, { leaseKey, checkpoint }: Lease): void {
    const shard = this.shards.find(({ id }) => id === leaseKey);
    if (!shard) return;
    if (checkpoint === 'SHARD_END' && !shard.isClosed)
      this.fail(
        'A shard ends only when it has no next iterator. An empty page isn’t its end.',
        `${worker} keeps reading ${leaseKey}`,
        'it saves the checkpoint SHARD_END',
      );
    const skipped = this.firstUnhandled(shard.records.slice(0, positionOf(shard, checkpoint)));
    if (skipped !== undefined)
      this.fail(
        'A checkpoint covers only records that the application is done with. Otherwise the next worker skips them.',
        `${skipped} is handled first`,
        `${worker} saves a checkpoint that covers it`,
        { data: skipped },
      );
  }

  /** The rules for handling a record, for a worker that uses leases. */
  private expectTurn(worker: string, shard: Shard, data: string): void {
    const lease = this.leases.get(shard.id);
    if (!lease || this.writers.get(shard.id) !== worker) return;
    for (const parent of this.shards.filter(({ id }) => shard.parents.includes(id))) {
      const older = this.firstUnhandled(parent.records);
      if (older !== undefined)
        this.fail(
          `A child shard is read only after ${shard.parents.length > 1 ? 'both of its parents are' : 'its parent is'} read to the end.`,
          `${older} of ${parent.id} is handled first`,
          `${worker} handles ${data} of ${shard.id}`,
          { data },
        );
    }
    const unsaved = shard.records.findIndex(({ Data }) => Data === data) + 1 - positionOf(shard, lease.checkpoint);
    if (unsaved > PER_CALL)
      this.fail(
        'A worker saves a checkpoint after each batch, and goes on only once that has succeeded. A crash now would repeat more than one call’s worth of records.',
        `at most ${PER_CALL} records after the checkpoint`,
        `${data} is record ${unsaved} after it`,
        { data },
      );
  }

  private firstUnhandled(records: Shard['records']): string | undefined {
    const done = new Set(this.handled.filter(({ until }) => until <= this.t.now).map(({ data }) => data));
    return records.find(({ Data }) => !done.has(Data))?.Data;
  }

  /** What the lease table says about a shard whose records are left. */
  private whyUnread({ id, parents }: Shard): string {
    const holder = this.writers.get(id);
    const open = parents.find((parent) => this.leases.get(parent)?.checkpoint !== 'SHARD_END');
    if (open) return `${open}, a parent of ${id}, never got the checkpoint SHARD_END.`;
    if (holder === undefined) {
      return `No worker has taken the lease of ${id}.`;
    }
    const age = this.t.now - this.writtenAt.get(id)!;
    if (age <= LEASE_LASTS)
      return `${holder} has the lease of ${id}, but ${this.obstacles.get(holder) ?? 'doesn’t read them'}.`;
    return `The lease of ${id} is free, since its counter has been ${this.leases.get(id)?.leaseCounter} for ${Math.round(age / 1_000)} seconds, but no worker takes it.`;
  }

  private handle(worker: string, { Data: data }: { readonly Data: string }, wasHeld: boolean): undefined {
    const shard = this.shardOf(data)?.id;
    const own = `${worker} ${shard}`;
    this.history.add(`${worker} handles`, shard, data);
    if (this.lost.has(own))
      this.fail(
        'A worker reads a shard only while it has the lease.',
        `${worker} handles nothing more of ${shard}`,
        `it handles ${data}`,
        { data },
      );
    if (shard) this.expectTurn(worker, this.shardOf(data)!, data);
    this.handled.push({
      worker,
      data,
      until: this.t.now + (wasHeld ? 0 : this.handling(data)),
      hasLease: this.written.has(own),
    });
    return undefined;
  }

  /** Renewals are left out, or there would be nothing else. */
  private tellWrite(worker: string, { leaseKey, checkpoint }: Lease, before: Lease | undefined): void {
    const record = this.shards
      .find(({ id }) => id === leaseKey)
      ?.records.find(({ SequenceNumber }) => SequenceNumber === checkpoint);
    const where = record ? `after ${record.Data}` : checkpoint;
    if (this.writers.get(leaseKey) !== worker)
      this.history.add(`${worker} takes the lease of ${leaseKey}, with the checkpoint ${where}`, leaseKey);
    else if (before?.checkpoint !== checkpoint)
      this.history.add(`${worker} saves the checkpoint ${where} for ${leaseKey}`, leaseKey);
  }
}

/** How many records of a shard a checkpoint covers. */
function positionOf({ records }: Shard, checkpoint: string): number {
  if (checkpoint === 'SHARD_END') return records.length;
  return records.findIndex(({ SequenceNumber }) => SequenceNumber === checkpoint) + 1;
}
