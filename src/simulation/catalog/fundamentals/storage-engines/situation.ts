/** What the engines are doing between two events that matter. */
import { BTreeEngine } from './model/btree.ts';
import { LsmEngine, MAX_RUNS } from './model/lsm.ts';
import type { StorageMessage } from './model/messages.ts';
import type { Narration, PicturedMoment } from '../../kit/definition.ts';
import { describeOutage } from '../../kit/outages.ts';
import { toNarration } from '../../kit/situation.ts';
import { APP, FIRST_ENGINE, throughputAt } from './log.ts';

export function situationOfStorage(moment: PicturedMoment<StorageMessage>): Narration {
  const { nodes } = moment.simulator;
  const absence = describeOutage(moment, APP);
  if (absence) return toNarration(absence, 'The engines get no requests.');
  const engines = nodes.slice(FIRST_ENGINE);
  for (const { id, life } of engines) {
    const outage = describeOutage(moment, id, [APP]);
    if (outage)
      return toNarration(
        outage,
        life
          ? 'A read or a write that is sent now would get no answer from it.'
          : 'Its memory is gone. After a restart, it recovers its latest writes from the write-ahead log on disk.',
      );
  }
  const stalled = engines.find(({ life }) => life instanceof LsmEngine && life.isStalled);
  if (stalled)
    return toNarration(
      `${stalled.label} is in a write stall`,
      `Level 0 is at its limit of ${MAX_RUNS} files. Writes wait until compaction gets to those files, and then resume.`,
    );
  const saturated = engines.find(
    ({ life }, index) =>
      life instanceof BTreeEngine && life.state.jobs.length > 0 && throughputAt(moment, index).isBehind,
  );
  if (saturated)
    return toNarration(
      `${saturated.label} can’t keep up`,
      'It reads and rewrites a whole page to change one row, and its disk is saturated.',
    );
  const behind = engines.find((_, index) => throughputAt(moment, index).isBehind);
  if (behind)
    return toNarration(
      `${behind.label} is behind`,
      'In the last second, it confirmed fewer writes than the app asked for.',
    );
  return toNarration(
    'Writes go to the write-ahead log first',
    'An LSM tree then collects them in its memtable, and flushes whole files. A B-tree changes each row in its page, and rewrites that page.',
  );
}
