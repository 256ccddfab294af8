/** Readers with tokens: one example for each decision in `revenue`, the simplest first. */
import type { Call, Evidence, Grading, LearnerObject } from 'dsim/grading';
import { addNote, cite, type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import { Shop, type Revenue } from './shop.ts';
import type { Token } from './trace.ts';

const NEVER: Token = { partition: 0, offset: 99 };

export function readYourWrites(t: Grading): void {
  for (const example of [readCountedSales, readComingSales, readConcurrently, readDuringOtherSales, readWithSlowLog])
    t.seeds(1, (t) => example(t, new Readers(t)));
}

export function readDuringRebuilds(t: Grading): void {
  for (const example of [waitAcrossSwitch, readDuringSlowRebuild]) t.seeds(1, (t) => example(t, new Readers(t)));
}

function readCountedSales(t: Grading, readers: Readers): void {
  const { shop } = readers;
  const examples = [
    [
      shop.sell(2, 'tea', 100),
      'The token’s offset equals the last one counted in its partition, which is enough. Look at which two values revenue() compares, whether that includes equality, and whether it does so before it waits.',
    ],
    [
      shop.sell(1, 'tea', 100),
      'Later sales of its partition are counted, too. The offset has to be reached or passed.',
    ],
    [
      shop.sell(1, 'cup', 100),
      'That sale is of another product. Does freshness depend on the product, and not only on the partition’s offset?',
    ],
    [shop.sell(0, 'tea', 0), 'That sale is worth 0 cents. Does it still move its partition’s offset?'],
  ] as const;
  shop.wait();
  for (const [sale, hint] of examples) readers.expectFresh(readers.ask(sale), hint);
  readers.projection = shop.crash();
  for (const [sale] of examples)
    readers.expectFresh(
      readers.ask(sale),
      'The process has restarted. Do you compare the token with the offsets from the store?',
    );
}

function readComingSales(t: Grading, readers: Readers): void {
  const { shop } = readers;
  const sellLater = (token: Token, pause: number, hint: string): void => {
    const reader = readers.ask(token);
    t.advance(pause);
    readers.expectWaiting(reader, hint);
    shop.sell(token.partition, 'tea', 100);
    readers.expectFresh(
      reader,
      'The sale came while it was waiting. Does it notice, and check the current offset again?',
    );
  };
  sellLater(
    { partition: 1, offset: 1 },
    20,
    'Nothing is counted in that partition yet, but revenue() didn’t keep waiting. Look at the two things that end its wait: the comparison with the token, and the deadline.',
  );
  sellLater(
    { partition: 1, offset: 2 },
    600,
    'Offset 1 is counted, which isn’t enough, and less than a second has passed. Look at the comparison with the token’s offset, and at the deadline.',
  );
  sellLater(
    { partition: 2, offset: 1 },
    20,
    'Only another partition has reached that offset. Look at which partition’s offset the token is compared with.',
  );
  sellLater(
    { partition: 0, offset: 1 },
    20,
    'It did wait for other partitions. Is partition 0 mistaken for a missing token?',
  );
  for (const partition of [1, 1, 2, 0])
    readers.expectFresh(readers.ask(shop.sell(partition, 'tea', 10)), 'Can the reader miss its wakeup?');
  readers.expectTimeout(
    readers.ask(NEVER),
    'No sale arrives, so only the deadline can end this wait, 1000 ms after the call. Look at how it is computed, and at what notices it.',
  );
}

function readConcurrently(t: Grading, readers: Readers): void {
  const token = { partition: 0, offset: 1 };
  const hint = 'Two readers were waiting at once. Each needs its own deadline and its own wakeup.';
  const first = readers.ask(NEVER);
  t.advance(550);
  const second = readers.ask(token);
  readers.expectTimeout(first, hint);
  readers.expectWaiting(second, hint);
  readers.shop.sell(0, 'tea', 100);
  readers.expectFresh(second, hint);
  const twins = [1, 2].map(() => readers.ask({ partition: 0, offset: 2 }));
  readers.shop.sell(0, 'tea', 100);
  for (const twin of twins)
    readers.expectFresh(twin, 'Two readers were waiting for the same sale. Do you keep and wake both?');
}

function readDuringOtherSales(t: Grading, readers: Readers): void {
  const hint =
    'Other sales were counted meanwhile. Look at what a reader does after each wakeup: whether it checks the token again, and how long it then goes on waiting.';
  for (const partition of [0, 1]) {
    const reader = readers.ask(NEVER);
    for (const pause of [300, 300]) {
      t.advance(pause);
      readers.shop.sell(partition, 'cup', 100);
    }
    readers.expectTimeout(reader, hint);
  }
}

function readWithSlowLog(_: Grading, readers: Readers): void {
  readers.slowDown();
  expectAnswers(readers, 'The log is slow. revenue() must not wait for a read, or for a lock that is held during one.');
}

function waitAcrossSwitch(t: Grading, readers: Readers): void {
  const { shop, projection } = readers;
  shop.sell(0, 'tea', 100);
  shop.wait();
  const [patient, lucky] = [readers.ask(NEVER), readers.ask({ partition: 1, offset: 1 })];
  t.advance(200);
  shop.finish(shop.rebuild(projection));
  t.advance(50);
  // A rebuild may take so long that the readers rightly time out.
  if (t.now - lucky.from > 500) return;
  const hint =
    'A rebuild replaced the totals while it was waiting. It has to keep its deadline, and look at the new table instead of the one that it began with.';
  readers.expectWaiting(lucky, hint);
  shop.sell(1, 'tea', 100);
  readers.expectFresh(lucky, hint);
  readers.expectTimeout(patient, hint);
}

function readDuringSlowRebuild(_: Grading, readers: Readers): void {
  readers.slowDown();
  readers.shop.rebuild(readers.projection);
  expectAnswers(readers, 'A slow rebuild is running. revenue() must not wait for it, but answer from the old table.');
}

function expectAnswers(readers: Readers, hint: string): void {
  const plain = readers.ask();
  readers.expectTimeout(readers.ask(NEVER), hint);
  readers.expectFresh(plain, hint);
}

interface Reader {
  readonly call: Call<Revenue>;
  readonly token: Token | undefined;
  readonly from: number;
  /** The revenue when the reader's call began. */
  readonly before: number;
}

/** Customers who ask for the revenue of tea. Each check takes the hint for a wait that is too long or too short. */
class Readers {
  readonly shop: Shop;
  projection: LearnerObject;
  private readonly t: Grading;
  private readonly calls: Call[] = [];
  /** The note that says that the log has become slow. */
  private slowdown: Found;

  constructor(t: Grading) {
    this.t = t;
    this.shop = new Shop(t);
    this.projection = this.shop.open();
  }

  slowDown(): void {
    this.shop.sell(0, 'tea', 100);
    this.shop.wait();
    this.shop.delayOfRead = () => 5_000;
    this.slowdown = addNote(this.t, 'From now on, each read of the log takes five seconds.');
  }

  ask(token?: Token): Reader {
    const values = token ? [{ partition: token.partition, offset: token.offset }] : [];
    const call = this.projection.start<Revenue>('revenue', 'tea', ...values);
    call.whenReturned((value) => this.shop.expectRevenue(value));
    this.calls.push(call);
    return { call, token, from: this.t.now, before: this.shop.total('tea') };
  }

  expectWaiting(reader: Reader, hint: string): void {
    if (reader.call.state === 'pending') return;
    const did = reader.call.value.isFresh
      ? 'said isFresh, although the token’s sale isn’t in the log yet'
      : `gave up after ${Math.round(reader.call.event!.end!.at - reader.from)} ms instead of a second`;
    this.fail(reader, did, hint, 'returns too early');
  }

  expectFresh(reader: Reader, hint: string): void {
    const { call, token } = reader;
    for (let waited = 0; waited < 400 && call.state === 'pending'; waited += 5) this.t.advance(5);
    if (call.state === 'pending' || !call.value.isFresh) {
      if (token && !this.shop.wasRead(token))
        this.shop.expectRight(this.projection, 'Does start() keep reading while revenue() waits?');
      this.fail(
        reader,
        `${call.state === 'pending' ? 'is still waiting' : 'said that it isn’t fresh'}${token ? ', although the token’s sale has been read' : ', although it has no token'}`,
        hint,
        'should be fresh',
      );
    }
    const [{ cents }, expected] = [call.value, this.shop.total('tea')];
    if (cents !== expected)
      this.fail(
        reader,
        `said isFresh, but returned ${cents} cents instead of ${expected}`,
        'Look at when revenue() reads the total, and from which table. It is outdated if it was read before the wait, or if an offset moves before its sale is in the total.',
        `should be ${expected}`,
      );
  }

  expectTimeout(reader: Reader, hint: string): void {
    const { t } = this;
    const { call, from, before } = reader;
    t.advance(Math.max(0, from + 900 - t.now));
    this.expectWaiting(reader, hint);
    t.advance(200);
    if (call.state === 'pending')
      this.fail(reader, 'is still waiting after 1100 ms. It may wait for one second in total', hint, 'should time out');
    const { cents, isFresh } = call.value;
    if (isFresh !== false)
      this.fail(
        reader,
        'timed out, but said isFresh',
        'After the wait, isFresh says whether the token’s offset is counted.',
        'isn’t fresh',
      );
    if (cents !== before && cents !== this.shop.total('tea'))
      this.fail(
        reader,
        `timed out, and returned ${cents} cents instead of ${before}`,
        'Look at where the total comes from after a timeout. It is still that of the live table.',
        `should be ${before}`,
      );
  }

  private fail(reader: Reader, did: string, hint: string, remark: string): never {
    const { t } = this;
    const {
      call: { event },
      token,
    } = reader;
    const asked = token ? ` Its token is for offset ${token.offset} of partition ${token.partition}.` : '';
    return t.expect.fail(`revenue() ${did}.${asked}`, {
      hint,
      evidence: [
        ...this.citeCircumstances(reader),
        cite.plain(event?.end ? event : addNote(t, 'revenue() is still waiting.')),
        cite.failure(event?.end ?? event, remark),
      ],
    });
  }

  /** Cites what else was going on while a reader waited. */
  private citeCircumstances({ call, token, from }: Reader): Evidence[] {
    const { shop } = this;
    const other = this.calls.findLast(
      (each) => each !== call && (each.event?.end?.index ?? Infinity) > call.event!.index,
    );
    const counted = shop.trace.partitions
      .flat()
      .flatMap(({ valued }) => valued)
      .toSorted((one, next) => one.index - next.index);
    const last = counted.findLast(({ index }) => index < (call.event?.end?.index ?? Infinity));
    return [
      cite.plain(this.slowdown),
      cite.context(other?.event, 'another reader'),
      cite.plain(shop.trace.rebuilds.at(-1)?.event),
      token && shop.wasRead(token)
        ? shop.citeSale(token)
        : cite.context(
            this.slowdown ? undefined : last,
            last && last.at > from ? 'another sale, meanwhile' : 'the last sale so far',
          ),
    ];
  }
}
