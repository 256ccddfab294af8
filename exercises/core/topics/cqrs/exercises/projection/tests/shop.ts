/** The shop whose log the learner's projection reads. */
import type { Call, Evidence, Grading, LearnerObject } from 'dsim/grading';
import { cite, findLast, type Found, type Explanation } from '../../../../../shared-tests/patterns/evidence.ts';
import { explainLostUpdate, explainTotal } from './diagnosis.ts';
import { citeDrop, explainDrop } from './rebuild-diagnosis.ts';
import {
  sumOf,
  valueOf,
  type Entry,
  type Mismatch,
  type Rebuild,
  type Release,
  type Sale,
  type Token,
  type Trace,
} from './trace.ts';

export interface Revenue {
  readonly cents: number;
  readonly isFresh: boolean;
}

export const PARTITIONS = 3;
/** How many sales a page of the log holds. */
export const PAGE = 4;
const READ_TAKES = 3;
/** The maximum extra delay of a slow read. */
export const SLOW = 25;
/** A projection that has found nothing new for this long has nothing left to do. */
const IDLE_AFTER = 60;
/** Enough time for a projection to count a few dozen sales. */
export const A_WHILE = 300;

export class Shop {
  readonly trace: Trace;
  /** How many sales were read. */
  read = 0;
  /** How much longer than usual the next read takes. */
  delayOfRead: (partition: number) => number = () => 0;
  /** The last revenue of each product that the running process has returned. */
  private readonly seen = new Map<string, number>();
  /** The last answer for each product, as evidence. */
  private readonly answers = new Map<string, Found>();
  /** When the last slow read ends, and for how long reads will have been slow by then. */
  private slow = { until: 0, total: 0 };
  /** When a read last returned a sale, or `wait` began. */
  private busyAt = 0;
  private waitsUntil = 0;
  private readonly t: Grading;

  private readonly overlap: number;
  /** The clocks of the tills, in milliseconds by which they are ahead of the right time. */
  private readonly clocks: readonly number[];

  /** @param options `overlap`: how many sales that were read before a page may begin with */
  constructor(
    t: Grading,
    {
      overlap = 0,
      clocks = [0],
      partitions = PARTITIONS,
    }: { readonly overlap?: number; readonly clocks?: readonly number[]; readonly partitions?: number } = {},
  ) {
    this.t = t;
    this.trace = {
      partitions: Array.from({ length: partitions }, () => []),
      cursors: new Map(),
      rebuilds: [],
      crash: undefined,
      release: 1,
    };
    this.overlap = overlap;
    this.clocks = clocks;
  }

  /** A clock that stands still during a slow read, which a projection can't be blamed for. */
  get healthyTime(): number {
    return this.t.now + this.slowFor - this.slow.total;
  }

  /** How long it takes until no read is slow. */
  get slowFor(): number {
    return Math.max(0, this.slow.until - this.t.now);
  }

  get hasCrashedInRebuild(): boolean {
    return this.trace.rebuilds.slice(0, -1).some(({ hasReturned }) => !hasReturned);
  }

  /** Whether the latest rebuild has read the log as it was when it began, so that the switch is near. */
  get isRecounted(): boolean {
    const { at } = this.trace.rebuilds.at(-1)!;
    return this.trace.partitions.every((entries) =>
      entries.findLast(({ soldAt }) => soldAt < at)?.valued.some((event) => event.at >= at),
    );
  }

  /** Lets time pass without sales. An idle projection gets its empty pages more slowly, which saves most of the calls. */
  wait(milliseconds = A_WHILE): void {
    this.busyAt = this.t.now;
    this.waitsUntil = this.t.now + milliseconds;
    this.t.advance(milliseconds);
  }

  sell(partition: number, product: string, cents: number): Sale {
    const sales = this.trace.partitions[partition]!;
    // No two sales of a till have the same time.
    const time = 1_000_000 + this.t.now + this.clocks[sales.length % this.clocks.length]! + sales.length / 1_000;
    const sale: Sale = { partition, offset: sales.length + 1, product, cents, time };
    sales.push({ sale, soldAt: this.t.now, reads: [], valued: [] });
    return sale;
  }

  /** Creates the learner's projection, as a newly started process would. */
  open(release: Release = 1): LearnerObject {
    const { t, trace } = this;
    this.seen.clear();
    trace.cursors.clear();
    trace.release = release;
    const read = (partition: number, after: number) => {
      const event = t.events.at(-1)!;
      const sales = trace.partitions[partition];
      if (!sales || typeof after !== 'number')
        return t.expect.fail(`Your code called read() with an invalid ${sales ? 'offset' : 'partition'}.`, {
          expected: `read(0 to ${trace.partitions.length - 1}, offset)`,
          actual: [partition, after],
          hint: sales
            ? 'Look at where that partition’s offset gets its first value, which is 0, and at what it is set to after a page.'
            : 'Look at where the first argument comes from. Partitions are numbered from 0.',
          evidence: [cite.context(findLast(t, 'write'), 'the last write'), cite.failure(event, 'invalid argument')],
        });
      const page = after < sales.length ? sales.slice(Math.max(0, after - this.overlap), after + PAGE) : [];
      this.read += page.length;
      if (!trace.crash && trace.rebuilds.length === 0 && sales[after]?.valued.length)
        trace.lostUpdate ??= explainLostUpdate(t, sales[after]);
      const last = { after, repeats: page.length > 0 && page[0]!.sale.offset <= after, event };
      trace.cursors.set(partition, { first: trace.cursors.get(partition)?.first ?? last, last });
      for (const { reads } of page) reads.push(last);
      if (page.length > 0) this.busyAt = t.now;
      return t.after(
        this.durationOfRead(partition),
        page.map(({ sale }) => sale),
      );
    };
    const value = (sale: Sale) => {
      trace.partitions[sale.partition]?.[sale.offset - 1]?.valued.push(t.events.at(-1)!);
      return valueOf(sale, release);
    };
    const log = {
      partitions: trace.partitions.length,
      read: t.callback(read, { isAsync: true, service: 'Log', result: describePage }),
    };
    const label = ({ partition, offset }: Sale): string => `partition ${partition}, offset ${offset}`;
    const projection = t.learner.create('Projection', log, t.callback(value, { label }), t.learner.store);
    projection.start('start').whenReturned(() => {});
    return projection;
  }

  crash(release?: Release): LearnerObject {
    this.t.crash();
    this.trace.crash = findLast(this.t, 'crash');
    return this.open(release);
  }

  rebuild(projection: LearnerObject): Call {
    const rebuild: Rebuild = { at: this.t.now, hasReturned: false };
    this.trace.rebuilds.push(rebuild);
    const call = projection.start('rebuild');
    rebuild.event = call.event;
    call.whenReturned(() => (rebuild.hasReturned = true));
    return call;
  }

  /** Waits for the end of a rebuild while no sales arrive. */
  finish(rebuild: Call): void {
    for (let waited = 0; rebuild.state === 'pending' && waited < 30_000; waited++) this.t.advance(1);
    this.t.expect.ok(
      rebuild.state !== 'pending',
      'rebuild() hasn’t returned after 30 s, although no sales are arriving.',
      {
        hint: 'When does the new table count as caught up? Reaching or passing the live offsets is enough, even in an empty partition.',
        evidence: () => this.citeEndlessRebuild(),
      },
    );
  }

  revenue(projection: LearnerObject, product: string, token?: Token): Revenue {
    const values = token ? [{ partition: token.partition, offset: token.offset }] : [];
    const revenue = this.expectRevenue(projection.call('revenue', product, ...values));
    this.expectNoDrop(product, this.seen.get(product) ?? 0, revenue.cents);
    this.seen.set(product, revenue.cents);
    return revenue;
  }

  expectRevenue(value: unknown): Revenue {
    return this.t.expect.shape<Revenue>(
      value,
      { cents: 'number', isFresh: 'boolean' },
      'revenue() didn’t return cents and isFresh.',
    );
  }

  /**
   * The product's correct total, according to the log.
   * @param through counts only this sale, and those before it in its partition
   */
  total(product: string, release: Release = 1, through?: Token): number {
    return sumOf(this.entriesOf(product, through), release);
  }

  get products(): readonly string[] {
    return [...new Set(this.trace.partitions.flat().map(({ sale }) => sale.product))];
  }

  /**
   * Checks each product's revenue against the log.
   * @param hint the hint for an example in which only one decision can be at fault
   */
  expectRight(projection: LearnerObject, hint?: string): void {
    for (const product of this.products) {
      const actual = this.revenue(projection, product).cents;
      if (actual !== this.total(product, this.trace.release)) this.failTotal(product, actual, hint);
    }
  }

  failTotal(product: string, actual: number, hint?: string): never {
    const expected = this.total(product, this.trace.release);
    const finding = explainTotal(this.trace, this.mismatch(product, actual));
    const observed = `The revenue of ${product} is too ${actual > expected ? 'high' : 'low'}: ${actual} cents instead of ${expected}.`;
    this.fail(observed, { ...finding, hint: hint ?? finding.hint }, `should be ${expected}`);
  }

  expectNoDrop(product: string, before: number, actual: number): void {
    const { t, trace, answers } = this;
    if (actual >= before) {
      answers.set(product, findLast(t, 'return'));
      return;
    }
    const [rebuild, mismatch, earlier] = [trace.rebuilds.at(-1), this.mismatch(product, actual), answers.get(product)];
    const finding = rebuild ? explainDrop(trace, rebuild, mismatch) : explainTotal(trace, mismatch);
    this.fail(
      `The revenue of ${product} dropped from ${before} to ${actual} cents.`,
      trace.lostUpdate ?? { ...finding, evidence: [...citeDrop(t, earlier), ...(finding.evidence ?? [])] },
      `${before - actual} cents less than before`,
    );
  }

  /** Cites the last thing that the projection has done with a token's sale. */
  citeSale({ partition, offset }: Token): Evidence {
    const { valued = [], reads = [] } = this.trace.partitions[partition]?.[offset - 1] ?? {};
    return cite.context(valued.at(-1) ?? reads.at(-1)?.event, 'the token’s sale');
  }

  citeEndlessRebuild(): Evidence[] {
    const { rebuilds, cursors } = this.trace;
    return [
      cite.failure(rebuilds.at(-1)?.event, 'never returns'),
      ...[...cursors.values()].map(({ last }) => cite.plain(last.event)),
    ];
  }

  /** Whether any read has returned this sale. */
  wasRead({ partition, offset }: Token): boolean {
    return Boolean(this.trace.partitions[partition]?.[offset - 1]?.reads.length);
  }

  private durationOfRead(partition: number): number {
    const { now } = this.t;
    const takes = READ_TAKES + this.delayOfRead(partition);
    if (takes > READ_TAKES && takes > this.slowFor)
      this.slow = { until: now + takes, total: this.slow.total + takes - this.slowFor };
    const isIdle =
      now > this.busyAt + IDLE_AFTER &&
      this.trace.partitions.every(({ length }, each) => (this.trace.cursors.get(each)?.last.after ?? 0) >= length);
    return isIdle ? Math.max(takes, Math.min(SLOW, this.waitsUntil - now)) : takes;
  }

  /** @param remark what is wrong with the last answer of `revenue` */
  private fail(observed: string, { message, hint, evidence = [] }: Explanation, remark: string): never {
    const answer = cite.failure(findLast(this.t, 'return', 'revenue'), remark);
    return this.t.expect.fail(`${observed} ${message}`, {
      hint,
      evidence: [...evidence, answer],
    });
  }

  private mismatch(product: string, actual: number): Mismatch {
    return { entries: this.entriesOf(product), actual, t: this.t };
  }

  private entriesOf(product: string, through?: Token): Entry[] {
    const { partitions } = this.trace;
    const entries = through ? partitions[through.partition]!.slice(0, through.offset) : partitions.flat();
    return entries.filter(({ sale }) => sale.product === product);
  }
}

function describePage(page: readonly Sale[]): string {
  if (page.length === 0) return 'no sales';
  return page.length === 1 ? `offset ${page[0]!.offset}` : `offsets ${page[0]!.offset} to ${page.at(-1)!.offset}`;
}
