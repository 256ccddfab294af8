/** Says how the partition stands: whether it can take writes, and what its faults cost. */
import { counted, percent } from '../../../../shared/util/numbers.ts';
import { APPLICATIONS, AUTOADMIN, FLEET, METADATA, ROUTERS, STORAGE_NODES } from './model/layout.ts';
import type { InsideMessage, InsideNote } from './model/messages.ts';
import { Metadata } from './model/metadata.ts';
import { StorageFleet } from './model/storage-fleet.ts';
import type { NodeId } from '../../../../engine/sim/process.ts';
import type { Narration, PicturedMoment } from '../../kit/definition.ts';
import { notesUntil } from '../../kit/notes.ts';
import { toNarration } from '../../kit/situation.ts';
import { countFaulty, describeFaults } from '../../kit/zoned-faults.ts';
import { findLeadership, listMembers } from './phases.ts';
import { countLogsFrom, countReachableLogs } from './reach.ts';
import { roleOf } from './view.ts';

type Moment = PicturedMoment<InsideMessage>;

export function describeSituation(moment: Moment): Narration | undefined {
  const trouble = describeLeadership(moment) ?? describeOverload(moment);
  if (trouble) return trouble;
  const faults = describeFaults(moment);
  if (faults) return toNarration(faults, explainFaults(moment));
  if (isAnswerLatest(moment)) return undefined;
  return toNarration(
    `${moment.nameOf(findLeadership(moment).leader!)} leads, and all nodes are up`,
    describeRepair(moment) ?? 'A write commits once two of the three logs have it.',
  );
}

/** An answer stays on screen, because it says whether a read was stale. */
function isAnswerLatest(moment: Moment): boolean {
  const latest = notesUntil<InsideNote>(moment).at(-1);
  return latest?.note.note === 'answered' && latest.event > moment.trace.inputsUntil(moment.step).at(-1)!.id;
}

/** Says why no leader can commit a write; undefined if one can. */
function describeLeadership(moment: Moment): Narration | undefined {
  const { simulator, nameOf } = moment;
  const { standing, leader } = findLeadership(moment);
  if (countReachableLogs(moment) < 2)
    return toNarration(
      'The partition has no quorum',
      'A write needs two of the three logs, and so does a repair. An eventually consistent read needs only one replica.',
    );
  if (
    leader === undefined ||
    standing === 'paused' ||
    countLogsFrom(moment, leader) < 2 ||
    roleOf(simulator.nodes[leader]!) === 'log-replica'
  )
    return toNarration(
      'The partition has no leader that can commit a write',
      'Writes fail until a replica with the items has a majority and a lease.',
    );
  return standing === 'waits'
    ? toNarration(
        `${nameOf(leader)} waits for the old lease to expire`,
        'An earlier leader may still serve reads, so it refuses writes and strongly consistent reads until then.',
      )
    : undefined;
}

function describeOverload({ simulator: { nodes }, nameOf }: Moment): Narration | undefined {
  const [fleet, metadata] = [nodes[FLEET]?.life, nodes[METADATA]!.life];
  if (fleet instanceof StorageFleet && fleet.unavailable > 0)
    return toNarration(
      `${counted(fleet.unavailable, 'storage server')} can’t serve`,
      'A server serves only if the metadata service renews its membership in time.',
    );
  return metadata instanceof Metadata && metadata.share < 1
    ? toNarration(
        `${nameOf(METADATA)} is overloaded, and ${percent(1 - metadata.share)} of lookups fail`,
        'A cold router’s cache fills only as fast as its lookups succeed.',
      )
    : undefined;
}

function describeRepair(moment: Moment): string | undefined {
  const replica = listMembers(moment).find((node) => roleOf(moment.simulator.nodes[node]!) === 'log-replica');
  return replica === undefined
    ? undefined
    : `${moment.nameOf(replica)} stands in as a log replica: it counts toward the quorum, but has no items yet.`;
}

/** Explains the gravest of the faults, in a partition that has a leader and a quorum. */
function explainFaults(moment: Moment): string {
  const count = (...nodes: NodeId[]): number => countFaulty(moment, nodes);
  const members = listMembers(moment);
  if (count(...ROUTERS) === ROUTERS.length || count(...members) > 1)
    return 'A write has to pass a router and reach the leader, or it times out.';
  if (countReachableLogs(moment) < members.length)
    return `${moment.nameOf(findLeadership(moment).leader!)} leads. Two logs are enough to commit, but there is none to spare.`;
  if (count(METADATA) > 0)
    return 'A router can only use the routes that it has cached, and a restart empties its cache.';
  if (count(...ROUTERS) > 0)
    return 'A router stores no items, so a request that times out at one can be retried at another.';
  if (count(AUTOADMIN) > 0)
    return 'Requests don’t need the control plane, but a lost B-tree can’t be rebuilt without it.';
  if (count(...STORAGE_NODES) > 0) return describeRepair(moment) ?? 'The partition’s three logs are on other nodes.';
  return count(...APPLICATIONS) > 0
    ? 'A client holds no locks, so it blocks no other client. A write that it has sent may still commit.'
    : 'A leader needs only one of its two followers to commit a write.';
}
