/** The traffic view of a cached service: the keys in the cache, and the misses that queue at the database. */
import type { Chart, Station, TrafficView } from '../../../shared/contract/views/traffic.ts';
import { Cache } from '../../../engine/models/caching/cache.ts';
import { CachingClients } from '../../../engine/models/caching/clients.ts';
import { Database } from '../../../engine/models/caching/database.ts';
import type { CachingMessage } from '../../../engine/models/caching/messages.ts';
import { QUERY_TIME, TIMEOUT } from '../../../engine/models/caching/settings.ts';
import { CACHE, DATABASE } from '../../../engine/models/caching/system.ts';
import { itemsOf } from '../../../engine/protocols/past.ts';
import { SECOND, type Micros } from '../../../engine/sim/time.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { failedIn, together } from '../kit/tallies.ts';
import { chartOf, eventsOf } from '../kit/views/traffic-chart.ts';
import { messagesOfSecond } from '../kit/views/traffic-messages.ts';
import { formatRate, outcome, pool, stationOf, status, wire, type Counted } from '../kit/views/traffic.ts';
import { cachedKeys } from './view.ts';

type Moment = PicturedMoment<CachingMessage>;

/** The traffic view of the caching simulation, with a chart of what users get. */
export function trafficOfCaching(moment: Moment): TrafficView {
  const clients = moment.simulator.nodes.map(({ life }) => life).filter((life) => life instanceof CachingClients);
  const seconds = together(clients.map(({ tally }) => tally));
  const latest = seconds.at(-1);
  const { begun = 0, answered = 0 } = latest ?? {};
  const failed = latest ? failedIn(latest) : 0;
  const pages = wire(['active', begun, 'reads'], ['success', answered, 'answered'], ['failure', failed, 'timed out']);
  return {
    kind: 'traffic',
    crossing: 3 * SECOND,
    fullRate: 400,
    stations: [
      { name: 'Users', icon: 'client', status: outcome(answered, failed), parts: [] },
      { ...cacheOf(moment), wire: pages },
      databaseOf(moment),
    ],
    chart: chartOf(seconds, {
      title: 'Pages per second',
      layers: [
        ['success', 'answered', (second) => second.answered],
        ['failure', 'timed out', failedIn],
      ],
      events: eventsOf(moment, { commands: { load: () => 'load changes' } }),
    }),
  };
}

/** The traffic view of the caching simulation, with a chart of what the database gets. */
export function queriesOfCaching(moment: Moment): TrafficView {
  const view = trafficOfCaching(moment);
  const { life } = moment.simulator.nodes[DATABASE]!;
  return life instanceof Database ? { ...view, chart: { ...chartOfQueries(life), events: view.chart.events } } : view;
}

const servedWithin = ({ state }: Database, time: Micros): number => (state.options.workers * time) / QUERY_TIME;

function chartOfQueries(database: Database): Chart {
  const seconds = itemsOf(database.state.past);
  // A stampede is over within a second, so the second in progress counts too.
  const present = seconds.slice(-1).map(({ at }) => ({ at: at + SECOND, queries: database.state.queries }));
  return chartOf([...seconds, ...present], {
    title: 'Database load',
    layers: [['active', 'queries per second', ({ queries }) => queries]],
    limit: { value: servedWithin(database, SECOND), label: 'capacity' },
  });
}

function cacheOf(moment: Moment): Station {
  const { life } = moment.simulator.nodes[CACHE]!;
  if (!(life instanceof Cache)) return stationOf(moment, CACHE, { icon: 'cache' });
  const cached = cachedKeys(life);
  if (life.keys.length === 1) {
    const content = cached === 1 ? status('good', 'has the key') : status('warning', 'lacks the key');
    return stationOf(moment, CACHE, { icon: 'cache', status: content });
  }
  const missing = life.keys.length - cached;
  return stationOf(moment, CACHE, {
    icon: 'cache',
    ...(missing > cached && { status: status('warning', cached === 0 ? 'empty' : 'cold') }),
    parts: [pool('slots', 'Keys', ['success', cached, 'cached'], ['absent', missing, 'missing'])],
  });
}

/** The rows that the database returned in its last full second. */
function answersOf(moment: Moment, { state: { past } }: Database): Counted[] {
  if (!past) return [];
  const ages = messagesOfSecond(moment, past.latest.at).flatMap(({ at, message }) =>
    message.type === 'rows' ? message.reads.map(({ since }) => at - since) : [],
  );
  const late = ages.filter((age) => age > TIMEOUT).length;
  return [
    ['success', ages.length - late, 'answered'],
    ['failure', late, 'too late'],
  ];
}

function databaseOf(moment: Moment): Station {
  const { life } = moment.simulator.nodes[DATABASE]!;
  if (!(life instanceof Database)) return stationOf(moment, DATABASE, { icon: 'database', wire: wire() });
  const { waiting, working } = life.queue.state;
  const { workers } = life.state.options;
  const capacity = servedWithin(life, SECOND);
  const queries = Math.max(life.state.past?.latest.queries ?? 0, life.state.queries);
  const isLate = waiting.length > servedWithin(life, TIMEOUT);
  const backlog = status(isLate ? 'bad' : 'warning', `${(waiting.length / capacity).toFixed(1)} s behind`);
  return stationOf(moment, DATABASE, {
    icon: 'database',
    status: waiting.length > workers ? backlog : status('plain', `up to ${formatRate(capacity)}`),
    wire: wire(['active', queries, 'queries'], ...answersOf(moment, life)),
    parts: [
      pool('queue', 'Queue', ['waiting', waiting.length, 'queries']),
      pool('slots', 'Workers', ['active', working.length, 'busy'], ['idle', workers - working.length, 'idle']),
    ],
  });
}
