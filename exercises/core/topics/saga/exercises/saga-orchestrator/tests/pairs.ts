/** Tests two disturbances at once, at the points where an order waits. */
import type { Call, Disturb, Grading } from 'dsim/grading';
import { REFUSABLE } from './order.ts';
import { Shop } from './shop.ts';

export function disturbInPairs(t: Grading): void {
  for (const refused of [undefined, 'ship']) t.pairs({ runs: 500, run: (t, disturb) => runOrder(t, disturb, refused) });
}

/** @param refused a step that is refused the first time */
function runOrder(t: Grading, disturb: Disturb, refused: string | undefined): void {
  const shop = new Shop(t, (action, _, attempt) => {
    if (action === refused && attempt === 1) return 'refused';
    const mayRefuse = REFUSABLE.some((each) => each === action);
    return (mayRefuse ? disturb.pick('no-answer', 'lost', 'refused') : disturb.pick('no-answer', 'lost')) ?? 'done';
  });
  let orchestrator = shop.open();
  const orders = new Set<string>();
  /** These are the calls since the last restart. */
  let calls: Call[] = [];
  const place = (name: string): void => {
    orders.add(name);
    calls.push(shop.place(orchestrator, name));
  };
  const restart = (isImpatient: boolean): void => {
    orchestrator = shop.crash();
    calls = [];
    if (isImpatient) place('A');
    calls.push(shop.startToRecover(orchestrator));
  };
  place('A');
  disturb.advance(150, {
    crash: () => restart(false),
    'crash, and placed before the recovery': () => restart(true),
    'placed again': () => place('A'),
    'other order': () => place('B'),
  });
  for (const call of calls) call.wait();
  for (const name of orders) shop.expectWhole(name);
  // Each order's outcome has to be on disk by now.
  orchestrator = shop.recover();
  for (const name of orders) shop.finish(orchestrator, name);
}
