/** Questions for learners about runs of a lock: how will the holder's work end? */
import type { LeaseNote } from './model/messages.ts';
import type { Predict } from '../../kit/definition.ts';
import { isNoteNamed } from '../../kit/predictions.ts';

export const predictLease: Predict = ({ kind, node, payload }, nameOf) => {
  const note = payload as LeaseNote;
  if (kind !== 'note' || note.note !== 'holding') return undefined;
  const [name, { token }] = [nameOf(node), note];
  return {
    question: `${name} has the lock, with token ${token}. How does its work end?`,
    outcomes: [
      {
        text: `The store confirms ${name}'s write.`,
        decides: (later) =>
          later.node === node && isNoteNamed<LeaseNote, 'worked'>(later, 'worked', (each) => each.token === token),
      },
      {
        text: `${name} never finishes: it crashes, its lease expires, or the store rejects its write.`,
        decides: (later) =>
          later.node === node &&
          (later.kind === 'crash' ||
            isNoteNamed<LeaseNote, 'gave-up'>(later, 'gave-up', (each) => each.token === token)),
      },
      {
        text: 'The lease expires at the lock service first.',
        decides: (later) => isNoteNamed<LeaseNote, 'expired'>(later, 'expired', (each) => each.token === token),
      },
    ],
  };
};
