/** Lambda as a teacher would draw it: a lane for each zone from the shop down to its charges, and the helpers aside. */
import type { ArchitectureView, Sketch } from '../../../shared/contract/views/architecture.ts';
import type { Card, Grid, Shelf } from '../../../shared/contract/views/board.ts';
import { Assigner } from '../../../engine/protocols/lambda-inside/assigner.ts';
import { Counting } from '../../../engine/protocols/lambda-inside/counting.ts';
import { chargesIn } from '../../../engine/protocols/lambda-inside/customer.ts';
import {
  ASSIGNERS,
  CACHES,
  CALLER,
  COUNTING,
  FRONT_ENDS,
  JOURNAL,
  ORIGIN,
  PAYMENTS,
  PLACEMENT,
  WORKERS,
} from '../../../engine/protocols/lambda-inside/fleet.ts';
import { orderOf, type InvokeMessage, type InvokeNote } from '../../../engine/protocols/lambda-inside/messages.ts';
import { Worker } from '../../../engine/protocols/lambda-inside/worker.ts';
import { ZONE_LETTERS } from '../../../engine/protocols/zones.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { notesUntil } from '../kit/notes.ts';
import { filledGrid, idOf, nodeCard, shelfOf, spanning } from '../kit/views/board.ts';
import { remark } from '../kit/views/network.ts';
import { cellsOf, chipOf, sketchOf, ZONE_IDS, zoneCards } from '../kit/views/sketch.ts';
import { invokeSettings } from './parameters.ts';
import { CHARGE_CELLS, pathOfOrder } from './paths.ts';
import { stateOf } from './view.ts';
import { INVOKE_WORDS } from './words.ts';

type Moment = PicturedMoment<InvokeMessage>;

/** Enough to compare a cold start with a warm one. */
const SHOWN_ORDERS = 2;

const LABELS: Partial<Record<InvokeMessage['type'], string>> = {
  invoke: 'invoke',
  count: 'within quota?',
  assign: 'warm microVM?',
  place: 'none is idle',
  create: 'new microVM',
  download: 'download',
  run: 'payload',
  charge: 'charge',
  result: 'result',
  response: 'response',
};

function gridOf(aside: number): Grid {
  const lanes = (nodes: readonly NodeId[]): string[] => ['helpers', ...nodes.map(idOf)];
  return filledGrid(
    [aside, 1, 1, 1],
    [
      [4, 'helpers', ...spanning(idOf(CALLER), 3)],
      [4.5, 'helpers'],
      [1, 'helpers', ...ZONE_IDS],
      [3.5, ...lanes(FRONT_ENDS)],
      [6, 'helpers'],
      [7.5, ...lanes(WORKERS)],
      [6, 'helpers'],
      [6.5, idOf(PAYMENTS), ...CHARGE_CELLS],
    ],
  );
}

export function sketchOfLambda(moment: Moment, view: ArchitectureView): Sketch {
  const charges = chargesIn(moment.simulator.nodes[PAYMENTS]!.disk);
  const notes = notesUntil<InvokeNote>(moment);
  const orders = view.requests
    .slice(-SHOWN_ORDERS)
    .map(({ title, result }) =>
      result ? remark(`${title}: ${result.text}`, result.tone) : remark(`${title}: waiting`),
    );
  return sketchOf(
    moment,
    view,
    {
      cards: [
        ...zoneCards(view, (zone) => [ZONE_IDS[zone]!, idOf(WORKERS[zone]!)]),
        nodeCard(moment, CALLER, { lines: orders }),
        ...FRONT_ENDS.map((node) => nodeCard(moment, node)),
        ...WORKERS.map((node) => workerCard(moment, node)),
        ...paymentCards(moment, charges),
        ...helperCards(moment),
      ],
      grid: gridOf(0.9),
      narrowGrid: gridOf(1.25),
      messages: { words: INVOKE_WORDS, labelOf: ({ type }) => LABELS[type] },
    },
    (request) => pathOfOrder(request, notes, charges),
  );
}

function workerCard(moment: Moment, node: NodeId): Card {
  const { life } = moment.simulator.nodes[node]!;
  if (!(life instanceof Worker)) return nodeCard(moment, node);
  const { vms, starts, executions } = life.state;
  const ready = Array.from(vms, (vm) => {
    const [call] = [...executions].find(([, execution]) => execution.vm === vm) ?? [];
    return call === undefined
      ? { text: vm, detail: 'warm', tone: 'good' as const }
      : { text: vm, detail: `runs order ${orderOf(call)}`, tone: 'active' as const };
  });
  const starting = Array.from(starts.values(), ({ vm }) => ({
    text: vm,
    detail: 'cold start',
    tone: 'warning' as const,
    state: 'open' as const,
  }));
  const microVms = [...ready, ...starting];
  if (microVms.length === 0) return nodeCard(moment, node, { lines: [remark('no microVM')] });
  const records = microVms.map((each, column) => ({
    ...each,
    column,
    text: microVms.length > 1 ? each.text : `microVM ${each.text}`,
  }));
  return nodeCard(moment, node, { shelves: [shelfOf(records.length, { records })] });
}

function paymentCards(moment: Moment, charges: readonly number[]): Card[] {
  const older = Math.max(0, charges.length - CHARGE_CELLS.length);
  const entries = charges.slice(older).map((order, place): Omit<Card, 'id'> => {
    const isRepeat = charges.indexOf(order) < older + place;
    return {
      title: `Order ${order}`,
      tone: isRepeat ? 'bad' : 'good',
      lines: [remark(isRepeat ? 'charged again' : 'charged')],
    };
  });
  const total = stateOf(moment.simulator.nodes[PAYMENTS]!).remark!;
  return [
    nodeCard(moment, PAYMENTS, {
      covers: [idOf(PAYMENTS), CHARGE_CELLS.at(-1)!],
      ...(total.tone === 'bad' ? { value: total } : { lines: [total] }),
    }),
    ...cellsOf(CHARGE_CELLS, entries),
  ];
}

/** The services that admit a call and find it a microVM. The payload passes none of them. */
function helperCards(moment: Moment): Card[] {
  const { hasJournal, loadsOnDemand } = invokeSettings(moment.values);
  const group = (id: string, title: string, rows: readonly (readonly string[])[]): Card => ({
    id,
    title,
    shape: 'chip',
    lines: [],
    grid: filledGrid(
      rows[0]!.map(() => 1),
      rows.map((row) => [1, ...row]),
    ),
  });
  const caches = CACHES.map((nodes, zone): Card[] => [
    { id: `caches${zone}`, title: ZONE_LETTERS[zone]!, shape: 'label', lines: [] },
    ...nodes.map((node) =>
      chipOf(moment, node, { title: '', tone: stateOf(moment.simulator.nodes[node]!).remark?.tone ?? 'plain' }),
    ),
  ]);
  const [counting, journal, placement, origin] = [COUNTING, JOURNAL, PLACEMENT, ORIGIN].map(idOf) as [
    string,
    string,
    string,
    string,
  ];
  return [
    {
      id: 'helpers',
      title: '',
      shape: 'label',
      lines: [],
      grid: filledGrid(
        [1, 1.3],
        [
          [4.5, counting, counting],
          [7, 'assigners', 'assigners'],
          [1.8, hasJournal ? journal : placement, placement],
          loadsOnDemand ? [6, 'caches', 'caches'] : [6],
          [1.8, origin, origin],
        ],
      ),
    },
    countingCard(moment),
    group(
      'assigners',
      hasJournal ? 'Assignment' : 'Worker managers',
      ASSIGNERS.map((node) => [idOf(node)]),
    ),
    ...ASSIGNERS.map((node, zone) => assignerCard(moment, node, ZONE_LETTERS[zone]!)),
    ...[...(hasJournal ? [JOURNAL] : []), PLACEMENT, ORIGIN].map((node) => chipOf(moment, node)),
    ...(loadsOnDemand
      ? [
          group(
            'caches',
            'Chunk cache',
            caches.map((row) => row.map(({ id }) => id)),
          ),
          ...caches.flat(),
        ]
      : []),
  ];
}

/** A place for each unit of the concurrency quota. */
function countingCard(moment: Moment): Card {
  const { life } = moment.simulator.nodes[COUNTING]!;
  if (!(life instanceof Counting)) return chipOf(moment, COUNTING);
  const { quota } = invokeSettings(moment.values);
  const { size } = life.state.calls;
  const tone = size < quota ? 'active' : 'bad';
  const records: Shelf['records'] = Array.from({ length: size }, (_, column) => ({ column, text: '', tone }));
  return chipOf(moment, COUNTING, {
    lines: [remark(`concurrency ${size}/${quota}`, size < quota ? 'plain' : 'bad')],
    shelves: [shelfOf(Math.max(quota, size), { records })],
  });
}

function assignerCard(moment: Moment, node: NodeId, letter: string): Card {
  const { life } = moment.simulator.nodes[node]!;
  if (!(life instanceof Assigner)) return chipOf(moment, node, { title: letter });
  const known = [...life.state.vms.keys()];
  return chipOf(moment, node, {
    title: life.role === 'leader' ? `★ ${letter}` : letter,
    lines: known.length === 0 ? [] : [remark(`knows ${known.length > 2 ? known.length : known.join(', ')}`)],
  });
}
