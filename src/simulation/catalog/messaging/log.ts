/** Pictures the way of orders from top to bottom: the producer's table, the broker, the consumers and their results. */
import type { LogRow, LogView } from '../../../shared/contract/views/log.ts';
import { deadLettersIn } from '../../../engine/protocols/messaging/broker.ts';
import { Consumer } from '../../../engine/protocols/messaging/consumer.ts';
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
  const { brokers, consumers, database } = placesOf(messagingParameters(moment.values));
  const rows = [
    producerRow(
      moment,
      brokers.flatMap(({ node }) => publishedTo(moment, node)),
    ),
    ...brokers.flatMap(({ kind, node }) =>
      kind === 'queue' ? queueRow(moment, nodes[node]!) : partitionRows(moment, nodes[node]!),
    ),
    ...consumers.map(({ node }) => consumerRow(moment, nodes[node]!)),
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

function producerRow(moment: Moment, published: readonly Order[]): LogRow {
  const producer = moment.simulator.nodes[PRODUCER]!;
  const { disk, life } = producer;
  const inFlight = moment.simulator
    .messagesInFlight()
    .flatMap(({ message }) => (message.type === 'publish' ? message.order : []));
  const pending = [...inFlight, ...(life instanceof Producer ? life.pending : [])];
  const boxes = ordersIn(disk).map(({ id }) => {
    const isAmong = (orders: readonly Order[]): boolean => orders.some((order) => order.id === id);
    if (isAmong(outboxIn(disk))) return logLabel(id, 'active', 'saved, in the outbox');
    if (isAmong(published)) return logLabel(id, 'plain', 'saved, published');
    return isAmong(pending) ? logLabel(id, 'active', 'saved') : logLabel(`✗ ${id}`, 'bad', 'saved, never published');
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
  return nodeRow(moment, queue, { isSource: true, records: inOrder(boxes) });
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
      name: `${moment.label('Partition')} ${partition}`,
      isSource: true,
      records: inOrder(boxes),
      markers: [
        ...own.map(({ offset, group }) => cursor(offset, own.length > 1 ? `group ${group}` : 'offset')),
        ...(isBlocked ? bracket(done + 1, orders.length, 'blocked', 'warning') : []),
      ],
    });
  });
}

/** The latest delivery of each order. */
function consumerRow(moment: Moment, consumer: Part): LogRow {
  const deliveries = deliveriesUntil(moment);
  const sent = [...deliveries, ...moment.simulator.messagesInFlight()].filter(({ from }) => from === consumer.id);
  const received = deliveries.flatMap(({ to, message }) =>
    to === consumer.id && message.type === 'delivery' ? message : [],
  );
  const held = consumer.life instanceof Consumer ? consumer.life.state.held : [];
  const latest = new Map(received.map((delivery) => [delivery.order.id, delivery]));
  const boxes = [...latest.values()].map(({ order: { id, isMalformed }, receipt, attempt }): Box => {
    if (isMalformed) return logLabel(`✗ ${id}`, 'bad', 'can’t read it');
    if (held.some((each) => each.receipt === receipt))
      return logLabel(id, 'active', attempt > 1 ? 'redelivered, working' : 'working');
    if (!sent.some(({ message }) => message.type === 'result' && message.order === id))
      return { ...logLabel(id, 'warning', 'no result'), state: 'void' };
    const isAcknowledged = sent.some(({ message }) => message.type === 'acknowledge' && message.receipt === receipt);
    if (!isAcknowledged) return logLabel(id, 'warning', 'done, no ack sent');
    return logLabel(id, 'plain', attempt > 1 ? 'redelivered, done' : 'done');
  });
  return nodeRow(moment, consumer, { records: inOrder(boxes) });
}

function resultsRow(moment: Moment, database: Part): LogRow {
  const handled = moment.label('handled');
  const boxes = notesUntil<MessagingNote>(moment).flatMap(({ node, note }): Box[] => {
    if (node !== database.id) return [];
    if (note.note === 'recognized') return [{ ...logLabel(note.order, 'good', 'duplicate, ignored'), state: 'void' }];
    if (note.note !== 'handled') return [];
    return [
      note.times > 1
        ? logLabel(`✗ ${note.order}`, 'bad', `${handled} again`)
        : logLabel(`✓ ${note.order}`, 'good', handled),
    ];
  });
  return nodeRow(moment, database, { records: inOrder(boxes) });
}

function deadLetterRow(moment: Moment, broker: Part): LogRow[] {
  const boxes = deadLettersIn(broker.disk).map(({ order }) => logLabel(`✗ ${order.id}`, 'bad', 'never handled'));
  return boxes.length === 0 ? [] : [nodeRow(moment, broker, { name: 'Dead letters', records: inOrder(boxes) })];
}
