/** What a server has dropped from its log. The log no longer has it, but the messages that brought it do. */
import type { RaftMessage, RaftNote } from '../../../engine/protocols/raft/messages.ts';
import type { Envelope } from '../../../engine/sim/trace.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import type { Noted } from '../kit/notes.ts';
import { abbreviateCommand, abbreviateEntry } from './format.ts';

type Moment = PicturedMoment<RaftMessage>;
type Notes = readonly Noted<RaftNote>[];

interface Dropped {
  readonly text: string;
  readonly term: number;
}

export interface Repair {
  readonly step: number;
  readonly index: number;
  /** The entries that stood there and after it, as far as they're known. */
  readonly dropped: readonly (Dropped | undefined)[];
}

/** It stays until the server's next append. */
export function repairOf(server: number, notes: Notes, moment: Moment): Repair | undefined {
  const appendBefore = (end: number, index = Infinity) =>
    notes.findLast(
      ({ node, event, note }) => node === server && event < end && note.note === 'appended' && note.first <= index,
    );
  const last = appendBefore(Infinity);
  if (last?.note.note !== 'appended' || last.note.truncated === 0) return undefined;
  const { first: index, truncated } = last.note;
  const dropped = Array.from({ length: truncated }, (_, offset) => {
    const earlier = appendBefore(last.event, index + offset);
    return earlier && entryStoredBy(earlier, index + offset, notes, moment);
  });
  return { step: moment.trace.stepOf(last.event), index, dropped };
}

function entryStoredBy(
  append: Noted<RaftNote>,
  index: number,
  notes: Notes,
  { trace, nameOf }: Moment,
): Dropped | undefined {
  const { kind, payload } = trace.at(trace.firstEvent(trace.stepOf(append.event)));
  const message = kind === 'deliver' ? (payload as Envelope<RaftMessage>).message : undefined;
  if (message?.type === 'AppendEntries') {
    const entry = message.entries[index - message.prevLogIndex - 1];
    return entry && { text: abbreviateEntry(entry, nameOf), term: entry.term };
  }
  const won = notes.findLast(
    ({ node, event, note }) => node === append.node && event < append.event && note.note === 'leader',
  )?.note;
  return message?.type === 'ClientRequest' && won?.note === 'leader'
    ? { text: abbreviateCommand(message.command, nameOf), term: won.term }
    : undefined;
}
