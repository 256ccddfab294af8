/** Kinesis as a teacher would draw it: puts come down through the zones into a shard's log, and its readers stand below. */
import type { Service, Sketch, SupportingPart } from '../../../shared/contract/views/architecture.ts';
import type { BoardArrow, Card, Grid, Shelf } from '../../../shared/contract/views/board.ts';
import { Consumer } from '../../../engine/protocols/kinesis-inside/consumer.ts';
import {
  CONSUMERS,
  FRONT_ENDS,
  LEASES,
  PARENT,
  PRODUCER,
  SHARD_MAP,
  STORAGE_NODES,
} from '../../../engine/protocols/kinesis-inside/fleet.ts';
import {
  type StoredRecord,
  type StreamMessage,
  type StreamNote,
} from '../../../engine/protocols/kinesis-inside/messages.ts';
import { StorageNode } from '../../../engine/protocols/kinesis-inside/storage-node.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { notesUntil, type Noted } from '../kit/notes.ts';
import { boldArrow, filledGrid, idOf, nodeCard, onShelves, shelfOf, spanning } from '../kit/views/board.ts';
import { inOrder, logLabel } from '../kit/views/log.ts';
import { remark } from '../kit/views/network.ts';
import { chipOf, buildSketch, supportingPart, ZONE_IDS, zoneCards } from '../kit/views/sketch.ts';
import { countFaulty } from '../kit/zoned-faults.ts';
import { findLeaders, type Leaders } from './leaders.ts';
import { drawPutPath } from './paths.ts';
import { cardOfRecord, leasesAt, rowOf, shardCards, STREAM, readStream, type Stream } from './shards.ts';
import { stateOf } from './view.ts';
import { STREAM_WORDS } from './words.ts';

type Moment = PicturedMoment<StreamMessage>;

/** How many of its latest records a consumer shows. */
const SHOWN_RECORDS = 2;

const LABELS: Partial<Record<StreamMessage['type'], string>> = {
  put: 'put',
  lookup: 'who leads?',
  replicate: 'copy',
  checkpoint: 'checkpoint',
};

/** A row across the zones, whose lanes have two columns each, with a gap for the copies between two lanes. */
const acrossZones = (areasOf: (zone: number) => string[]): string[] =>
  ZONE_IDS.flatMap((_, zone) => ['.', ...areasOf(zone)]).slice(1);

function layOutGrid({ shards }: Stream, isNarrow: boolean): Grid {
  const [label, node, gap] = isNarrow ? [1.1, 1.3, 0.8] : [0.95, 1.6, 1.15];
  const fillLanes = (ids: readonly string[]): string[] => acrossZones((zone) => spanning(ids[zone]!, 2));
  const isSplit = shards.length > 1;
  const aside = isSplit ? 2 : 1;
  const beside = (left: string, right: string): string[] => [...spanning(left, aside), ...spanning(right, 8 - aside)];
  const frontEnds: [number, ...string[]][] = isNarrow
    ? [
        [1, ...fillLanes(ZONE_IDS)],
        [2.6, ...fillLanes(FRONT_ENDS.map(idOf))],
      ]
    : [[3, ...acrossZones((zone) => [ZONE_IDS[zone]!, idOf(FRONT_ENDS[zone]!)])]];
  return filledGrid(
    // The last column leaves room for the label of the last zone's reply.
    [label, node, gap, label, node, gap, label, node, isNarrow ? 0.2 : 0.55],
    [
      [2.8, idOf(SHARD_MAP), ...spanning(idOf(PRODUCER), 7)],
      [4.4],
      ...frontEnds,
      [4.2],
      [3.8, ...fillLanes(STORAGE_NODES.map(idOf))],
      [5.6],
      ...shards.map((shard) => [isSplit ? 3.5 : 6, ...beside(...rowOf(shard))] as const),
      [4],
      [5, '.', ...CONSUMERS.flatMap((consumer) => spanning(idOf(consumer), 3)), ...spanning(idOf(LEASES), 2)],
    ],
  );
}

export function drawKinesisSketch(moment: Moment, view: Service): Sketch {
  const stream = readStream(moment);
  const notes = notesUntil<StreamNote>(moment);
  const reads = latestReads(notes);
  const leaders = findLeaders(moment);
  const takeovers = drawTakeover(moment, leaders);
  const timeout = moment.simulator.nodes[PRODUCER]!.timerNamed('timeout');
  const checkpoints = leasesAt(moment).flatMap(({ position }) => (position > 0 ? `#${position}` : []));
  return buildSketch(
    moment,
    view,
    {
      cards: [
        ...zoneCards(view, (zone) => [ZONE_IDS[zone]!, idOf(STORAGE_NODES[zone]!)]),
        streamFrame(stream),
        ...shardCards(moment, stream),
        nodeCard(
          moment,
          PRODUCER,
          timeout?.isSet
            ? { lines: [remark('times out in')], timer: { from: timeout.setAt, until: timeout.firesAt } }
            : {},
        ),
        ...FRONT_ENDS.map((node) => nodeCard(moment, node)),

        ...STORAGE_NODES.map((node) => storageCard(moment, node, leaders)),
        ...CONSUMERS.map((node) => consumerCard(moment, node, reads)),
        chipOf(moment, SHARD_MAP),
        chipOf(moment, LEASES, {
          lines: checkpoints.length > 0 ? [remark(`⚑ checkpoint ${checkpoints.join(', ')}`)] : [],
        }),
      ],
      supporting: listSupportingParts(view, stream),
      leastHeight: 380,
      isNumbered: true,
      grid: layOutGrid(stream, false),
      narrowGrid: layOutGrid(stream, true),
      arrows: [...takeovers, ...CONSUMERS.flatMap((node) => readingOf(moment, node, stream, reads))],
      messages: { words: STREAM_WORDS, labelOf: ({ type }) => LABELS[type] },
    },
    (request) =>
      drawPutPath(request, notes, stream).filter((each) => !takeovers.some((other) => joinSameCards(each, other))),
  );
}

function streamFrame({ shards }: Stream): Card {
  return { id: STREAM, title: '', covers: [rowOf(PARENT)[0], rowOf(shards.at(-1)!)[1]], lines: [] };
}

/** With one shard and one reader, key ranges and the second consumer are beside the point. */
function listSupportingParts({ gauges }: Service, stream: Stream): SupportingPart[] {
  const routing = [supportingPart([SHARD_MAP])];
  if (stream.shards.length > 1) return routing;
  const name: Card = {
    id: rowOf(PARENT)[0],
    title: '',
    shape: 'label',
    value: remark('Stream'),
    lines: [remark('1 shard')],
  };
  const without = { cards: [name], gauges: gauges.filter(({ tone }) => tone === 'bad') };
  return [
    ...routing,
    { nodes: [LEASES, ...CONSUMERS], cards: [idOf(LEASES)] },
    { nodes: [...CONSUMERS], cards: CONSUMERS.slice(1).map(idOf), without },
  ];
}

function storageCard(moment: Moment, node: NodeId, { leader, predecessor }: Leaders): Card {
  const { life } = moment.simulator.nodes[node]!;
  if (!(life instanceof StorageNode)) return nodeCard(moment, node);
  if (!life.isLeader) return nodeCard(moment, node, { lines: [remark('replica')] });
  // A leader that is cut off doesn't learn of its successor.
  if (node !== leader) return nodeCard(moment, node, { lines: [remark('old leader', 'warning')] });
  return nodeCard(moment, node, {
    tone: 'active',
    lines: [remark(predecessor === undefined ? 'leader' : 'new leader', 'active')],
  });
}

/** The way from a failed leader to the zone that has taken over. */
function drawTakeover(moment: Moment, { leader, predecessor }: Leaders): BoardArrow[] {
  if (leader === undefined || predecessor === undefined || countFaulty(moment, [predecessor]) === 0) return [];
  return [boldArrow(idOf(predecessor), idOf(leader), 'good', 'failover')];
}

const joinSameCards = (one: BoardArrow, { from, to }: BoardArrow): boolean =>
  [from, to].includes(one.from) && [from, to].includes(one.to);

/** A record that a consumer has processed, and what was wrong with that, if anything. */
interface Read extends StoredRecord {
  readonly consumer: NodeId;
  readonly flaw: string | undefined;
}

function latestReads(notes: readonly Noted<StreamNote>[]): Read[] {
  const all = notes.flatMap(({ node, note }) => (note.note === 'processed' ? { ...note, consumer: node } : []));
  const judged = (read: (typeof all)[number]): Read => {
    const earlier = all.slice(0, all.indexOf(read));
    if (earlier.some(({ record }) => record === read.record)) return { ...read, flaw: 'again' };
    const isEarly = read.previous > 0 && !earlier.some(({ sequence }) => sequence === read.previous);
    return { ...read, flaw: isEarly ? 'too early' : undefined };
  };
  return CONSUMERS.flatMap((node) => all.filter(({ consumer }) => consumer === node).slice(-SHOWN_RECORDS)).map(judged);
}

function readingOf({ simulator }: Moment, node: NodeId, stream: Stream, reads: readonly Read[]): BoardArrow[] {
  const { life } = simulator.nodes[node]!;
  const fromRecords = reads
    .filter((read) => read.consumer === node && cardOfRecord(stream, read) !== STREAM)
    .map((read) =>
      boldArrow(cardOfRecord(stream, read), idOf(node), read.flaw ? 'bad' : 'active', `read ${read.flaw ?? ''}`.trim()),
    );
  if (fromRecords.length > 0 || !(life instanceof Consumer) || life.state.tasks.size === 0) return fromRecords;
  const { tasks, isStalled } = life.state;
  return [
    boldArrow(STREAM, idOf(node), isStalled ? 'warning' : 'active', `shard ${[...tasks.keys()].join(', ')}`, isStalled),
  ];
}

function consumerCard(moment: Moment, node: NodeId, reads: readonly Read[]): Card {
  const { remark: standing } = stateOf(moment.simulator.nodes[node]!, moment.nameOf);
  return nodeCard(moment, node, {
    lines: standing ? [standing] : [],
    content: onShelves(readShelf(node, reads)),
  });
}

function readShelf(node: NodeId, reads: readonly Read[]): Shelf {
  const boxes = reads
    .filter(({ consumer }) => consumer === node)
    .map(({ record, flaw }) => logLabel(`r${record} ${flaw ?? ''}`.trim(), flaw ? 'bad' : 'good'));
  return shelfOf(SHOWN_RECORDS, { records: inOrder(boxes) });
}
