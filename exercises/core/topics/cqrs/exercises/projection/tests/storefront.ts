/** Customers who keep asking for revenue. Every answer is checked against all the rules, whatever else is going on. */
import type { Call, Evidence, Grading, LearnerObject } from 'dsim/grading';
import {
  addNote,
  cite,
  explainUnsynced,
  findEvents,
  findLast,
  type Found,
} from '../../../../../shared-tests/patterns/evidence.ts';
import { citeDiskAtCrash } from './crash-diagnosis.ts';
import { citeInterruptedRebuild } from './rebuild-diagnosis.ts';
import { A_WHILE, PAGE, type Revenue, type Shop } from './shop.ts';
import { valueOf, type Release, type Sale, type Token } from './trace.ts';

/** The product that all partitions sell. */
const COMMON = 'tea';
/** Each partition's own product, so that a lead in one partition can't hide a lag in another. */
const OWN = ['cup', 'pot', 'jug', 'tray'] as const;
/** The first sale of a product outweighs all the others, so its revenue shows which release has counted it. */
const FIRST_PRICE = 1_000_000;
const RELEASES = [3, 2, 1] as const;
/** How many sales of a partition have to be counted within `A_WHILE`. */
const DOZEN_PAGES = 12 * PAGE;
/** How long a reader may take to notice that its sale is counted. */
const WAKEUP = 200;
/** How often customers ask, unless the numbers are being replaced. */
const INTERVAL = 20;

/** A call of `revenue`, and what customers knew when it began. */
interface Question {
  readonly product: string;
  readonly token: Token | undefined;
  readonly from: number;
  /** When the call began, in the shop's `healthyTime`. */
  readonly healthyFrom: number;
  readonly seen: number;
  readonly shown: Release;
  readonly rebuilt: Release;
}

interface Sold {
  readonly sale: Sale;
  /** The sale has to be counted when the shop's `healthyTime` reaches this. */
  due: number;
  readonly note?: Found;
}

export class Storefront {
  readonly products: readonly [string, ...string[]];
  private readonly t: Grading;
  private readonly shop: Shop;
  /** The sales of each partition. */
  private readonly sales: Sold[][];
  private projection: LearnerObject;
  private release: Release = 1;
  /** The release whose rebuild has returned last. */
  private rebuilt: Release = 1;
  private rebuiltAt = -Infinity;
  private rebuilding: Call | undefined;
  private lookedAt = -Infinity;
  // A crash resets `open`, `seen` and `shown`, since it may undo what customers have seen.
  private readonly open = new Map<Call<Revenue>, Question>();
  private readonly seen = new Map<string, number>();
  /** The latest release whose numbers a customer has seen. */
  private shown: Release = 1;
  /** The first answer with the numbers of the `shown` release. */
  private shownIn: Found;

  /** Begins once release 1 has counted and saved a log. @param lengths how many sales each partition has, at least */
  constructor(t: Grading, shop: Shop, lengths: readonly number[]) {
    this.t = t;
    this.shop = shop;
    this.products = [COMMON, ...OWN.slice(0, lengths.length)];
    this.sales = lengths.map((length, partition) => {
      const first = partition === 0 ? [OWN[0], COMMON] : [OWN[partition]!];
      const sales = first.map((product) => shop.sell(partition, product, FIRST_PRICE));
      while (sales.length < length) sales.push(shop.sell(partition, sales.length % 2 ? COMMON : OWN[partition]!, 100));
      return sales.map((sale) => ({ sale, due: 0 }));
    });
    this.projection = t.untold(() => shop.open());
    t.untold(() => shop.wait(A_WHILE * Math.ceil(Math.max(1, ...lengths) / DOZEN_PAGES)));
    shop.expectRight(this.projection);
    t.note(
      `Release 1 has counted a log whose partitions have ${this.sales.map(({ length }) => length).join(', ')} sales.`,
    );
  }

  get isRebuilding(): boolean {
    return this.rebuilding?.state === 'pending';
  }

  sell(partition: number, isCommon = false): Sale {
    const sale = this.shop.sell(partition, isCommon ? COMMON : OWN[partition]!, 100);
    const sales = this.sales[partition]!;
    const note = addNote(this.t, `The log gets ${sale.product} at offset ${sale.offset} of partition ${partition}.`);
    sales.push({ sale, note, due: Math.max(this.shop.healthyTime, sales.at(-DOZEN_PAGES)?.due ?? 0) + A_WHILE });
    return sale;
  }

  /** A token for the last sale of a partition, or for one that hasn't reached the log yet. */
  token(partition: number, ahead: number): Token {
    return { partition, offset: this.sales[partition]!.length + ahead };
  }

  ask(product: string, token?: Token): Call<Revenue> {
    const { t, shop, shown, rebuilt } = this;
    const seen = this.seen.get(product) ?? 0;
    const question = { product, token, from: t.now, healthyFrom: shop.healthyTime, seen, shown, rebuilt };
    const values = token ? [{ partition: token.partition, offset: token.offset }] : [];
    const call = this.projection.start<Revenue>('revenue', product, ...values);
    this.open.set(call, question);
    call.whenReturned((value) => {
      this.open.delete(call);
      this.judge(question, shop.expectRevenue(value));
    });
    return call;
  }

  /** Asks for every product. Call it whenever the numbers may have changed. */
  look(): void {
    const { t } = this;
    for (const [call, question] of this.open) this.expectPrompt(question, call);
    const isSwitching = this.isRebuilding ? this.shop.isRecounted : t.now < this.rebuiltAt + INTERVAL / 4;
    if (!isSwitching && t.now < this.lookedAt + INTERVAL) return;
    this.lookedAt = t.now;
    const waiting = [...this.open.values()].flatMap(({ product, token }) => (token ? [] : [product]));
    t.untold(() => {
      for (const product of this.products) if (!waiting.includes(product)) this.ask(product);
    });
  }

  rebuild(): Call {
    if (this.isRebuilding) return this.rebuilding!;
    this.rebuilding = this.shop.rebuild(this.projection);
    this.rebuilding.whenReturned(() => {
      this.rebuilt = this.release;
      this.rebuiltAt = this.t.now;
    });
    return this.rebuilding;
  }

  /** @returns the rebuild that follows, after a deployment or if one was cut off */
  crash(isDeployment: boolean): Call | undefined {
    if (isDeployment && this.release < 3) this.t.note(`Release ${++this.release} is about to start.`);
    const isCutOff = this.isRebuilding;
    this.projection = this.shop.crash(this.release);
    this.rebuilding = undefined;
    this.open.clear();
    this.seen.clear();
    this.shown = 1;
    this.lookedAt = -Infinity;
    // Recent sales may have to be counted again.
    const now = this.shop.healthyTime;
    for (const sales of this.sales)
      for (const [index, each] of sales.entries())
        if (each.sale.cents < FIRST_PRICE) each.due = Math.max(now, sales[index - DOZEN_PAGES]?.due ?? 0) + A_WHILE;
    return isCutOff || this.rebuilt < this.release ? this.rebuild() : undefined;
  }

  /** Ends all slowdowns, then checks that every call returns and that each total matches the log. */
  close(): void {
    const { t, shop } = this;
    shop.delayOfRead = () => 0;
    for (const { token } of this.open.values()) while (token && !this.saleOf(token)) this.sell(token.partition);
    for (let waited = 0; waited < 1_000 && this.isRebuilding; waited++) {
      t.advance(1);
      this.look();
    }
    if (this.rebuilding) shop.finish(this.rebuilding);
    const due = Math.max(...this.sales.map((sales) => sales.at(-1)!.due));
    const isCounted = (product: string): boolean => this.seen.get(product) === shop.total(product, this.release);
    const isAwaited = (): boolean => [...this.open.values()].some(({ token }) => token);
    while (isAwaited() || (shop.healthyTime < due && !this.products.every(isCounted))) {
      t.advance(5);
      this.look();
    }
    // A read that was under way may still count a sale again.
    t.untold(() => shop.wait(shop.slowFor + INTERVAL));
    shop.expectRight(this.projection);
  }

  private judge(question: Question, { cents, isFresh }: Revenue): void {
    const { t, shop } = this;
    const { product, token, from } = question;
    if (!isFresh && (!token || t.now - from < 900))
      t.expect.fail(
        `revenue() gave up after ${Math.round(t.now - from)} ms. isFresh is false only after a second of waiting for a token’s sale.`,
        {
          hint: 'A reader that is woken has to check its own token, and keep waiting until its own deadline.',
          evidence: [this.citeAnswer('gives up too early')],
        },
      );
    shop.expectNoDrop(product, question.seen, cents);
    const sales = this.salesOf(product);
    const first = sales.find(({ sale }) => sale.cents === FIRST_PRICE)!;
    const release = RELEASES.find((each) => cents >= valueOf(first.sale, each)) ?? this.failForgotten(product, cents);
    const sumOf = (some: typeof sales, by: Release): number =>
      some.reduce((sum, each) => sum + valueOf(each.sale, each === first ? release : by), 0);
    // The old numbers may have later sales as a later release counts them, which is never less.
    if (release > this.release || cents > sumOf(sales, this.release)) shop.failTotal(product, cents);
    this.expectRelease(question, release);
    const isNamed = ({ partition, offset }: Sale): boolean => partition === token?.partition && offset <= token.offset;
    const named = sales.filter((each) => each === first || isNamed(each.sale));
    if (isFresh && token && (!this.saleOf(token) || cents < sumOf(named, release)))
      t.expect.fail(
        `revenue() said isFresh, but its total lacks sales. The ${cents} cents don’t cover partition ${token.partition} through offset ${token.offset}, which the token names.`,
        {
          hint: 'Take the offset and the total from the same live table, after the wait. Can an offset move before its total does, for example in a rebuild?',
          evidence: [cite.plain(this.rebuilding?.event), shop.citeSale(token), this.citeAnswer('isn’t fresh')],
        },
      );
    const overdue = sales.filter(({ due }) => due < question.healthyFrom);
    if (cents < sumOf(overdue, release))
      this.failBehind(product, cents, sumOf(overdue, release), release, overdue.findLast(({ note }) => note)?.note);
    this.seen.set(product, Math.max(cents, this.seen.get(product) ?? 0));
    if (release > this.shown) [this.shown, this.shownIn] = [release, findLast(t, 'return')];
  }

  private expectRelease({ product, shown, rebuilt }: Question, release: Release): void {
    const { t, shop } = this;

    if (release < rebuilt && !this.rebuilding) this.failUnsavedRebuild(product);
    if (release < rebuilt)
      t.expect.fail(
        `After the rebuild, ${product} still has an old release’s total. Release ${rebuilt} has rebuilt it${shop.hasCrashedInRebuild ? ' after an earlier rebuild crashed' : ''}, but it has sales as release ${release} counts them.`,
        {
          hint: shop.hasCrashedInRebuild
            ? 'Does rebuild() pick up what a crashed one left in the store? It has to start with empty totals and offsets of 0, because the release may have changed.'
            : 'Is the new table live and synced before rebuild() returns, and can a loop of start() write the old one back?',
          evidence: [
            ...(shop.hasCrashedInRebuild
              ? citeInterruptedRebuild(shop.trace, t)
              : [cite.plain(this.rebuilding?.event?.end), ...this.citeLastWrite()]),
            this.citeAnswer(`counted by release ${release}`),
          ],
        },
      );
    if (release < shown)
      t.expect.fail(
        `Customers saw a mix of new and old totals. One had seen a total of release ${shown}, and then ${product} had the one of release ${release}.`,
        {
          hint: 'Does the switch wait between two products, or save them in several syncs? Replace the whole table in one step.',
          evidence: [
            ...this.citeLastWrite(),
            cite.context(this.shownIn, `counted by release ${shown}`),
            this.citeAnswer(`counted by release ${release}`),
          ],
        },
      );
  }

  private expectPrompt({ token, from, healthyFrom }: Question, call: Call): void {
    const { t } = this;
    const evidence = (): Evidence[] => [
      cite.failure(call.event, 'doesn’t return'),
      ...(token ? [this.shop.citeSale(token)] : []),
      cite.context(this.rebuiltAt >= from ? this.rebuilding?.event?.end : undefined, 'the table is replaced'),
      cite.plain(addNote(t, 'revenue() is still waiting.')),
    ];
    const counted = Math.max(healthyFrom + A_WHILE, token ? (this.saleOf(token)?.due ?? Infinity) : 0);
    if (this.shop.healthyTime > counted + WAKEUP)
      t.expect.fail(
        `revenue() is still waiting, although ${token ? `its sale has been in the log for ${A_WHILE + WAKEUP} ms` : 'it has no token'}.`,
        {
          evidence,
          hint:
            this.rebuiltAt >= from
              ? 'A rebuild replaced the totals meanwhile, and may have counted that sale itself. Does the switch wake the readers, and do they then check the new table?'
              : 'Is every waiting reader woken once its offset is reached or passed, even if several wait at once, or one arrives during a sync?',
        },
      );
    if (t.now - from > 1_100)
      t.expect.fail('revenue() has been waiting for more than a second.', {
        hint: 'Each call needs one deadline of its own.',
        evidence,
      });
  }

  private failUnsavedRebuild(product: string): never {
    const { t } = this;
    const { event } = this.shop.trace.rebuilds.at(-1)!;
    const lost = findEvents(t, 'write', event, event?.end).findLast(({ isLost }) => isLost);
    const { message, hint, evidence } = lost
      ? explainUnsynced(t, lost, event?.end, 'rebuild() returned')
      : {
          message: 'rebuild() had returned, but the restart didn’t find its totals in the store.',
          hint: 'Does rebuild() store the new table, or whatever says which table is live, where a restart looks for it?',
          evidence: citeDiskAtCrash(t),
        };
    return t.expect.fail(`A crash brought the old revenue of ${product} back. ${message}`, {
      hint,
      evidence: [...evidence, cite.context(event?.end, 'the new totals are final'), this.citeAnswer('the old total')],
    });
  }

  private failForgotten(product: string, cents: number): never {
    return this.t.expect.fail(
      `The revenue of ${product} has lost an old sale. It is ${cents} cents, although a sale for ${FIRST_PRICE} cents was counted long ago.${this.isRebuilding ? ' A rebuild is running, and the old totals have to stay until it is done.' : ''}`,
      {
        hint: 'Does the rebuild clear or overwrite the live table before it is done, in memory or in the store? Leave that alone until the switch, and switch in one sync.',
        evidence: [cite.plain(this.rebuilding?.event), ...this.citeLastWrite(), this.citeAnswer('lacks an old sale')],
      },
    );
  }

  private failBehind(product: string, cents: number, least: number, release: Release, sold: Found): never {
    const isOld = this.isRebuilding && release === this.rebuilt;
    return this.t.expect.fail(
      `The revenue of ${product} lacks sales that have been in the log for over ${A_WHILE} ms.${isOld ? ' A rebuild is running, and the old totals have to keep up meanwhile.' : ''}`,
      {
        expected: `${least} cents or more`,
        actual: `${cents} cents`,
        hint: isOld
          ? 'Does start() keep counting new sales into the old totals during a rebuild?'
          : 'Has the new table caught up in every partition when it goes live, and does start() go on with it afterward?',
        evidence: [
          cite.context(this.rebuilding?.event, this.isRebuilding ? 'still running' : 'has replaced the table'),
          cite.plain(sold),
          this.citeAnswer(`${least - cents} cents behind`),
        ],
      },
    );
  }

  private citeAnswer(remark: string): Evidence {
    return cite.failure(findLast(this.t, 'return', 'revenue'), remark);
  }

  /** Cites where the numbers may have come from: the last write, or what a crash has left if none has followed it. */
  private citeLastWrite(): Evidence[] {
    const write = findEvents(this.t, 'write', this.shop.trace.crash).at(-1);
    return write ? [cite.context(write, 'the last write')] : citeDiskAtCrash(this.t);
  }

  /** Collects a product's sales. It uses loops because it runs for every answer, and `flat` is slow. */
  private salesOf(product: string): Sold[] {
    const found = [];
    for (const sales of this.sales) for (const each of sales) if (each.sale.product === product) found.push(each);
    return found;
  }

  private saleOf({ partition, offset }: Token): Sold | undefined {
    return this.sales[partition]![offset - 1];
  }
}
