/** Says how the stream stands: what its faults mean for puts and reads, or else how far its consumers are. */
import { counted } from '../../../../shared/util/numbers.ts';
import { Consumer, processedIn } from './model/consumer.ts';
import { CONSUMERS, FRONT_ENDS, LEASES, PRODUCER, SHARD_MAP, STORAGE_NODES } from './model/fleet.ts';
import type { StreamMessage } from './model/messages.ts';
import { StorageNode } from './model/storage-node.ts';
import type { NodeId } from '../../../../engine/sim/process.ts';
import type { Narration, PicturedMoment } from '../../kit/definition.ts';
import { toNarration } from '../../kit/situation.ts';
import { countFaulty, describeFaults } from '../../kit/zoned-faults.ts';
import { findLeaders } from './leaders.ts';
import { readStream } from './shards.ts';
import { duplicatesIn } from './view.ts';

type Moment = PicturedMoment<StreamMessage>;

export function describeSituation(moment: Moment): Narration | undefined {
  const faults = describeFaults(moment);
  if (faults) return toNarration(faults, explainFaults(moment));
  if (findLeaders(moment).leader === undefined) return undefined;
  if (findActingLeader(moment) === undefined)
    return toNarration('The shard has no leader', 'No put can commit until two storage nodes elect one.');
  const { records } = readStream(moment);
  const duplicates = duplicatesIn(records);
  const content = `has ${counted(records.length, 'record')}${duplicates > 0 ? `, including ${counted(duplicates, 'duplicate')}` : ''}`;
  return toNarration(`The stream ${records.length > 0 ? content : 'is empty'}`, describeReading(moment));
}

function findActingLeader(moment: Moment): NodeId | undefined {
  const { leader } = findLeaders(moment);
  if (leader === undefined || countFaulty(moment, [leader]) > 0) return undefined;
  const { life } = moment.simulator.nodes[leader]!;
  return life instanceof StorageNode && life.isLeader ? leader : undefined;
}

function describeReading(moment: Moment): string {
  const { nodes } = moment.simulator;
  const { records } = readStream(moment);
  if (nodes.some(({ life }) => life instanceof Consumer && life.state.isStalled && life.state.tasks.size > 0))
    return 'A stalled consumer keeps its lease, so no other consumer reads its shard.';
  if (records.length === 0) return 'A record counts as stored once two zones have it.';
  const reads = CONSUMERS.flatMap((node) => processedIn(nodes[node]!.disk));
  const unread = records.length - new Set(reads.map(({ sequence }) => sequence)).size;
  if (unread > 0) return `The consumers have yet to process ${counted(unread, 'record')}.`;
  const repeats = duplicatesIn(reads);
  return repeats > 0
    ? `The consumers have caught up, and processed ${counted(repeats, 'duplicate')}. Delivery is at least once.`
    : 'The consumers have caught up. Reading removes nothing from the stream.';
}

/** Explains the gravest of the faults. */
function explainFaults(moment: Moment): string {
  const count = (...nodes: NodeId[]): number => countFaulty(moment, nodes);
  const leader = findActingLeader(moment);
  if (moment.simulator.nodes[PRODUCER]!.status === 'crashed')
    return 'Records that are only in a producer’s buffer don’t survive its crash.';
  if (count(PRODUCER) > 0) return 'A record counts as stored only once its put has been acknowledged.';
  if (count(...STORAGE_NODES) > 1) return 'A put needs two of the three storage nodes. Committed records stay on disk.';
  if (count(...FRONT_ENDS) === FRONT_ENDS.length) return 'Every put and every read needs a front end.';
  if (count(SHARD_MAP) > 0)
    return 'In this model, front ends keep routing until their cached routes expire. Then puts and reads fail.';
  if (leader === undefined) return 'No put can commit until two storage nodes elect a leader.';
  if (count(LEASES) > 0) return 'Without it, a consumer can’t checkpoint or renew a lease. Puts don’t need leases.';
  if (count(...CONSUMERS) === CONSUMERS.length)
    return 'A new record would wait in the stream until a consumer is back.';
  if (count(...STORAGE_NODES) > 0)
    return `${moment.nameOf(leader)} leads, and two zones are enough to commit a record.`;
  if (count(...FRONT_ENDS) > 0)
    return 'A front end stores no records, so a request that times out at one can be retried at another.';
  return count(...CONSUMERS) > 0
    ? 'If it holds a lease, that expires. The other consumer then starts from the last checkpoint.'
    : 'Across a cut link, a healthy node looks like a dead one.';
}
