/** Checks that a sketch shares no list with its callers. */
import type { Grading, LearnerObject } from 'dsim/grading';
import { cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';

export interface Kind {
  /** The method that returns the sketch's state. */
  readonly read: string;
  readonly create: () => LearnerObject;
  readonly add: (sketch: LearnerObject, item: string) => void;
}

export function expectNoSharing(t: Grading, { read, create, add }: Kind): void {
  const sender = create().named('Sender');
  add(sender, 'home');
  const report = sender.hold(read);
  const sent = report.value;
  const returned = findLast(t, 'return');
  const evidence = () => [
    cite.context(returned, 'returned this list'),
    cite.failure(findLast(t, 'call'), 'changed that list'),
  ];
  add(sender, 'cart');
  t.expect.equal(report.value, sent, `A later add() changed what ${read}() had returned. That has to be a copy.`, {
    evidence,
    hint: `Does ${read}() hand out a list that the sketch still uses? A shallow copy of nested lists shares the inner ones.`,
  });

  const receiver = create().named('Receiver');
  receiver.call('merge', report);
  add(receiver, 'help');
  t.expect.equal(report.value, sent, 'A later add() changed the list that had been passed to merge().', {
    evidence,
    hint: 'Does merge() keep the other sketch’s list as its own, for example when this sketch is empty? Copy the values.',
  });
  receiver.call('merge', report);
  t.expect.equal(report.value, sent, 'merge() changed the list that was passed to it.', {
    evidence,
    hint: 'Write the result only into this sketch.',
  });
}
