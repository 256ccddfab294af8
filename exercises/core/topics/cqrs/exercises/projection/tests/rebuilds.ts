/** Rebuilds of all kinds of logs. The storefront checks the rules. */
import type { Grading } from 'dsim/grading';
import { cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import { citeDiskAtCrash } from './crash-diagnosis.ts';
import { A_WHILE, PARTITIONS, Shop, SLOW } from './shop.ts';
import { Storefront } from './storefront.ts';

/** Sales stop after this many milliseconds of a rebuild, so that it can end however slow the reads are. */
const RUSH = 80;

/** No sale arrives until the rebuild is over. With the second seed, pages repeat sales. */
export function rebuildQuietLog(t: Grading): void {
  const shop = new Shop(t, { overlap: t.seed - 1 });
  shop.open();
  for (let number = 0; number < 30; number++) shop.sell(number % PARTITIONS, 'tea', 100);
  shop.wait();
  const projection = shop.crash(2);
  t.expect.equal(
    shop.revenue(projection, 'tea').cents,
    3_000,
    'Right after a restart, revenue() didn’t return the total from before it.',
    {
      hint: 'Is each page synced once it is counted, and are the totals loaded before start() first waits?',
      evidence: () => [...citeDiskAtCrash(t), cite.failure(findLast(t, 'return', 'revenue'), 'should be 3000')],
    },
  );
  shop.finish(shop.rebuild(projection));
  shop.expectRight(projection);
  shop.wait();
  shop.expectRight(projection);
  shop.sell(0, 'tea', 100);
  shop.wait();
  shop.expectRight(
    projection,
    'The totals were right until a sale came after the switch. Do the loops of start() go on with the new table, or do they still hold the old one?',
  );
}

/** Each partition has its own length, its own rate of sales and its own share of slow reads. */
export function rebuildUnevenLog(t: Grading, crashes: number): void {
  const { random } = t;
  const partitions = Array.from({ length: random.pick([2, 3, 3, 4]) }, () => ({
    length: random.pick([1, 6, 18]),
    sales: random.pick([0, 0.05, 0.2, 0.2]),
    slowReads: random.pick([0, 0, 0.2, 0.6]),
  }));
  const shop = new Shop(t, { partitions: partitions.length, overlap: random.integer(3) });
  const lengths = partitions.map(({ length }) => length);
  const front = new Storefront(t, shop, lengths);
  shop.delayOfRead = (partition) => (random.chance(partitions[partition]!.slowReads) ? random.between(1, SLOW) : 0);
  // The second round keeps the same release, so the totals reveal any sale that is missing even for a moment.
  for (const isDeployment of [crashes > 0 || random.chance(0.4), false]) {
    if (isDeployment) front.crash(true);
    front.rebuild();
    for (let time = 0; front.isRebuilding && time < 1_000; time++) {
      for (const [partition, { sales }] of partitions.entries()) {
        if (time >= RUSH || !random.chance(sales)) continue;
        const sale = front.sell(partition, random.chance(0.25));
        if (random.chance(0.2)) front.ask(sale.product, sale);
      }
      t.advance(1);
      front.look();
      // Most of what a crash can break happens around the switch.
      const risk = !front.isRebuilding ? 0.7 : shop.isRecounted ? 0.15 : 0.02;
      if (crashes === 0 || !random.chance(risk)) continue;
      crashes--;
      front.crash(random.chance(0.4));
      front.look();
    }
  }
  front.close();
}

/** A log that never goes quiet has no end for the rebuild to reach. */
export function rebuildBusyLog(t: Grading): void {
  const shop = new Shop(t);
  const front = new Storefront(t, shop, [15, 15, 15]);
  front.rebuild();
  for (let step = 0; front.isRebuilding && step < 1_500; step++) {
    if (t.random.chance(0.2)) front.sell(t.random.integer(PARTITIONS));
    t.advance(1);
    front.look();
  }
  t.expect.ok(!front.isRebuilding, 'rebuild() doesn’t return while sales keep arriving.', {
    hint: 'A busy log has no end. Switch as soon as the new table has reached or passed the live offsets.',
    evidence: () => shop.citeEndlessRebuild(),
  });
  front.close();
}

/** The rebuild takes longer than a new sale may wait. */
export function rebuildLongLog(t: Grading): void {
  const front = new Storefront(t, new Shop(t), [600, 1, 1]);
  front.crash(true);
  for (let time = 0; front.isRebuilding && time < 1_000; time += 10) {
    if (time % 100 === 0) front.sell((time / 100) % PARTITIONS);
    t.advance(10);
    front.look();
  }
  front.close();
}

/** A read for the old table returns after the switch, with a sale that the new one has already. */
export function readAcrossSwitch(t: Grading): void {
  const shop = new Shop(t);
  shop.open();
  for (let partition = 0; partition < PARTITIONS; partition++) shop.sell(partition, 'tea', 100);
  shop.wait();
  const projection = shop.crash(2);
  shop.wait();
  const { read } = shop;
  shop.sell(0, 'tea', 100);
  shop.delayOfRead = (partition) => (partition === 0 ? SLOW : 0);
  for (let waited = 0; shop.read === read && waited < A_WHILE; waited++) t.advance(1);
  shop.delayOfRead = () => 0;
  shop.finish(shop.rebuild(projection));
  shop.wait();
  const restarted = shop.crash(2);
  shop.wait();
  shop.expectRight(
    restarted,
    'A read began before the switch and returned after it. Does its loop then save the table that it began with, over the new one?',
  );
}
