/** Two-phase commit as a sequence diagram. A participant's lifeline is thick for as long as it is in doubt. */
import type { SequenceView } from '../../../shared/contract/views/sequence.ts';
import type { Remark } from '../../../shared/contract/views/tone.ts';
import { groupBy } from '../../../shared/util/group-by.ts';
import { isInDoubt, buildLedger, readRecords } from '../../../engine/protocols/atomic-commitment/ledger.ts';
import type { TwoPhaseMessage, TwoPhaseNote } from '../../../engine/protocols/two-phase-commit/messages.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { EventId } from '../../../engine/sim/trace.ts';
import type { NameOf, PicturedMoment } from '../kit/definition.ts';
import { notesUntil, type Noted } from '../kit/notes.ts';
import { buildSequenceView, type Caption, type Wording } from '../kit/views/sequence.ts';
import { twoPhaseParameters } from './parameters.ts';

const PREPARED: Caption = { text: 'prepared, holds locks', tone: 'warning', state: 'waiting' };
const COMMITS: Caption = { text: '✓ commit', tone: 'good' };
const ABORTS: Caption = { text: '✗ abort', tone: 'bad' };

export function drawTwoPhaseSequence(moment: PicturedMoment<TwoPhaseMessage>): SequenceView {
  const notes = notesUntil<TwoPhaseNote>(moment);
  const splits = findSplits(notes, moment.nameOf);
  const hasSeveral = notes.filter(({ note }) => note.note === 'began').length > 1;
  const about = (transaction: string, text: string): string => (hasSeveral ? `${transaction}: ${text}` : text);
  const { coordinators } = twoPhaseParameters(moment.values);
  return buildSequenceView<TwoPhaseMessage, TwoPhaseNote>(moment, {
    messages: {
      prepare: ({ transaction }) => about(transaction, 'prepare'),
      vote: ({ yes }) => (yes ? 'vote yes' : { text: 'vote no', tone: 'bad' }),
      decision: ({ transaction, decision }) => about(transaction, decision),
      acknowledgement: () => ({ text: 'ack', isMinor: true }),
      inquiry: ({ transaction }) => about(transaction, 'decision?'),
    },
    notes: {
      voted: ({ yes }) => (yes ? PREPARED : undefined),
      decided: ({ decision, why }, { event, node }) => ({
        ...(decision === 'commit' ? COMMITS : ABORTS),
        ...(node < coordinators && { text: `decides ${decision}` }),
        ...(why === 'gave-up' && { text: '✗ times out, aborts' }),
        remark: splits.get(event),
      }),
      recovered: ({ transactions }, { node }) =>
        node >= coordinators && transactions.length > 0 ? PREPARED : undefined,
    },
    status: (node) => (node.id < coordinators ? undefined : describeStatus(node, notes)),
  });
}

/** For each transaction, the first decision that contradicts an earlier one. */
function findSplits(notes: readonly Noted<TwoPhaseNote>[], nameOf: NameOf): ReadonlyMap<EventId, Remark> {
  const decisions = notes.flatMap(({ note, node, event }) => (note.note === 'decided' ? { ...note, node, event } : []));
  const splits = new Map<EventId, Remark>();
  for (const same of groupBy(decisions, ({ transaction }) => transaction).values()) {
    const commit = same.find(({ decision }) => decision === 'commit');
    const abort = same.find(({ decision }) => decision === 'abort');
    if (!commit || !abort) continue;
    const text = `✗ Not atomic: ${nameOf(commit.node)} committed, ${nameOf(abort.node)} aborted`;
    splits.set(Math.max(commit.event, abort.event), { text, tone: 'bad' });
  }
  return splits;
}

function describeStatus({ id, disk, status }: Node<TwoPhaseMessage>, notes: readonly Noted<TwoPhaseNote>[]): Wording {
  if (status === 'crashed') return { text: 'down', tone: 'bad' };
  const ledger = [...buildLedger(readRecords(disk.log))];
  const [transaction, standing] = ledger.find(([, each]) => isInDoubt(each)) ?? ledger.at(-1) ?? [];
  if (!standing) return undefined;
  if (standing.hasCommitted) return { text: 'committed', tone: 'good' };
  if (standing.hasAborted) return { text: 'aborted', tone: 'bad' };
  const inquiries = notes.filter(
    ({ node, note }) => node === id && note.note === 'in-doubt' && note.transaction === transaction,
  );
  // A second inquiry means that the first got no answer.
  return inquiries.length > 1
    ? { text: 'blocked, holds locks', tone: 'bad' }
    : { text: 'in doubt, holds locks', tone: 'warning' };
}
