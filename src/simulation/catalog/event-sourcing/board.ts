/** Draws CQRS as a loop: commands go through a handler into the event log, and queries to a read model that lags. */
import type { BoardArrow, BoardView, Card, Shelf } from '../../../shared/contract/views/board.ts';
import type { LogRow } from '../../../shared/contract/views/log.ts';
import { counted } from '../../../shared/util/numbers.ts';
import { dollars } from '../../../engine/protocols/event-sourcing/account.ts';
import { BUG_IN_FIRST_VERSION } from '../../../engine/protocols/event-sourcing/flaws.ts';
import type { BankMessage, BankNote } from '../../../engine/protocols/event-sourcing/messages.ts';
import { accountAt } from '../../../engine/protocols/event-sourcing/properties.ts';
import { HANDLERS, READ_MODEL, STORE } from '../../../engine/protocols/event-sourcing/system.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import { EVENT_CODES, type Envelope } from '../../../engine/sim/trace.ts';
import { notesUntil } from '../kit/notes.ts';
import { scanner } from '../kit/scan.ts';
import {
  arrow,
  boardView,
  boldArrow,
  idOf,
  nodeCard,
  onShelves,
  remarkOf,
  shelvesOf,
  spanning,
} from '../kit/views/board.ts';
import { inOrder, logView } from '../kit/views/log.ts';
import { remark } from '../kit/views/network.ts';
import {
  amountOf,
  drawClients,
  followedAccount,
  FOREIGN,
  drawJudgedEvent,
  storedEvents,
  trueBalance,
  type BankMoment,
} from './log-parts.ts';
import { bankFlaw } from './parameters.ts';
import { BANK_WORDS } from './words.ts';
import { latestDecision } from './write-side.ts';

const COLUMNS = 5;
const [LOG, MODEL] = [idOf(STORE), idOf(READ_MODEL)];

/** @param tables the read model's, with the columns of the log */
export function drawBankBoard(moment: BankMoment, tables: readonly LogRow[]): BoardView {
  const [account, events] = [followedAccount(moment), storedEvents(moment)];
  const showsFormat = bankFlaw(moment.values) === BUG_IN_FIRST_VERSION;
  const boxes = events
    .slice(-COLUMNS)
    .map((each) => (each.account === account ? drawJudgedEvent(moment, events, each, showsFormat) : FOREIGN));
  const log = { name: '', records: inOrder(boxes, events.length - boxes.length), markers: [] };
  const [stored, ...applied] = shelvesOf(
    logView({ rows: [log, ...tables], width: COLUMNS, headingOf: (column) => `event ${column + 1}` }),
  );
  const balance = trueBalance(events, account);
  const clients = drawClients(moment).map(({ node, requests }) =>
    nodeCard(moment, node, {
      lines: requests.map(({ text, detail = '', tone }) => remark(text === '' ? detail : `${detail}: ${text}`, tone)),
      ...markStaleRead(moment, node),
    }),
  );
  // Arrows to a second table would cross the first.
  const projection = applied.length === 1 ? drawProjection(stored!, applied[0]!) : undefined;
  const handlers = handlersInUse(moment, clients.length).map((id) => handlerCard(moment, id));
  const [clientIds, handlerIds] = [clients, handlers].map((cards) => cards.map(({ id }) => id)) as [string[], string[]];
  return boardView(moment, {
    cards: [
      ...clients,
      ...handlers,
      nodeCard(moment, STORE, {
        value: remark(balance.text, balance.tone),
        lines: [remark(balance.detail!, balance.tone)],
        content: onShelves(projection?.log ?? stored!),
      }),
      readModelCard(moment, tables, projection ? [projection.table] : applied),
    ],
    ...layOutGrids(clientIds, handlerIds),
    links: [[LOG, MODEL]],
    arrows: [
      ...arrowsOf(clientIds, handlerIds),
      ...(projection?.arrows ?? [arrow(LOG, MODEL, 'plain', 'projection', true)]),
    ],
    messages: { words: BANK_WORDS, labelOf },
  });
}

/** What a client's latest read should have shown, if it missed the client's own command without going back. */
function markStaleRead(moment: BankMoment, client: NodeId): Partial<Card> {
  const last = notesUntil<BankNote>(moment).findLast(({ node }) => node === client)?.note;
  if (last?.note !== 'saw' || last.version >= last.written || last.version < last.seen) return {};
  const { balance } = accountAt(storedEvents(moment), last.account, last.written);
  if (balance === last.balance) return {};
  return {
    tone: 'bad',
    value: remark(`✗ reads ${dollars(last.balance)}`, 'bad'),
    lines: [remark(`expected ${dollars(balance)}`, 'bad')],
  };
}

/** Leads each event down to its place in the table, which is a gap until the event is applied. */
function drawProjection(log: Shelf, table: Shelf): { log: Shelf; table: Shelf; arrows: BoardArrow[] } {
  const pending = log.records.filter(({ column }) => !table.records.some((each) => each.column === column));
  const gaps = pending.map(({ column }): Shelf['records'][number] => ({
    column,
    text: '',
    detail: 'missing',
    tone: 'warning',
    state: 'open',
  }));
  const withIds = (name: string, shelf: Shelf, records: Shelf['records']): Shelf => ({
    ...shelf,
    isTall: true,
    records: records.map((record) => ({ ...record, id: `${name}${record.column}` })),
  });
  return {
    log: withIds(
      'stored',
      log,
      log.records.map((record) =>
        pending.includes(record) && record.tone === 'active' ? { ...record, tone: 'warning' } : record,
      ),
    ),
    table: withIds('applied', table, [...table.records, ...gaps]),
    arrows: log.records.map((record) => {
      const ends = [`stored${record.column}`, `applied${record.column}`] as const;
      if (!pending.includes(record)) return arrow(...ends, 'plain', record.column === 0 ? 'projection' : '');
      return boldArrow(...ends, 'warning', record === pending[0] ? `${record.text} not applied yet`.trim() : '', true);
    }),
  };
}

/** The nodes that a message has been sent to. */
const scanAddressees = scanner(
  () => new Set<NodeId>(),
  (addressees, { code }, event, trace) => {
    if (code === EVENT_CODES.send) addressees.add((trace.at(event).payload as Envelope).to);
  },
);

/** A single client only needs the second handler if the first one fails it. */
function handlersInUse(moment: BankMoment, clients: number): NodeId[] {
  return HANDLERS.filter(
    (id, index) => index < Math.max(1, clients) || (!moment.shown && scanAddressees(moment).has(id)),
  );
}

function handlerCard(moment: BankMoment, id: NodeId): Card {
  const { result, records } = latestDecision(moment, id);
  const decision = records.at(-1);
  const lines = result && decision ? [result, decision].map(remarkOf) : [remark('command side')];
  return nodeCard(moment, id, { lines: moment.simulator.nodes[id]!.status === 'crashed' ? [] : lines });
}

function readModelCard(moment: BankMoment, tables: readonly LogRow[], shelves: readonly Shelf[]): Card {
  const bare = shelves.map((shelf) => ({ ...shelf, headings: shelf.headings.map(() => '') }));
  // A row's status already includes the node's fault.
  const card = { ...nodeCard(moment, READ_MODEL), lines: [] };
  if (tables.length > 1)
    return {
      ...card,
      content: onShelves(
        ...tables.map(({ name, status, result }, index) => ({
          ...bare[index]!,
          name: [name, status?.text].filter(Boolean).join(': '),
          ...(result && { note: remarkOf(result) }),
        })),
      ),
    };
  const { status, result } = tables[0]!;
  return {
    ...card,
    ...(result && { value: remark(result.text, result.tone) }),
    lines: [...(result?.detail ? [remark(result.detail, result.tone)] : []), ...(status ? [remarkOf(status)] : [])],
    content: { kind: 'shelves', shelves: [{ ...bare[0]!, name: '' }], titleAt: 'bottom' },
  };
}

function layOutGrids(clients: readonly string[], handlers: readonly string[]): Pick<BoardView, 'grid' | 'narrowGrid'> {
  const count = Math.max(clients.length, handlers.length);
  if (count === 1) {
    const rows = [
      [handlers[0]!, LOG],
      [clients[0] ?? '.', MODEL],
    ];
    return {
      grid: { rows, columns: [1, 3], heights: [1, 1] },
      narrowGrid: { rows: rows.map((row) => row.toSpliced(1, 0, '.')), columns: [1, 0.1, 3] },
    };
  }
  const rows = Array.from({ length: count }, (_, row) => [clients[row] ?? '.', handlers[row] ?? '.', LOG]);
  const padded = (ids: readonly string[]): string[] => [...ids, ...spanning('.', count - ids.length)];
  return {
    grid: { rows: [...rows, ['.', '.', MODEL]], columns: [1, 1, 2.6] },
    narrowGrid: { rows: [padded(clients), padded(handlers), spanning(LOG, count), spanning(MODEL, count)] },
  };
}

function arrowsOf(clients: readonly string[], handlers: readonly string[]): BoardArrow[] {
  // Between more cards, a label would hide its arrow.
  if (Math.max(clients.length, handlers.length) > 1)
    return [
      ...clients.map((id, index) => arrow(id, handlers[index % handlers.length]!)),
      ...handlers.map((id) => arrow(id, LOG)),
    ];
  return [
    ...clients.flatMap((id) => [arrow(id, handlers[0]!, 'plain', 'commands'), arrow(id, MODEL, 'plain', 'queries')]),
    arrow(handlers[0]!, LOG, 'plain', 'appends'),
  ];
}

function labelOf(message: BankMessage): string | undefined {
  switch (message.type) {
    case 'command':
      return `${message.kind} ${dollars(message.amount)}`;
    case 'done':
      return message.recorded.event.type === 'declined' ? 'declined' : 'accepted';
    case 'stream':
    case 'events':
      return message.type === 'events' && message.events.length === 0
        ? undefined
        : counted(message.events.length, 'event');
    case 'append':
      return message.event.type === 'declined' ? 'decline' : amountOf(message.event);
    case 'appended':
      return 'stored';
    case 'answer':
      return dollars(message.balance);
    case 'read':
      return undefined;
    default:
      return message.type;
  }
}
