/** Pictures the way of orders from top to bottom: the producer's table, the broker and the consumers' results. */
import type { LogRow, LogView } from '../../../shared/contract/views/log.ts';
import { deadLettersIn } from '../../../engine/protocols/messaging/broker.ts';
import { logIn } from '../../../engine/protocols/messaging/log.ts';
import type { MessagingMessage, MessagingNote, Order } from '../../../engine/protocols/messaging/messages.ts';
import { ordersIn, outboxIn, Producer } from '../../../engine/protocols/messaging/producer.ts';
import { queueIn } from '../../../engine/protocols/messaging/queue.ts';
import { placesOf, PRODUCER } from '../../../engine/protocols/messaging/system.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { deliveriesUntil } from '../kit/deliveries.ts';
import { notesUntil } from '../kit/notes.ts';
import { bracket, cursor, inOrder, logLabel, logView, nodeRow, type Box } from '../kit/views/log.ts';
import { messagingParameters } from './parameters.ts';

type Moment = PicturedMoment<MessagingMessage>;
type Part = Node<MessagingMessage>;

const MIN_COLUMNS = 3;
const MAX_COLUMNS = 6;

export function pipelineOf(moment: Moment): LogView {
  const { nodes } = moment.simulator;
  const { brokers, database } = placesOf(messagingParameters(moment.values));
  const rows = [
    producerRow(moment),
    ...brokers.flatMap(({ kind, node }) =>
      kind === 'queue' ? queueRow(moment, nodes[node]!) : partitionRows(moment, nodes[node]!),
    ),
    resultsRow(moment, nodes[database]!),
    ...brokers.flatMap(({ node }) => deadLetterRow(moment, nodes[node]!)),
  ].filter(({ node }) => moment.shown?.includes(node!) ?? true);
  const longest = Math.max(MIN_COLUMNS, ...rows.map(({ records }) => records.length));
  return logView({ rows, width: Math.min(MAX_COLUMNS, longest) });
}

function publishedTo(moment: Moment, broker: NodeId): Order[] {
  return deliveriesUntil(moment).flatMap(({ to, message }) =>
    to === broker && message.type === 'publish' ? message.order : [],
  );
}

/** The saved orders that no broker has: those that are still to come, and those that the producer has forgotten. */
export function unpublishedOrders(moment: Moment): Record<'pending' | 'lost', readonly string[]> {
  const { disk, life } = moment.simulator.nodes[PRODUCER]!;
  const idsIn = (envelopes: readonly { readonly message: MessagingMessage }[]): string[] =>
    envelopes.flatMap(({ message }) => (message.type === 'publish' ? message.order.id : []));
  const published = idsIn(deliveriesUntil(moment));
  const remembered = life instanceof Producer ? life.pending : outboxIn(disk);
  const coming = [...remembered.map(({ id }) => id), ...idsIn(moment.simulator.messagesInFlight())];
  const missing = ordersIn(disk).flatMap(({ id }) => (published.includes(id) ? [] : id));
  return { pending: missing.filter((id) => coming.includes(id)), lost: missing.filter((id) => !coming.includes(id)) };
}

function producerRow(moment: Moment): LogRow {
  const producer = moment.simulator.nodes[PRODUCER]!;
  const { pending, lost } = unpublishedOrders(moment);
  const boxes = ordersIn(producer.disk).map(({ id, isMalformed }) => {
    if (lost.includes(id)) return logLabel(`✗ ${id}`, 'bad', 'never published');
    if (pending.includes(id)) return logLabel(id, 'active', 'saved');
    return isMalformed ? logLabel(id, 'warning', moment.nameOf.word('malformed')) : logLabel(id, 'plain', 'published');
  });
  return nodeRow(moment, producer, { records: inOrder(boxes) });
}

function isDeadLetter({ disk }: Part, { id }: Order): boolean {
  return deadLettersIn(disk).some(({ order }) => order.id === id);
}

/** Deleted orders keep their places, so that the row tells what the queue has had. */
function queueRow(moment: Moment, queue: Part): LogRow {
  const { entries } = queueIn(queue.disk);
  const boxes = publishedTo(moment, queue.id).map((order, serial): Box => {
    const entry = entries.find((each) => each.serial === serial);
    if (!entry)
      return {
        ...logLabel(order.id, 'plain', isDeadLetter(queue, order) ? 'moved to the DLQ' : 'acknowledged'),
        state: 'void',
      };
    if (!entry.hold || entry.hold.until <= moment.simulator.now) return logLabel(order.id, 'active', 'waiting');
    return { ...logLabel(order.id, 'active', `invisible, delivery ${entry.hold.attempt}`), state: 'open' };
  });
  const result = logLabel(String(entries.length), 'plain', 'in the queue');
  return nodeRow(moment, queue, { isSource: true, records: inOrder(boxes), result });
}

function partitionRows(moment: Moment, log: Part): LogRow[] {
  const { partitions, cursors } = logIn(log.disk);
  const failures = notesUntil<MessagingNote>(moment).flatMap(({ note }) => (note.note === 'failed' ? note.order : []));
  return partitions.map((orders, partition) => {
    const own = cursors.filter((each) => each.partition === partition);
    const done = own.length === 0 ? 0 : Math.min(...own.map(({ offset }) => offset));
    const boxes = orders.map((order, offset): Box => {
      const failed = failures.filter((id) => id === order.id).length;
      if (isDeadLetter(log, order)) return { ...logLabel(order.id, 'bad', 'skipped'), state: 'void' };
      if (failed > 0) return logLabel(`✗ ${order.id}`, 'bad', `unreadable, failed ${failed}×`);
      return offset < done ? logLabel(order.id, 'plain', 'read') : logLabel(order.id, 'active');
    });
    const isBlocked = boxes[done]?.tone === 'bad';
    return nodeRow(moment, log, {
      name: `${moment.nameOf.word('Partition')} ${partition}`,
      isSource: true,
      records: inOrder(boxes),
      markers: [
        ...own.map(({ offset, group }) => cursor(offset, own.length > 1 ? `group ${group}` : 'offset')),
        ...(isBlocked ? bracket(done + 1, orders.length, 'blocked', 'warning') : []),
      ],
    });
  });
}

function resultsRow(moment: Moment, database: Part): LogRow {
  const handled = moment.nameOf.word('handled');
  const boxes = notesUntil<MessagingNote>(moment).flatMap(({ node, note }): Box[] => {
    if (node !== database.id) return [];
    if (note.note === 'recognized') return [{ ...logLabel(note.order, 'good', 'duplicate, ignored'), state: 'void' }];
    if (note.note !== 'handled') return [];
    return [
      note.times > 1 ? logLabel(note.order, 'bad', `${handled} again`) : logLabel(`✓ ${note.order}`, 'good', handled),
    ];
  });
  return nodeRow(moment, database, { records: inOrder(boxes) });
}

function deadLetterRow(moment: Moment, broker: Part): LogRow[] {
  const boxes = deadLettersIn(broker.disk).map(({ order }) =>
    logLabel(`✗ ${order.id}`, 'bad', order.isMalformed ? 'unreadable' : 'never acknowledged'),
  );
  const name = moment.nameOf.word('Dead letters');
  return boxes.length === 0 ? [] : [nodeRow(moment, broker, { name, records: inOrder(boxes) })];
}
