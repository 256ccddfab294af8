/** Two disturbances at once, at the places where a rebuild waits. */
import type { Call, Disturb, Grading, LearnerObject } from 'dsim/grading';
import { cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import { PARTITIONS, Shop, SLOW, type Revenue } from './shop.ts';
import type { Release, Sale } from './trace.ts';

/** Enough time for the projection to save what it has counted. */
const SAVED = 5;

export function disturbInPairs(t: Grading): void {
  // If the rebuild keeps the same release, the totals reveal any sale that is missing even for a moment.
  for (const release of [1, 2] as const)
    t.pairs({ runs: 160, run: (t, disturb) => new Rebuild(t, release).run(disturb) });
}

class Rebuild {
  private readonly t: Grading;
  private readonly shop: Shop;
  private release: Release;
  private projection!: LearnerObject;
  private rebuild: Call | undefined;
  /** The last sale of each partition. */
  private readonly last: Sale[] = [];

  constructor(t: Grading, release: Release) {
    this.t = t;
    this.release = release;
    this.shop = new Shop(t, { overlap: 1 });
  }

  run(disturb: Disturb): void {
    const { t, shop } = this;
    t.untold(() => {
      for (const partition of [0, 0, 0, 0, 0, 1, 2]) this.last[partition] = shop.sell(partition, 'tea', 100);
      this.projection = shop.open();
      this.catchUp();
      t.advance(SAVED);
    });
    t.note('Release 1 has counted seven sales of tea, 100 cents each.');
    shop.delayOfRead = () => (disturb.pick('slow read') ? SLOW : 0);
    this.restart();
    const events = {
      crash: () => this.restart(),
      'early sale': () => this.sell(0),
      'late sale': () => this.sell(PARTITIONS - 1),
    };
    disturb.advance(60, events, () => this.look());
    shop.delayOfRead = () => 0;
    shop.finish(this.rebuild!);
    this.catchUp();
    t.advance(SLOW + 5);
    shop.expectRight(this.projection);
    this.restart();
    this.catchUp();
    shop.expectRight(this.projection);
  }

  /** A rebuild that was cut off is begun again, by a newer release if the numbers were to change. */
  private restart(): void {
    const isDone = this.rebuild?.state === 'returned';
    if (this.rebuild && !isDone && this.release === 2) this.release = 3;
    this.t.note(`Release ${this.release} is about to start.`);
    this.projection = this.shop.crash(this.release);
    if (isDone) return;
    this.rebuild = this.shop.rebuild(this.projection);
  }

  /** Makes a sale whose customer immediately comes back with its token. */
  private sell(partition: number): void {
    const { t, shop } = this;
    shop.sell(partition, 'tea', 100);
    const sale = shop.sell(partition, `cup ${shop.products.length}`, 100);
    const { product, offset } = (this.last[partition] = sale);
    t.note(`A customer buys tea and ${product}: offsets ${offset - 1} and ${offset} of partition ${partition}.`);
    this.projection.start<Revenue>('revenue', product, { partition, offset }).whenReturned(({ cents, isFresh }) =>
      t.expect.ok(
        !isFresh || cents > 0,
        'During a rebuild, revenue() said isFresh, but its total lacks the token’s sale.',
        {
          hint: 'Take the offset and the total from the same live table, with no wait in between.',
          expected: `${product}: 100 cents or more`,
          actual: `${product}: ${cents} cents`,
          evidence: () => [
            cite.plain(this.rebuild?.event),
            shop.citeSale(sale),
            cite.failure(findLast(t, 'return', 'revenue'), 'lacks that sale'),
          ],
        },
      ),
    );
  }

  /** Asks for the revenue, and returns whether the rebuild is over. */
  private look(): boolean {
    this.t.untold(() => this.shop.revenue(this.projection, 'tea'));
    return this.rebuild!.state !== 'pending';
  }

  private catchUp(): void {
    for (const sale of this.last) this.t.untold(() => this.shop.revenue(this.projection, 'tea', sale));
  }
}
