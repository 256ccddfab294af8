/** Says how the stream stands: how many records it takes, and what becomes of the others. */
import { counted } from '../../../../shared/util/numbers.ts';
import { LeaseTable } from './model/lease-table.ts';
import { Producer } from './model/producer.ts';
import type { Narration } from '../../kit/definition.ts';
import { whole } from '../../kit/format.ts';
import { describeOutage } from '../../kit/outages.ts';
import { toNarration } from '../../kit/situation.ts';
import { describeFaults } from '../../kit/zoned-faults.ts';
import { findNode, type KinesisMoment } from './batches.ts';
import { kinesisParameters } from './parameters.ts';
import { measurePuts } from './puts.ts';

export function describeSituation(moment: KinesisMoment): Narration | undefined {
  const { retries, frontEnds } = kinesisParameters(moment.values);
  // In the outage of 2020, finding out how the front ends stand is the learner's task.
  if (frontEnds > 0) return undefined;
  const [producer, stream] = [findNode(moment, 'producer'), findNode(moment, 'stream')];
  const { accepted, throttled, isTimingOut, backlog, lost } = measurePuts(moment);
  const fate = `${moment.nameOf(producer.id)} ${retries ? 'keeps them, and retries' : 'drops them without a retry'}.`;
  const faults = describeFaults(moment);
  if (faults && describeOutage(moment, producer.id))
    return toNarration(faults, `${moment.nameOf(producer.id)} sends no records.`);
  const outage = describeOutage(moment, stream.id, [producer.id]);
  if (outage || isTimingOut)
    return toNarration(
      outage ?? 'The latest records got no answer',
      `${moment.nameOf(producer.id)} ${retries ? 'keeps a record that gets no answer, and retries' : 'drops a record that gets no answer'}.`,
    );
  if (throttled > 0) {
    const hasOneKey = producer.life instanceof Producer && producer.life.state.pattern === 'one-key';
    const cause = hasOneKey
      ? 'One partition key goes to one shard, however many there are.'
      : 'A shard takes at most 1,000 records or 1 MiB a second.';
    return toNarration('The stream throttles some records', `${fate} ${cause}`);
  }
  if (backlog > 0)
    return toNarration(
      `${counted(backlog, 'record')} still need a retry`,
      'Only the shards’ spare capacity drains a backlog.',
    );
  const { life: table } = findNode(moment, 'leases');
  const children = new Set(table instanceof LeaseTable ? table.waitingForParents.map(({ shard }) => shard) : []);
  if (children.size > 0)
    return toNarration(
      `${counted(children.size, 'new shard has', 'new shards have')} no reader yet`,
      `${faults ? `${faults}. ` : ''}A child shard is only read once its parent has been read to the end, which keeps each key’s records in order.`,
    );
  if (faults)
    return toNarration(
      faults,
      'The stream keeps its records until they expire, so a consumer can resume from its checkpoint.',
    );
  if (accepted === 0 && moment.trace.inputsUntil(moment.step).length === 0) return undefined;
  return toNarration(
    accepted > 0 ? `The stream accepts all ${whole(accepted)} records/s` : 'No records are arriving',
    lost > 0
      ? `The ${counted(lost, 'record')} that failed earlier stay lost.`
      : 'Each record goes to the shard of its partition key, which has its own throughput limit.',
  );
}
