/** The bonus step: requests on several threads. Every check holds for each order in which they may take effect. */
import type { Call, Concurrently, Grading } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { inBothOrders } from '../../../../../shared-tests/patterns/threads.ts';
import { HOUR, isFinal, MINUTE, type Answer } from './ledger.ts';
import { CardNetwork, payment, type Fate } from './network.ts';

const CLAIM = 'Checking whether a key is in use and claiming it have to be one atomic step.';
const OTHER_AMOUNT = { card: 'alice', amount: 3_000 };
/** More milliseconds than a request takes, even if it times out. */
const REQUEST = 50;

export function claimsKeyOnce(t: Grading): void {
  const expectOneGoesAhead = (t: Grading, calls: readonly Call<Answer>[], refusals: readonly number[]): void => {
    const statuses = calls.map(({ value }) => value.status).sort((one, other) => one - other);
    t.expect.ok(
      statuses[0] === 200 && refusals.includes(statuses[1]!),
      `Two concurrent requests with one key got ${statuses.join(' and ')}. Only one may go ahead, and the other gets a ${refusals.join(' or a ')}.`,
      { hint: CLAIM },
    );
  };
  for (const hasExpired of [false, true])
    t.interleavings((t, concurrently) => {
      const network = new CardNetwork(t);
      if (hasExpired) {
        network.ask('k1', payment('alice'));
        network.crash(25 * HOUR);
        t.advance(REQUEST);
        t.note('The key was last used 25 hours ago, so it has expired.');
      }
      const calls = concurrently(() => [1, 2].map(() => network.click('k1', payment('alice'))));
      expectOneGoesAhead(t, calls, [409]);
    });
  inBothOrders(t, (t, race) => {
    const network = new CardNetwork(t);
    const calls = race(
      () => network.click('k1', payment('alice')),
      () => network.click('k1', OTHER_AMOUNT),
    );
    expectOneGoesAhead(t, calls, [409, 422]);
  });
  t.interleavings((t, concurrently) => {
    const network = afterTimeout(t);
    const calls = concurrently(() => [1, 2].map(() => network.click('k1', payment('alice'))));
    expectOneOutcome(t, network, calls, 'A retry has to claim the key in one atomic step, too.');
  });
}

export function keepsFinalResponse(t: Grading): void {
  const hint =
    'While a thread is paused, another request can begin and end. Is what the thread has read about the key still true when it goes on?';
  const pay = (network: CardNetwork) => (): Call<Answer> => network.click('k1', payment('alice'));
  for (const setUp of [declining, afterTimeout])
    t.interleavings((t, concurrently) => {
      const network = setUp(t);
      expectOneOutcome(t, network, overtake(t, concurrently, pay(network), pay(network)), hint);
    });
  t.interleavings((t, concurrently) => {
    const network = declining(t, 'lost');
    t.note('But the first call will time out.');
    expectOneOutcome(t, network, overtake(t, concurrently, pay(network), pay(network)), hint);
  });
  t.interleavings((t, concurrently) => {
    const network = new CardNetwork(t);
    const calls = overtake(t, concurrently, pay(network), () => network.click('k1', OTHER_AMOUNT));
    const message = 'Two different payments with one key have both got a 200. One of them should get a 409 or a 422.';
    t.expect.ok(!calls.every(({ value }) => isFinal(value)), message, { hint });
  });
  const due = findReconciliation(t);
  if (due === undefined) return;
  // The retry comes before the service asks by itself, and then after it.
  for (const offset of [-REQUEST / 2, REQUEST / 2])
    t.interleavings((t, concurrently) => {
      const network = afterTimeout(t);
      t.advance(Math.max(0, due - REQUEST - t.now));
      t.note('The service is about to reconcile that payment when the client retries.');
      const start = (): Call<Answer>[] => {
        t.advance(Math.max(0, due + offset - t.now));
        return [pay(network)()];
      };
      const calls = concurrently(start, { pause: REQUEST });
      expectOneOutcome(t, network, calls, 'Reconciliation has to check and claim a key in one atomic step, too.');
    });
}

export function keepsConcurrentPayments(t: Grading): void {
  const cards = ['alice', 'bob'];
  const hint = 'Two threads read the same record, change it and write it back. Which change survives?';
  for (const answered of [[], ['alice'], ['bob']])
    for (const isOvertaken of [false, true])
      t.interleavings((t, concurrently) => {
        const network = new CardNetwork(t);
        const open = cards.filter((card) => !answered.includes(card));
        network.fateOf = (_, card) => (open.includes(card) ? 'no-answer' : 'charged');
        t.note(`The card network's response to ${open.join(' and ')} will be lost.`);
        const pay = (card: string) => (): Call<Answer> => network.click(card, payment(card));
        if (isOvertaken) overtake(t, concurrently, pay('alice'), pay('bob'));
        else concurrently(() => cards.map((card) => pay(card)()));
        const asked = new Set<string>();
        network.fateOf = (_, card) => (asked.add(card), 'charged');
        t.note('Then the service crashes and restarts, and 25 minutes pass.');
        network.crash();
        t.advance(25 * MINUTE);
        const forgotten = open.find((card) => !asked.has(card));
        t.expect.ok(!forgotten, `The service has forgotten the payment of ${forgotten}, whose outcome is unknown.`, {
          hint,
        });
      });
}

/** Wherever the first request is paused, the second one begins and ends during that pause. */
function overtake(
  t: Grading,
  concurrently: Concurrently,
  first: () => Call<Answer>,
  second: () => Call<Answer>,
): readonly Call<Answer>[] {
  const start = (): Call<Answer>[] => {
    const call = first();
    t.advance(REQUEST);
    return [call, second()];
  };
  return concurrently(start, { pause: 2 * REQUEST });
}

/** A decline shows every needless call, because the card network doesn't remember it. */
function declining(t: Grading, ...before: readonly Fate[]): CardNetwork {
  const network = new CardNetwork(t);
  network.fateOf = (attempt) => [...before, 'declined' as const][attempt - 1] ?? 'charged';
  t.note('The card network will decline the card once, and accept it if it is asked again.');
  return network;
}

function afterTimeout(t: Grading): CardNetwork {
  const network = declining(t, 'lost');
  network.ask('k1', payment('alice'));
  t.note('The first request has timed out before it reached the card network.');
  return network;
}

/** When the service asks about a payment that has timed out, if no client retries. */
function findReconciliation(t: Grading): number | undefined {
  const network = afterTimeout(t);
  let due: number | undefined;
  network.fateOf = () => ((due ??= t.now), 'declined');
  t.advance(25 * MINUTE);
  return due;
}

/** Asks once more, and expects all final responses to agree with each other and with the card network. */
function expectOneOutcome(t: Grading, network: CardNetwork, calls: readonly Call<Answer>[], hint: string): void {
  t.advance(REQUEST);
  const later = network.click('k1', payment('alice'));
  later.wait();
  const finals = [...calls, later].filter(({ value }) => isFinal(value));
  const declined = finals.find(({ value }) => value.status === 402);
  const { length } = network.chargesOf('alice');
  t.expect.ok(!declined || length === 0, 'A client was told that the card was declined, but the card was charged.', {
    hint,
    evidence: [cite.failure(declined?.event?.end, 'a final response')],
  });
  t.expect.ok(length <= 1, `The card was charged ${length} times for one key.`, { hint });
}
