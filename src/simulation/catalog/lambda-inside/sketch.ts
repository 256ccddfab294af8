/** Lambda as a teacher would draw it: a lane for each zone from the shop down to its charges, and the helpers aside. */
import type { ArchitectureView, Sketch } from '../../../shared/contract/views/architecture.ts';
import type { Card, Grid } from '../../../shared/contract/views/board.ts';
import { chargesIn } from '../../../engine/protocols/lambda-inside/customer.ts';
import { CALLER, FRONT_ENDS, PAYMENTS, WORKERS } from '../../../engine/protocols/lambda-inside/fleet.ts';
import { orderOf, type InvokeMessage, type InvokeNote } from '../../../engine/protocols/lambda-inside/messages.ts';
import { Worker } from '../../../engine/protocols/lambda-inside/worker.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { notesUntil } from '../kit/notes.ts';
import { filledGrid, idOf, nodeCard, shelfOf, spanning } from '../kit/views/board.ts';
import { remark } from '../kit/views/network.ts';
import { cellsOf, hopsOf, sketchOf, ZONE_IDS, zoneCards } from '../kit/views/sketch.ts';
import { helperCards, HELPERS } from './helpers.ts';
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
  const lanes = (nodes: readonly NodeId[]): string[] => [HELPERS, ...nodes.map(idOf)];
  return filledGrid(
    [aside, 1, 1, 1],
    [
      [4, HELPERS, ...spanning(idOf(CALLER), 3)],
      [4.5, HELPERS],
      [1, HELPERS, ...ZONE_IDS],
      [3.5, ...lanes(FRONT_ENDS)],
      [6, HELPERS],
      [7.5, ...lanes(WORKERS)],
      [6, HELPERS],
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
      result
        ? remark(`${title}: ${result.text}`, result.tone)
        : remark(`calls the function for ${title.toLowerCase()}`),
    );
  const hops = view.requests.slice(-1).flatMap(hopsOf);
  const hasCharged = (worker: NodeId): boolean =>
    hops.some(({ sender, receiver, isLost }) => sender === worker && receiver === PAYMENTS && !isLost);
  return sketchOf(
    moment,
    view,
    {
      cards: [
        ...zoneCards(view, (zone) => [ZONE_IDS[zone]!, idOf(WORKERS[zone]!)]),
        nodeCard(moment, CALLER, { lines: orders }),
        ...FRONT_ENDS.map((node) => nodeCard(moment, node)),
        ...WORKERS.map((node) => workerCard(moment, node, hasCharged(node))),
        ...paymentCards(moment, charges),
        ...helperCards(moment),
      ],
      isNumbered: true,
      grid: gridOf(0.72),
      narrowGrid: gridOf(1.2),
      messages: { words: INVOKE_WORDS, labelOf: ({ type }) => LABELS[type] },
    },
    (request) => pathOfOrder(request, notes, charges),
  );
}

function workerCard(moment: Moment, node: NodeId, hasCharged: boolean): Card {
  const { life } = moment.simulator.nodes[node]!;
  if (!(life instanceof Worker))
    return nodeCard(moment, node, { lines: hasCharged ? [remark('after the charge', 'bad')] : [] });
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
