/** What the engines are doing between two events that matter. */
import { LsmEngine, MAX_RUNS } from '../../../engine/models/storage-engines/lsm.ts';
import type { StorageMessage } from '../../../engine/models/storage-engines/messages.ts';
import type { Narration, RunMoment } from '../kit/definition.ts';

const told = (title: string, explanation: string): Narration => ({ title, explanation, reference: null });

export function situationOfStorage({ simulator: { nodes }, nameOf }: RunMoment<StorageMessage>): Narration {
  const down = nodes.find(({ status }) => status !== 'up');
  if (down)
    return down.status === 'paused'
      ? told(`${nameOf(down.id)} is paused`, 'Its messages wait until it resumes.')
      : told(`${nameOf(down.id)} is down`, 'Only what it had synced to disk is left.');
  const stalled = nodes.find(({ life }) => life instanceof LsmEngine && life.isStalled);
  if (stalled)
    return told(
      `${nameOf(stalled.id)} is in a write stall`,
      `Level 0 is at its limit of ${MAX_RUNS} files. Writes wait until compaction gets to those files, and then resume.`,
    );
  return told(
    'Writes go to the write-ahead log first',
    'An LSM tree then collects them in its memtable, and flushes whole files. A B-tree changes each row in its page, and rewrites that page.',
  );
}
