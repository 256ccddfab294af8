/** Tests orders, repeated orders, crashes and recoveries, each while any of the others waits. */
import type { Call, Grading, History } from 'dsim/grading';
import { REFUSABLE } from './order.ts';
import { Shop } from './shop.ts';

export function placeAtRandom(t: Grading): void {
  t.histories({ runs: 150, steps: 10, run });
}

function run(t: Grading, history: History): void {
  // Asked again, the service would agree.
  const refused = history.random.pick([undefined, ...REFUSABLE]);
  const shop = new Shop(t, (action, _, attempt) => {
    if (action === refused && attempt === 1) return 'refused';
    const mayRefuse = REFUSABLE.some((each) => each === action);
    return (mayRefuse ? history.pick('refused', 'no-answer', 'lost') : history.pick('no-answer', 'lost')) ?? 'done';
  });
  let orchestrator = shop.open();
  const orders: string[] = [];
  /** These are the calls since the last restart. */
  let calls: Call[] = [];
  const place = (order: string): Call => {
    if (!orders.includes(order)) orders.push(order);
    calls.push(shop.place(orchestrator, order));
    return calls.at(-1)!;
  };
  history.play({
    actions: {
      place: (random) => place(`order-${random.between(1, 4)}`),
      crash(random) {
        orchestrator = shop.crash();
        calls = [];
        // An impatient customer is faster than recover().
        const impatient = random.chance(0.4) ? orders.at(-1 - random.integer(2)) : undefined;
        if (impatient) place(impatient);
        calls.push(shop.startToRecover(orchestrator));
        return calls;
      },
    },
  });
  for (const call of calls) call.wait();
  for (const order of orders) shop.expectWhole(order);
  // Each order's outcome has to be on disk by now.
  orchestrator = shop.recover();
  for (const order of orders) shop.finish(orchestrator, order);
}
