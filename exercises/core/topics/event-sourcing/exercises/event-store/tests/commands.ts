/** One command with one conflict at most, so that the calls of `decide` show what `handle` did. */
import type { Grading } from 'dsim/grading';
import { cite, findEvents, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import { A_WHILE, HINTS, redeem, redeemed, Shop, sold, type CardEvent } from './cards.ts';
import { citeDecision } from './writes.ts';

export function handleAlone(t: Grading): void {
  const shop = new Shop(t);
  const store = shop.open();
  shop.append(store, 'card-1', 0, [sold(1_000)]);
  const refused = store.start('handle', 'card-1', redeem(2_000));
  t.advance(A_WHILE);
  t.expect.equal(
    refused.state === 'pending' ? 'it is still running' : refused.value,
    [],
    'decide() refused the command, but handle() didn’t return an empty list.',
    {
      hint: 'A refused command isn’t a conflict, and needs no retry.',
      evidence: () => [
        cite.context(findLast(t, 'response', 'decide'), 'refuses'),
        cite.failure(refused.event?.end ?? refused.event, 'should return no events'),
      ],
    },
  );
  t.expect.equal(
    store.call('handle', 'card-1', redeem(300)),
    [redeemed(300)],
    'handle() didn’t return the events of its decision.',
    {
      hint: 'No other writer was involved. Follow the result of decide() through handle(): the version at which it is appended, and what is returned afterward.',
    },
  );
  shop.expectBalance(shop.crash(), 'card-1', 2, 700, {
    message: 'handle() returned an event, but the stream doesn’t have it after a crash.',
    hint: 'Does handle() wait for append() and its sync?',
  });
}

export function handleOneConflict(t: Grading): void {
  const shop = new Shop(t);
  const store = shop.open();
  shop.append(store, 'card-1', 0, [sold(1_000)]);
  shop.delayOfDecision = () => 20;
  const call = store.start<readonly CardEvent[]>('handle', 'card-1', redeem(300));
  t.advance(10);
  const rival = store.start<boolean>('append', 'card-1', 1, [redeemed(100)]);
  t.advance(2 * A_WHILE);
  const { decisions } = shop;
  // There is no conflict if the other writer had to wait for the command, or came before its first decision.
  if (!rival.value || decisions[0] !== 1_000) return;
  const fail = (did: string, hint: string): never => {
    const [first, second] = findEvents(t, 'request').filter(({ name }) => name === 'decide');
    return t.expect.fail(
      `After a conflict, handle() ${did}. Another writer had changed the stream while decide() was running.`,
      {
        hint,
        evidence: [
          ...citeDecision(t, first),
          decisions[1] === decisions[0]
            ? cite.failure(second, 'the same state again')
            : cite.failure(call.event?.end ?? call.event, second ? 'never returns' : 'no second decision'),
        ],
      },
    );
  };
  if (decisions.length > 1 && decisions.at(-1) === decisions[0])
    fail(
      'decided again on the old state',
      'Look at where each attempt gets its state and its version from. Both are outdated after a conflict.',
    );
  if (call.state === 'pending') fail('doesn’t return', 'Does each attempt append at a freshly loaded version?');
  if (decisions.length > 1) return;
  if (call.value.length === 0)
    fail(
      'gave up without deciding again',
      'Look at what handle() does when append() returns false. A conflict calls for a new decision on the new state.',
    );
  if (shop.load(store, 'card-1').version < 3)
    fail(
      'returned events that aren’t stored',
      'Look at what handle() does with the result of append(), which has refused these events.',
    );
  fail('stored its outdated decision', HINTS.decision);
}
