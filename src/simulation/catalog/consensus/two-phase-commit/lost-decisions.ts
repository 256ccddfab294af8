/** Explains why a crash can take a participant back from its decision to its yes vote. */
import type { TransactionId } from '../atomic-commitment/model/transaction.ts';
import type { TwoPhaseMessage, TwoPhaseNote } from './model/messages.ts';
import type { EventId, EventKind } from '#engine/sim/trace.ts';
import { PAST } from '../atomic-commitment/words.ts';
import type { StepRecord } from '../../kit/step-record.ts';

type Step = StepRecord<TwoPhaseMessage, TwoPhaseNote>;
type Decided = Extract<TwoPhaseNote, { readonly note: 'decided' }>;

const explainUnforced = ({ decision, transaction }: Decided, node: string): string =>
  decision === 'abort'
    ? `${node} had aborted ${transaction}, but an abort record isn’t forced to disk, so the crash erased it.`
    : `${node} had ${PAST[decision]} ${transaction}, but that record wasn’t on disk, so the crash erased it.`;

/** Returns undefined unless the crash erases a decision that the participant had been told, and leaves its vote. */
export function explainCrash(node: string, step: Step): readonly [string, string] | undefined {
  const { trace, event } = step;
  const told = step.listEarlier('decided', event.node!).findLast(({ note }) => note.why === 'told');
  if (!told) return undefined;
  const hasHadSince = (since: EventId, ...kinds: readonly EventKind[]): boolean => {
    for (let id = trace.firstEvent(trace.stepOf(since)); id < event.id; id++)
      if (trace.at(id).node === event.node && kinds.includes(trace.at(id).kind)) return true;
    return false;
  };
  if (hasHadSince(told.event, 'sync', 'crash')) return undefined;
  const vote = step.listEarlier('voted', event.node!).find(({ note }) => note.transaction === told.note.transaction);
  // A flawed participant doesn't force its vote either.
  if (!vote || !hasHadSince(vote.event, 'sync')) return undefined;
  return [
    `${node} crashes`,
    `${explainUnforced(told.note, node)} Its disk only has the yes vote, which holds the lock.`,
  ];
}

/** Returns undefined unless the participant is in doubt about a transaction that it had decided before a crash. */
export function explainDoubtAgain(transaction: TransactionId, node: string, step: Step): string | undefined {
  const decided = step
    .listEarlier('decided', step.event.node!)
    .findLast(({ note }) => note.transaction === transaction);
  return (
    decided &&
    `${explainUnforced(decided.note, node)} Its log ends with its yes, so it holds the lock until it hears again.`
  );
}
