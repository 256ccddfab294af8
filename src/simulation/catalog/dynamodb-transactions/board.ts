/** Draws each item with its committed value, the transaction that has prepared it, and the one that it refused. */
import type { Arrow, BoardView, Card, Shelf } from '../../../shared/contract/views/board.ts';
import type { Remark } from '../../../shared/contract/views/cluster.ts';
import { Application } from '../../../engine/protocols/dynamodb-transactions/client.ts';
import { nameOf as nameOfCall } from '../../../engine/protocols/dynamodb-transactions/commands.ts';
import { TransactionCoordinator, type Task } from '../../../engine/protocols/dynamodb-transactions/coordinator.ts';
import { itemsOn, pendingOn } from '../../../engine/protocols/dynamodb-transactions/item-leader.ts';
import type {
  Reason,
  TransactionMessage,
  TransactionNote,
} from '../../../engine/protocols/dynamodb-transactions/messages.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { noteScanner } from '../kit/scan.ts';
import { arrow, boardView, evenRows, idOf, nodeCard, shelfOf } from '../kit/views/board.ts';
import { inOrder, logLabel, type Box } from '../kit/views/log.ts';
import { remark } from '../kit/views/network.ts';
import { isLeader } from './view.ts';
import { TRANSACTION_WORDS } from './words.ts';

type Moment = PicturedMoment<TransactionMessage>;
type Part = Node<TransactionMessage>;

interface Refusal {
  readonly leader: NodeId;
  readonly key: string;
  readonly why: Reason;
  /** Undefined for a request that isn't a write transaction. */
  readonly task: number | undefined;
}

const SHOWN_TASKS = 2;
const SHOWN_ITEMS = 2;

const PHASES: Readonly<Record<Task['phase'], Remark>> = {
  'carrying-out': remark('under way', 'active'),
  preparing: remark('preparing its items', 'active'),
  committing: remark('✓ committing', 'good'),
  cancelling: remark('✗ canceling', 'bad'),
};

const CAUSES: Partial<Record<Reason, string>> = {
  TransactionConflict: 'conflict',
  ConditionalCheckFailed: 'condition failed',
};

/** A refusal stays in the picture until the next request. */
const refusalsAt = noteScanner<TransactionMessage, TransactionNote, Refusal[]>(
  () => [],
  (refusals, note, leader, received) => {
    if (note.note === 'called') refusals.length = 0;
    if (note.note !== 'refused') return;
    const task = received?.message.type === 'prepare' ? received.message.task : undefined;
    refusals.push({ leader, key: note.key, why: note.why, task });
  },
);

export function boardOfItems(moment: Moment): BoardView {
  const { nodes } = moment.simulator;
  const [clients, leaders] = [nodes.filter(({ kind }) => kind === 'client'), nodes.filter(isLeader)];
  const coordinator = nodes[clients.length]!;
  const refusals = (leader: Part): Refusal[] => refusalsAt(moment).filter((each) => each.leader === leader.id);
  const idsOf = (row: readonly Part[]): string[] => row.map(({ id }) => idOf(id));
  return boardView(moment, {
    cards: [
      ...clients.map((client) => clientCard(moment, client)),
      coordinatorCard(moment, coordinator),
      ...leaders.map((leader) => leaderCard(moment, leader, refusals(leader))),
    ],
    ...evenRows([clients, [coordinator], leaders].map(idsOf)),
    arrows: [
      ...clients.map(({ id }) => arrow(idOf(id), idOf(coordinator.id))),
      ...leaders.map((leader) => leaderArrow(coordinator.id, leader.id, refusals(leader).at(-1))),
    ],
    messages: {
      words: TRANSACTION_WORDS,
      isRefusal: (message) => message.type === 'prepared' && message.outcomes.some(({ reason }) => reason !== 'None'),
      labelOf(message) {
        const { label } = TRANSACTION_WORDS.describeMessage(message, moment.nameOf);
        return message.type === 'prepared' ? `T${message.task}: ${label}` : label;
      },
    },
  });
}

function clientCard(moment: Moment, { id, life }: Part): Card {
  if (!(life instanceof Application)) return nodeCard(moment, id);
  const call = Object.values(life.state.open).at(-1);
  if (call) {
    const actions = call.actions.map((action) => {
      const key = moment.nameOf.word(action.key);
      return action.op === 'put' ? `${key} = ${action.value}` : key;
    });
    return nodeCard(moment, id, {
      lines: [remark(nameOfCall(call), 'active'), remark(actions.slice(0, SHOWN_ITEMS).join(', '))],
    });
  }
  const answer = life.state.answer ?? 'idle';
  return nodeCard(moment, id, {
    lines: [answer.startsWith('TransactionCanceled') ? remark('✗ transaction canceled', 'bad') : remark(answer)],
  });
}

function coordinatorCard(moment: Moment, { id, life }: Part): Card {
  const tasks = life instanceof TransactionCoordinator ? Object.values(life.state.tasks) : [];
  const boxes = tasks.map(({ id: task, client, phase }) => {
    const isRefused = phase === 'preparing' && refusalsAt(moment).some((refusal) => refusal.task === task);
    const { text, tone } = isRefused ? remark('✗ refused, so it will be canceled', 'bad') : PHASES[phase];
    return logLabel(`T${task}, for ${moment.nameOf(client)}`, tone, text);
  });
  return nodeCard(moment, id, {
    lines: [remark('all items are written, or none')],
    shelves: [shelfOf(SHOWN_TASKS, { records: inOrder(boxes) })],
  });
}

function leaderCard(moment: Moment, { id, disk }: Part, refusals: readonly Refusal[]): Card {
  const [items, pending] = [itemsOn(disk), pendingOn(disk)];
  const keys = new Set([...Object.keys({ ...items, ...pending }), ...refusals.map(({ key }) => key)]);
  const shelves = [...keys].slice(-SHOWN_ITEMS).map((key): Shelf => {
    const [item, prepared, refusal] = [items[key], pending[key], refusals.findLast((each) => each.key === key)];
    const boxes: Box[] = [];
    if (prepared) boxes.push(logLabel(`T${prepared.task} holds it`, 'active', `prepared: ${prepared.put.value}`));
    else boxes.push(item ? logLabel(item.value, 'good', '✓ committed') : logLabel('no item'));
    if (refusal)
      boxes.push(logLabel(refusal.task ? `✗ T${refusal.task} refused` : '✗ refused', 'bad', CAUSES[refusal.why]));
    const name = `Item: ${moment.nameOf.word(key)}`;
    return shelfOf(boxes.length, {
      name: item && prepared ? `${name} = ${item.value}` : name,
      records: inOrder(boxes),
    });
  });
  return nodeCard(
    moment,
    id,
    shelves.length > 0 ? { shelves } : { isIdle: true, tone: 'plain', lines: [remark('no items')] },
  );
}

function leaderArrow(coordinator: NodeId, leader: NodeId, refusal: Refusal | undefined): Arrow {
  return refusal
    ? arrow(idOf(leader), idOf(coordinator), 'bad', `✗ ${refusal.why}`)
    : arrow(idOf(coordinator), idOf(leader));
}
