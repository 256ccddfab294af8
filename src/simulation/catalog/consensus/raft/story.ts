/** Picks the operation whose messages stay in Raft's picture: a client's request, an election, or a log repair. */
import type { RaftNote } from './model/messages.ts';
import { notesUntil } from '../../kit/notes.ts';
import type { OperationStory } from '../../kit/views/story.ts';
import { tellDeposal, tellElection } from './election-story.ts';
import { tellRepair } from './repair-story.ts';
import { tellRequest } from './request-story.ts';
import type { RaftMoment } from './story-facts.ts';

/** Operations overlap, so the one that has last begun or made progress is told. */
export function tellRaft(moment: RaftMoment): OperationStory | undefined {
  const notes = notesUntil<RaftNote>(moment);
  for (let index = notes.length - 1; index >= 0; index--) {
    const { node, note } = notes[index]!;
    if (note.note === 'invoked' || note.note === 'completed') return tellRequest(node, note.serial, notes, moment);
    if (['pre-election', 'election', 'leader'].includes(note.note)) return tellElection(node, notes, moment);
    const deposal = note.note === 'stepped-down' && tellDeposal({ ...notes[index]!, note }, moment);
    if (deposal) return deposal;
    if (note.note !== 'appended') continue;
    if (note.deleted.length > 0) return tellRepair({ ...notes[index]!, note }, notes, moment);
    const [entry] = note.entries;
    if (note.role === 'leader' && entry?.kind === 'command')
      return tellRequest(entry.request.client, entry.request.serial, notes, moment);
  }
  return undefined;
}
