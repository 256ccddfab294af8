/** Checks that a sketch shares no list with its callers. */
import type { Grading, LearnerObject } from 'dsim/grading';

export interface Kind {
  readonly name: string;
  /** The method that returns the sketch's state. */
  readonly read: string;
  readonly create: () => LearnerObject;
  readonly add: (sketch: LearnerObject, item: string) => void;
}

export function expectNoSharing(t: Grading, { name, read, create, add }: Kind): void {
  const sender = create();
  add(sender, 'home');
  const report = sender.hold(read);
  const sent = report.value;
  add(sender, 'cart');
  t.expect.equal(report.value, sent, `A later add() changed what ${read}() had returned. That has to be a copy.`, {
    at: `${name}.${read}`,
    hint: `Does ${read}() hand out a list that the sketch still uses? A shallow copy of nested lists shares the inner ones.`,
  });
  const at = `${name}.merge`;
  const receiver = create();
  receiver.call('merge', report);
  add(receiver, 'help');
  t.expect.equal(report.value, sent, 'A later add() changed the list that had been passed to merge().', {
    at,
    hint: 'Does merge() keep the other sketch’s list as its own, for example when this sketch is empty? Copy the values.',
  });
  receiver.call('merge', report);
  t.expect.equal(report.value, sent, 'merge() changed the list that was passed to it.', {
    at,
    hint: 'Write the result only into this sketch.',
  });
}
