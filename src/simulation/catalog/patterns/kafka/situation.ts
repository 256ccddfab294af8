/** Says whether the partition takes writes, how safe they are, and what it has lost. */
import { metadataIn } from './model/controller.ts';
import { recordName } from './model/log.ts';
import { BROKERS, CONTROLLER, PRODUCER, type KafkaMessage, type KafkaNote, type Metadata } from './model/messages.ts';
import { acknowledgedIn } from './model/producer.ts';
import type { Narration, PicturedMoment } from '../../kit/definition.ts';
import { inWords } from '../../kit/format.ts';
import { notesUntil } from '../../kit/notes.ts';
import { describeOutage } from '../../kit/outages.ts';
import { toNarration } from '../../kit/situation.ts';
import { missingOnLeader } from './log.ts';
import { kafkaSettings } from './parameters.ts';
import { DURABILITY, UNCLEAN } from './words.ts';

type Moment = PicturedMoment<KafkaMessage>;

export function situationOfKafka(moment: Moment): Narration {
  return explainOutage(moment) ?? explainLoss(moment) ?? explainReplication(moment);
}

const metadataAt = ({ simulator }: Moment): Metadata => metadataIn(simulator.nodes[CONTROLLER]!.disk);

function explainOutage(moment: Moment): Narration | undefined {
  const { leader, elr, lastKnownLeader } = metadataAt(moment);
  const controller = describeOutage(moment, CONTROLLER);
  if (leader === null) {
    const candidates = (elr.length > 0 ? elr : [lastKnownLeader]).map(moment.nameOf);
    return toNarration(
      'The partition is offline',
      controller
        ? `${controller}, so no leader can be elected.`
        : `It takes no writes. Only ${inWords(candidates, 'or')} can take over without an unclean election, which may lose committed records.`,
      UNCLEAN,
    );
  }
  const outage = describeOutage(moment, leader);
  if (outage)
    return toNarration(
      `The leader ${outage}`,
      controller
        ? `${controller}, so no other leader can be elected, and the partition takes no writes.`
        : 'It can’t take a write. The controller notices when the broker’s session expires.',
    );
  const absence = describeOutage(moment, CONTROLLER, [leader]);
  if (absence)
    return toNarration(
      absence,
      'Records don’t pass through the controller, but every election and every change of the in-sync replicas needs it.',
    );
  const producer = describeOutage(moment, PRODUCER, [leader]);
  if (!producer) return undefined;
  return toNarration(
    producer,
    moment.simulator.nodes[PRODUCER]!.life
      ? 'A record stays in its buffer until it is acknowledged.'
      : 'Its buffer was in memory, so any record that it hadn’t sent yet is gone.',
  );
}

/** A loss is news until a later record is acknowledged. */
function explainLoss(moment: Moment): Narration | undefined {
  const lost = missingOnLeader(moment);
  const latest = acknowledgedIn(moment.simulator.nodes[PRODUCER]!.disk).at(-1);
  if (!latest || !lost.includes(latest.sequence)) return undefined;
  const name = recordName(latest.sequence);
  const title = `${name} was acknowledged, but is lost`;
  const leader = moment.nameOf(metadataAt(moment).leader);
  // Each election begins an epoch, so these are the ones after the acknowledgment.
  const elections = notesUntil<KafkaNote>(moment)
    .flatMap(({ note }) => (note.note === 'elected' ? note.election : []))
    .slice(latest.leaderEpoch);
  if (elections.includes('unclean'))
    return toNarration(
      title,
      `An unclean election chose a replica that was out of sync. ${leader} leads without ${name}, and its log is now the truth.`,
      UNCLEAN,
    );
  const rule =
    kafkaSettings(moment.values).acks === 1 ? 'With acks=1, an acknowledgment doesn’t wait for any follower. ' : '';
  return toNarration(
    title,
    `${rule}${leader} leads without ${name}, and the producer won’t send it again.`,
    DURABILITY,
  );
}

function explainReplication(moment: Moment): Narration {
  const { leader, isr } = metadataAt(moment);
  const { acks, minInSyncReplicas } = kafkaSettings(moment.values);
  const title = `${moment.nameOf(leader)} leads, with ${isr.length} of ${BROKERS.length} replicas in sync`;
  if (isr.length < minInSyncReplicas)
    return toNarration(
      title,
      `That’s below min.insync.replicas, so nothing new is committed. ${acks === 'all' ? 'A write with acks=all would be rejected.' : 'A write with acks=1 would still be acknowledged.'}`,
      DURABILITY,
    );
  const [outage] = isr.flatMap((broker) => describeOutage(moment, broker, [leader!]) ?? []);
  if (outage)
    return toNarration(
      `${outage}, but still counts as in sync`,
      'A commit waits for every in-sync replica, however low min.insync.replicas is. So none happens until it fetches again, or is removed from them.',
    );
  return toNarration(
    title,
    acks === 'all'
      ? 'With acks=all, a record is acknowledged once every in-sync replica has it.'
      : 'With acks=1, a record is acknowledged as soon as the leader has it, before the followers fetch it.',
    DURABILITY,
  );
}
