/** Draws which customers each shard has, and which shards a router asked for a query with the shard key and one without. */
import type { Arrow, BoardView, Card, Grid } from '../../../shared/contract/views/board.ts';
import type { Remark } from '../../../shared/contract/views/cluster.ts';
import { Admin } from '../../../engine/protocols/sharded-sql/admin.ts';
import { SqlClient } from '../../../engine/protocols/sharded-sql/client.ts';
import { holdingOn } from '../../../engine/protocols/sharded-sql/database.ts';
import type { Layout } from '../../../engine/protocols/sharded-sql/layout.ts';
import type { SqlMessage } from '../../../engine/protocols/sharded-sql/messages.ts';
import { CUSTOMERS, shardName, type Query } from '../../../engine/protocols/sharded-sql/orders.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { Envelope } from '../../../engine/sim/trace.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { arrow, boardView, boldArrow, idOf, nodeCard, shelfOf } from '../kit/views/board.ts';
import { inOrder, logLabel } from '../kit/views/log.ts';
import { remark } from '../kit/views/network.ts';
import { sqlParameters } from './parameters.ts';
import { routedAt, type Routed } from './routed.ts';
import { mapOf, rowCount, shortLabel, summaryOf } from './view.ts';
import { SQL_WORDS } from './words.ts';

type Moment = PicturedMoment<SqlMessage>;

/** The cards of the latest query with the shard key, and of the latest one without it. */
const [KEYED, UNKEYED] = ['keyed', 'unkeyed'];

const cardOf = ({ hasKey }: Routed): string => (hasKey ? KEYED : UNKEYED);

export function boardOfShards(moment: Moment): BoardView {
  const { layout } = sqlParameters(moment.values);
  const drawn = (nodes: readonly NodeId[]): NodeId[] => nodes.filter((id) => moment.shown?.includes(id) ?? true);
  const [clients, routers, admins, databases] = [
    drawn(layout.clients),
    drawn(layout.routers),
    drawn([layout.admin]),
    drawn(layout.databases),
  ];
  const lookups = layout.lookup === null ? [] : [layout.lookup];
  const [keyed, unkeyed] = [true, false].map((hasKey) =>
    routedAt(moment).findLast((each) => each.hasKey === hasKey && routers.includes(each.router)),
  );
  const queries = [keyed, unkeyed].filter((routed) => routed !== undefined);
  const callers = layout.routers
    .map((router, place) => [layout.clients[place]!, router])
    .filter((pair) => drawn(pair).length > 0)
    .map((pair) => [...pair.flatMap((id) => [idOf(id), '.']), lookups.map(idOf)[0] ?? '.']);
  const move = moveArrow(moment, layout);
  const view = boardView(moment, {
    cards: [
      ...clients.map((client) => clientCard(moment, client)),
      ...routers.map((router) => routerCard(moment, router, layout)),
      keyed ? queryCard(keyed, layout) : emptyCard(KEYED, 'With the shard key'),
      unkeyed ? queryCard(unkeyed, layout) : emptyCard(UNKEYED, 'Without the shard key'),
      ...[...admins, ...lookups].map((id) =>
        nodeCard(moment, id, { lines: [remark(summaryOf(moment.simulator.nodes[id]!))] }),
      ),
      ...databases.map((id) => databaseCard(moment, id, layout, keyed?.query)),
    ],
    grid: gridOf(callers, databases, admins),
    links: routers.flatMap((router) => databases.map((server) => [idOf(router), idOf(server)])),
    arrows: [
      ...layout.clients.map((client, place) => arrow(idOf(client), idOf(layout.routers[place]!))),
      ...queries.flatMap((routed) => [arrow(idOf(routed.router), cardOf(routed)), ...answerArrows(moment, routed)]),
      ...move,
    ],
    messages: { words: SQL_WORDS, labelOf },
  });
  return { ...view, flights: view.flights.map((flight) => atItsQuery(moment, flight, queries)) };
}

/** The shards stand between the queries with the key and those without, so that their arrows don't cross. */
function gridOf(callers: readonly string[][], databases: readonly NodeId[], [admin]: readonly NodeId[]): Grid {
  const servers = databases.map(idOf);
  // The admin stands beside the last server, which is the spare.
  const shards = admin === undefined ? servers : servers.slice(0, -1);
  const rows = [
    ...callers,
    ...shards.map((id) => [KEYED, '.', id, '.', UNKEYED]),
    ...(admin === undefined ? [] : [['.', '.', servers.at(-1) ?? '.', '.', idOf(admin)]]),
  ];
  return { rows, columns: [1.1, 0.75, 1.1, 0.75, 1.1], isDense: true };
}

/** A query's messages to and from the shards begin or end at its card. */
function atItsQuery(
  { trace }: Moment,
  flight: BoardView['flights'][number],
  queries: readonly Routed[],
): typeof flight {
  const { from, to, message } = trace.at(flight.id).payload as Envelope<SqlMessage>;
  if (message.type !== 'shard-query' && message.type !== 'shard-result') return flight;
  const routed = queries.find(({ router, id }) => [from, to].includes(router) && id === message.id);
  return routed ? { ...flight, part: cardOf(routed) } : flight;
}

function clientCard(moment: Moment, id: NodeId): Card {
  const { life } = moment.simulator.nodes[id]!;
  if (!(life instanceof SqlClient)) return nodeCard(moment, id);
  const [open, ended] = [[...life.state.open.values()].at(-1), life.state.ended.at(-1)];
  const card = (query: Query, outcome: string, tone?: Remark['tone']): Card =>
    nodeCard(moment, id, { lines: [remark(`${shortLabel(query)}: ${outcome}`, tone)] });
  if (open) return card(open.query, 'waiting…', 'active');
  if (!ended) return nodeCard(moment, id);
  return ended.rows === null ? card(ended.query, '✗ timed out', 'bad') : card(ended.query, rowCount(ended.rows));
}

function routerCard(moment: Moment, id: NodeId, layout: Layout): Card {
  const { nodes } = moment.simulator;
  const [own = 0, latest = 0] = [id, layout.admin].map((node) => mapOf(nodes[node]!)?.version);
  return nodeCard(moment, id, {
    icon: 'balancer',
    lines: [remark('shard key: customer'), ...(own < latest ? [remark('its shard map is stale', 'warning')] : [])],
  });
}

const emptyCard = (id: string, title: string): Card => ({ id, title, isIdle: true, lines: [remark('no query yet')] });

function queryCard(routed: Routed, { lookup, firstMap }: Layout): Card {
  const { router, query, hasKey } = routed;
  const isScattered = !hasKey && lookup === null;
  const value = isScattered
    ? remark(`asks all ${firstMap.servers.length} shards`, 'warning')
    : remark('asks 1 shard', 'good');
  const route = hasKey ? 'has the shard key' : isScattered ? 'no key: scatter-gather' : 'no key: global index';
  return {
    id: cardOf(routed),
    partOf: router,
    title: `Query: ${shortLabel(query)}`,
    tone: value.tone,
    value,
    lines: [remark(route)],
  };
}

function answerArrows({ simulator }: Moment, routed: Routed): Arrow[] {
  return [...routed.answers].map(([server, rows]) => {
    const ends = [cardOf(routed), idOf(server)] as const;
    if (rows !== null)
      return boldArrow(ends[1], ends[0], rows === 0 ? 'warning' : 'good', rows === 0 ? 'no match' : rowCount(rows));
    return simulator.nodes[server]!.status === 'up'
      ? arrow(...ends, 'active', 'waiting…', true)
      : boldArrow(...ends, 'bad', '✗ no answer', true);
  });
}

function databaseCard(moment: Moment, id: NodeId, { firstMap }: Layout, keyed: Query | undefined): Card {
  const holding = holdingOn(moment.simulator.nodes[id]!.disk);
  if (!holding) return nodeCard(moment, id, { isIdle: true, lines: [remark('no shard')] });
  const { shard, mode, rows } = holding;
  const tone = ({ serving: 'plain', copying: 'active', stopped: 'warning' } as const)[mode];
  const customers = [...new Set(rows.map(({ customer }) => customer))].sort((one, other) => one - other);
  const places = Math.ceil(CUSTOMERS / firstMap.servers.length);
  const records = inOrder(
    customers.map((customer) =>
      logLabel(String(customer), keyed && 'customer' in keyed && keyed.customer === customer ? 'good' : 'plain'),
    ),
  );
  return nodeCard(moment, id, {
    icon: 'database',
    tone,
    lines: [remark(mode === 'serving' ? 'customers' : `${mode}: ${shardName(shard)}`, tone)],
    shelves: [shelfOf(places, { records })],
  });
}

function moveArrow({ simulator }: Moment, { admin }: Layout): Arrow[] {
  const { life } = simulator.nodes[admin]!;
  const move = life instanceof Admin ? life.topology.move : null;
  return move ? [arrow(idOf(admin), idOf(move.target), 'active', `moves ${shardName(move.shard)} here`)] : [];
}

function labelOf(message: SqlMessage): string | undefined {
  switch (message.type) {
    case 'query':
    case 'shard-query':
      return shortLabel(message.query);
    case 'result':
    case 'shard-result':
      return rowCount(message.rows);
    case 'not-here':
      return 'not here';
    case 'index-query':
      return `order ${message.order}`;
    case 'index-result':
      return message.customer === null ? 'no such order' : `customer ${message.customer}`;
    case 'map':
      return `map ${message.version}`;
    case 'stop-serving':
      return 'stop serving';
    case 'start-serving':
      return 'take over';
    default:
      return undefined;
  }
}
