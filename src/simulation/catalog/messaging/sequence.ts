/** An order's way as a sequence diagram, which shows between which two steps a crash came. */
import type { Phrase, SequenceView } from '../../../shared/contract/views/sequence.ts';
import { resultsIn } from '../../../engine/protocols/messaging/database.ts';
import type { MessagingMessage, MessagingNote } from '../../../engine/protocols/messaging/messages.ts';
import { placesOf, PRODUCER } from '../../../engine/protocols/messaging/system.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { deliveriesUntil } from '../kit/deliveries.ts';
import { inWords } from '../kit/format.ts';
import { sequenceOf } from '../kit/views/sequence.ts';
import { unpublishedOrders } from './log.ts';
import { messagingParameters } from './parameters.ts';

export function sequenceOfMessaging(moment: PicturedMoment<MessagingMessage>): SequenceView {
  const parameters = messagingParameters(moment.values);
  const { brokers, consumers, database } = placesOf(parameters);
  const handled = moment.nameOf.word('handled');
  const { lost } = unpublishedOrders(moment);
  const receivers = deliveriesUntil(moment).flatMap(({ to, message }) => (message.type === 'delivery' ? to : []));
  return sequenceOf<MessagingMessage, MessagingNote>(moment, {
    lanes: [PRODUCER, ...[...brokers, ...consumers].map(({ node }) => node), database],
    messages: {
      publish: ({ order }) => `publish ${order.id}`,
      published: () => 'got it',
      delivery: ({ order, attempt }) => `${attempt > 1 ? 'redeliver' : 'deliver'} ${order.id}`,
      result: ({ order }) => `${moment.nameOf.word('handle')} ${order}`,
      saved: () => ({ text: 'ok', isMinor: true }),
      acknowledge: ({ order }) => ({ text: `ack ${order}`, isMinor: true }),
    },
    notes: {
      ordered: ({ order }) => (parameters.publishing === 'outbox' ? `saves ${order} + outbox` : `saves ${order}`),
      redelivered: () => ({ text: 'no ack in time', tone: 'warning' }),
      failed: ({ order }) => ({ text: `✗ can’t read ${order}`, tone: 'bad' }),
      'dead-lettered': ({ order }) => ({ text: `✗ ${order} to the DLQ`, tone: 'bad' }),
      recognized: () => ({ text: 'ignores duplicate', tone: 'good' }),
      handled({ order, times }) {
        if (times === 1) return { text: `✓ ${order} ${handled}`, tone: 'good' };
        const remark: Phrase = { text: `✗ One order, ${handled} ${times} times`, tone: 'bad' };
        return { text: `✗ ${handled} again`, tone: 'bad', remark };
      },
    },
    status({ id, disk }) {
      if (id === PRODUCER && lost.length > 0) return { text: `✗ ${inWords(lost, 'and')} never published`, tone: 'bad' };
      if (id === database) return `${handled}: ${lastOf(resultsIn(disk).map(({ order }) => order))}`;
      const keepsList = parameters.recognizedBy === 'consumer' && receivers.includes(id);
      return keepsList ? `own list: ${lastOf((disk.get('handled') as string[] | undefined) ?? [])}` : undefined;
    },
  });
}

const lastOf = (orders: readonly string[]): string => orders.slice(-3).join(', ') || 'nothing';
