/** Kinesis as a teacher would draw it: the stream lies across three zones, with puts from above and readers beside it. */
import type { ArchitectureView, Sketch } from '../../../shared/contract/views/architecture.ts';
import type { Arrow, Card, Grid, Shelf } from '../../../shared/contract/views/board.ts';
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
  SPLIT,
  type StoredRecord,
  type StreamMessage,
  type StreamNote,
} from '../../../engine/protocols/kinesis-inside/messages.ts';
import { StorageNode } from '../../../engine/protocols/kinesis-inside/storage-node.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { counted } from '../kit/format.ts';
import { notesUntil, type Noted } from '../kit/notes.ts';
import { arrow, filledGrid, idOf, nodeCard, shelfOf, spanning } from '../kit/views/board.ts';
import { remark } from '../kit/views/network.ts';
import { chipOf, sketchOf, ZONE_IDS, zoneCards } from '../kit/views/sketch.ts';
import { pathOfPut, STREAM } from './paths.ts';
import { leasesAt, rowOf, shardCards, streamAt, type Stream } from './shards.ts';
import { stateOf } from './view.ts';
import { STREAM_WORDS } from './words.ts';

type Moment = PicturedMoment<StreamMessage>;

/** How many of its latest records a consumer shows. */
const SHOWN_RECORDS = 2;

const LABELS: Partial<Record<StreamMessage['type'], string>> = {
  put: 'put',
  lookup: 'who leads?',
  checkpoint: 'checkpoint',
};

const READERS: Card = {
  id: 'readers',
  title: '',
  shape: 'label',
  lines: [],
  grid: filledGrid([1], [[1, idOf(LEASES)], ...CONSUMERS.map((node) => [3, idOf(node)] as const)]),
};

function gridOf({ shards }: Stream, columns: number[]): Grid {
  const [gap, shard] = shards.length > 1 ? [6, 4] : [7.5, 8];
  const besideReaders = (height: number, ...areas: string[]) =>
    [height, ...columns.slice(1).map((_, column) => areas[column] ?? '.'), READERS.id] as const;
  return filledGrid(columns, [
    [3.5, '.', ...spanning(idOf(PRODUCER), 3)],
    [gap],
    besideReaders(3.5, idOf(SHARD_MAP), ...FRONT_ENDS.map(idOf)),
    besideReaders(gap - 2),
    besideReaders(2, 'title'),
    ...shards.map((id) => besideReaders(shard, ...rowOf(id))),
    besideReaders(0.8),
    besideReaders(3.5, '.', ...STORAGE_NODES.map(idOf)),
    besideReaders(1.5, '.', ...ZONE_IDS),
  ]);
}

export function sketchOfKinesis(moment: Moment, view: ArchitectureView): Sketch {
  const stream = streamAt(moment);
  const notes = notesUntil<StreamNote>(moment);
  const { countdown } = stateOf(moment.simulator.nodes[PRODUCER]!, moment.nameOf);
  const checkpoints = leasesAt(moment).flatMap(({ position }) => (position > 0 ? `#${position}` : []));
  return sketchOf(
    moment,
    view,
    {
      cards: [
        ...zoneCards(view, (zone) => [idOf(FRONT_ENDS[zone]!), ZONE_IDS[zone]!]),
        { id: 'title', title: 'Stream', shape: 'label', lines: [] },
        { id: STREAM, title: '', covers: [rowOf(PARENT)[0]!, rowOf(stream.shards.at(-1)!).at(-1)!], lines: [] },
        ...shardCards(moment, stream),
        nodeCard(
          moment,
          PRODUCER,
          countdown && { lines: [remark('times out in')], timer: { from: countdown.from, until: countdown.until } },
        ),
        ...FRONT_ENDS.map((node) => nodeCard(moment, node)),
        ...STORAGE_NODES.map((node) => storageCard(moment, node)),
        ...CONSUMERS.map((node) => consumerCard(moment, node, notes)),
        READERS,
        chipOf(moment, SHARD_MAP),
        chipOf(moment, LEASES, {
          lines: checkpoints.length > 0 ? [remark(`⚑ checkpoint ${checkpoints.join(', ')}`)] : [],
        }),
      ],
      grid: gridOf(stream, [0.85, 1, 1, 1, 0.2, 0.9]),
      narrowGrid: gridOf(stream, [0.8, 1, 1, 1, 0.12, 1]),
      arrows: CONSUMERS.flatMap((node) => readingOf(moment, node)),
      messages: { words: STREAM_WORDS, labelOf: ({ type }) => LABELS[type] },
    },
    (request) => pathOfPut(request, notes, stream),
  );
}

function storageCard(moment: Moment, node: NodeId): Card {
  const { life } = moment.simulator.nodes[node]!;
  if (!(life instanceof StorageNode)) return chipOf(moment, node);
  const onDisk = life.state.records.length + life.pending.filter((record) => record !== SPLIT).length;
  return chipOf(moment, node, {
    title: `${life.isLeader ? '★ ' : ''}${moment.nameOf(node)}`,
    lines: [remark(counted(onDisk, 'record'))],
  });
}

function readingOf({ simulator }: Moment, node: NodeId): Arrow[] {
  const { life } = simulator.nodes[node]!;
  if (!(life instanceof Consumer)) return [];
  const { tasks, isStalled } = life.state;
  return Array.from(tasks.keys(), (shard) =>
    arrow(rowOf(shard).at(-1)!, idOf(node), isStalled ? 'warning' : 'active', '', isStalled),
  );
}

function consumerCard(moment: Moment, node: NodeId, notes: readonly Noted<StreamNote>[]): Card {
  const processed = notes.flatMap(({ node: by, note }) => (note.note === 'processed' ? { ...note, by } : []));
  const own = processed.filter(({ by }) => by === node).slice(-SHOWN_RECORDS);
  const shelves = own.map((each) =>
    shelfOf(1, { records: [{ column: 0, ...verdictOn(each, processed.slice(0, processed.indexOf(each))) }] }),
  );
  const { remark: standing } = stateOf(moment.simulator.nodes[node]!, moment.nameOf);
  return nodeCard(moment, node, { lines: standing ? [standing] : [], shelves });
}

function verdictOn(
  { record, sequence, previous }: StoredRecord,
  earlier: readonly StoredRecord[],
): Omit<Shelf['records'][number], 'column'> {
  const text = `#${sequence} r${record}`;
  if (earlier.some((each) => each.record === record)) return { text: `${text} again`, tone: 'bad' };
  if (previous > 0 && !earlier.some((each) => each.sequence === previous))
    return { text: `#${sequence} before #${previous}`, tone: 'bad' };
  return { text, tone: 'good' };
}
