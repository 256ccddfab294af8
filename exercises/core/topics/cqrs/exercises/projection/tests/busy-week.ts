/** Random sales, readers with and without tokens, rebuilds and crashes, all of which may overlap. */
import type { Grading, History } from 'dsim/grading';
import { Shop, SLOW } from './shop.ts';
import { Storefront } from './storefront.ts';

const PARTITIONS = 2;

export function sellAtRandom(t: Grading): void {
  t.histories({ runs: 60, steps: 14, run });
}

function run(t: Grading, history: History): void {
  const shop = new Shop(t, { partitions: PARTITIONS, overlap: history.random.integer(3), clocks: [0, 5_000, 100] });
  const front = new Storefront(t, shop, [1, 1]);
  shop.delayOfRead = () => (history.pick('slow read') ? SLOW : 0);
  history.play({
    actions: {
      sell(random) {
        const [partition, isCommon] = [random.integer(PARTITIONS), random.chance(0.5)];
        for (let count = random.pick([1, 1, 6]); count > 0; count--) front.sell(partition, isCommon);
      },
      read(random) {
        const { token } = random.optional({ token: front.token(random.integer(PARTITIONS), random.integer(3)) });
        return front.ask(random.pick(front.products), token);
      },
      rebuild: () => front.rebuild(),
      crash: (random) => front.crash(random.chance(0.4)),
    },
    patience: 30,
    check: () => front.look(),
  });
  front.close();
}
