/** The arrows of a put: each attempt from the producer through a front end to the record that it left. */
import type { TracedRequest } from '../../../shared/contract/views/architecture.ts';
import type { Arrow } from '../../../shared/contract/views/board.ts';
import { FRONT_ENDS, PARENT, PRODUCER, STORAGE_NODES } from '../../../engine/protocols/kinesis-inside/fleet.ts';
import { SPLIT, type StreamNote } from '../../../engine/protocols/kinesis-inside/messages.ts';
import type { Noted } from '../kit/notes.ts';
import { arrow, boldArrow, idOf } from '../kit/views/board.ts';
import { cellAt, hopsOf, toneOfAttempt, type Hop } from '../kit/views/sketch.ts';
import { cellIdsOf, type Stream } from './shards.ts';

export const STREAM = 'stream';

export function pathOfPut(request: TracedRequest, notes: readonly Noted<StreamNote>[], { records }: Stream): Arrow[] {
  const first = notes.findLastIndex(({ event }) => event === request.id);
  const { record } = notes[first]!.note as Extract<StreamNote, { note: 'submitted' }>;
  const own = notes.slice(first).flatMap(({ note }) => ('record' in note && note.record === record ? note : []));
  const commits = own.filter((note) => note.note === 'committed');
  const committing = request.steps.filter(({ isCommit }) => isCommit).map(({ attempt }) => attempt);
  const ofParent = records.filter(({ shard }) => shard === PARENT);
  const hops = hopsOf(request);
  const name = record === SPLIT ? 'split' : `r${record}`;

  /** An arrow to a child's record would cross its parent's row, so it ends at the stream's edge. */
  const storingOf = ({ sender, attempt, isLost }: Hop): Arrow => {
    const [from, tone] = [idOf(sender), toneOfAttempt(attempt)];
    const commit = commits[committing.indexOf(attempt)];
    if (isLost) return boldArrow(from, STREAM, 'bad', '✗ lost', true);
    if (!commit) return boldArrow(from, STREAM, tone, 'uncommitted', true);
    if (record === SPLIT) return boldArrow(from, STREAM, tone, 'committed');
    const position = ofParent.findIndex(({ sequence }) => sequence === commit.sequence);
    const cell = cellAt(cellIdsOf(PARENT), position, ofParent.length) ?? STREAM;
    return commit.sequence === commits[0]!.sequence
      ? boldArrow(from, cell, tone, `commit #${commit.sequence}`)
      : boldArrow(from, cell, 'bad', 'commit again');
  };

  return hops.flatMap((hop): Arrow[] => {
    const { sender, receiver, attempt, isLost } = hop;
    const [from, to] = [idOf(sender), idOf(receiver)];
    if (sender === PRODUCER) {
      const hasReply = hops.some((each) => each.attempt === attempt && each.receiver === PRODUCER);
      const hasTimedOut = own.filter(({ note }) => note === 'timed-out').length > attempt;
      return [
        boldArrow(
          from,
          to,
          toneOfAttempt(attempt),
          attempt > 0 ? `retry ${name}` : record === SPLIT ? name : `put ${name}`,
          isLost,
        ),
        ...(hasTimedOut && !hasReply ? [arrow(to, from, 'bad', '✗ no reply', true)] : []),
      ];
    }
    if (receiver === PRODUCER)
      return [isLost ? arrow(from, to, 'bad', '✗ reply lost', true) : arrow(from, to, 'good', '✓ reply')];
    return FRONT_ENDS.includes(sender) && STORAGE_NODES.includes(receiver) ? [storingOf(hop)] : [];
  });
}
