/** Says how S3 stands: what its faults mean for PUTs and GETs, or else what the bucket holds. */
import { chainOn } from './model/configuration.ts';
import {
  APPLICATIONS,
  CODE,
  CONFIGURATION,
  DISKS,
  FRONT_ENDS,
  INDEX,
  JOURNAL,
  WITNESSES,
  WRITE_SHARDS,
} from './model/layout.ts';
import type { InsideMessage, InsideNote } from './model/messages.ts';
import { Subsystem } from './model/subsystem.ts';
import type { NodeId } from '../../../../engine/sim/process.ts';
import type { Narration, PicturedMoment } from '../../kit/definition.ts';
import { notesUntil } from '../../kit/notes.ts';
import { toNarration } from '../../kit/situation.ts';
import { countFaulty, describeFaults } from '../../kit/zoned-faults.ts';
import { insideParameters } from './parameters.ts';
import { findShownObject } from './shown.ts';
import { findContent } from './steps.ts';
import { findHolders } from './uploads.ts';

type Moment = PicturedMoment<InsideMessage>;

export function describeSituation(moment: Moment): Narration | undefined {
  const { simulator, nameOf, trace, step } = moment;
  const faults = describeFaults(moment);
  if (faults) return toNarration(faults, explainOutage(moment) ?? explainRedundancy(moment));
  // In the outage of 2017, finding out how the subsystems stand is the learner's task.
  if (simulator.nodes.some(({ life }) => life instanceof Subsystem)) return undefined;
  const notes = notesUntil<InsideNote>(moment);
  const latest = notes.at(-1);
  // An answer stays on screen, because it says whether a read was stale.
  if (latest?.note.note === 'answered' && latest.event > trace.inputsUntil(step).at(-1)!.id) return undefined;
  const { key, current } = findShownObject(moment);
  if (!current)
    return toNarration(
      key ? `The index has no entry for ${nameOf.word(key)}` : 'The bucket is empty',
      'A PUT stores an object’s shards first, and then its index entry.',
    );
  return toNarration(
    `All nodes are up, and the latest ${nameOf.word(key)} is ${findContent(current.data, notes)}`,
    `${findHolders(current, moment).length} of its ${CODE.shards} shards are on disk, and a GET needs ${CODE.needed}.`,
  );
}

/** Explains the gravest fault that fails requests; undefined if there is none. */
function explainOutage(moment: Moment): string | undefined {
  const count = (...nodes: NodeId[]): number => countFaulty(moment, nodes);
  const { hasWitness, reconfigures } = insideParameters(moment.values);
  const disks = DISKS.length - count(...DISKS);
  if (count(...FRONT_ENDS) === FRONT_ENDS.length)
    return 'Every request needs a front end that can reach the disks and the index.';
  if (disks < WRITE_SHARDS) return describeDisks(disks);
  if (count(...INDEX) > 1) return 'Without two index replicas, no PUT can commit, and a GET needs a cached entry.';
  if (!hasWitness) return undefined;
  if (count(...WITNESSES) > 1) return 'Without two witnesses, no PUT can commit, and a GET can’t trust a cache.';
  if (count(...chainOn(moment.simulator.nodes[CONFIGURATION]!.disk).nodes) === 0) return undefined;
  return reconfigures && count(...JOURNAL, CONFIGURATION) === 1
    ? 'A PUT would wait until the silent node is removed from the journal’s chain. GETs don’t need the journal.'
    : 'The journal’s chain is broken and can’t be replaced, so a PUT would fail. GETs don’t need the journal.';
}

function describeDisks(disks: number): string {
  return `That leaves ${disks} of ${DISKS.length} disks reachable. A GET needs ${CODE.needed} shards, and a PUT in this model needs ${WRITE_SHARDS}.`;
}

/** Explains why S3 tolerates the faults. */
function explainRedundancy(moment: Moment): string {
  const count = (...nodes: NodeId[]): number => countFaulty(moment, nodes);
  if (count(...DISKS) > 0) return describeDisks(DISKS.length - count(...DISKS));
  if (count(...FRONT_ENDS) > 0)
    return 'A front end has only a cache, so a request that times out at one can be retried at another.';
  if (count(...INDEX) > 0) return 'Two of the three index replicas are enough for reads and writes.';
  if (count(...APPLICATIONS) > 0)
    return 'A PUT that has reached S3 can commit without its client. Readers never see half an object.';
  if (insideParameters(moment.values).hasWitness) {
    if (count(...WITNESSES) > 0) return 'Two of the three witnesses are enough to record a write and to check a cache.';
    if (count(...JOURNAL) > 0)
      return 'The journal’s chain has been replaced by a shorter one, which orders the writes.';
    if (count(CONFIGURATION) > 0)
      return 'No request needs it, but without it, a broken chain of the journal can’t be replaced.';
  }
  return 'A request that gets no answer times out, and the SDK retries it.';
}
