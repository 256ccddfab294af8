/**
 * Pictures how partition keys hash into shards, with a row for each of four keys. The model has flows of records over
 * ranges of hashes, so a key is one hash, and its records are its part of each batch that covers this hash.
 */
import type { BoardArrow, BoardView, Card, Grid, Shelf } from '../../../../shared/contract/simulation/views/board.ts';
import type { Remark } from '../../../../shared/contract/simulation/views/tone.ts';
import { counted, percent } from '../../../../shared/util/numbers.ts';
import { clipFlows, includes, KEYS, total, type Flow } from '../dynamodb/model/key-space.ts';
import type { KinesisMessage } from './model/messages.ts';
import { WRITES } from '../../../../engine/building-blocks/kinesis-limits.ts';
import { POPULAR, Producer } from './model/producer.ts';
import { resultsIn } from './model/results.ts';
import type { Shard } from './model/shard.ts';
import { Worker } from './model/worker.ts';
import type { Node } from '../../../../engine/sim/node.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import { whole } from '../../kit/format.ts';
import { arrow, boardView, boldArrow, filledGrid, idOf, nodeCard, onShelves, shelfOf } from '../../kit/views/board.ts';
import { inOrder, logLabel, type UnplacedRecord } from '../../kit/views/log.ts';
import { remark } from '../../kit/views/network.ts';
import { findNode, isBefore, secondOf, shardsOf, type KinesisMoment } from './batches.ts';
import { countBySecond } from './log-writes.ts';
import { isCurrent } from './puts.ts';

/** One key from each quarter of the hashes. The second is the one that a producer with a single key uses. */
const SAMPLE_KEYS = [
  { name: 'Ana', hash: 0x1f00 },
  { name: 'Ben', hash: POPULAR },
  { name: 'Kim', hash: 0x9c00 },
  { name: 'Tom', hash: 0xe100 },
].map((key, hue) => ({ ...key, hue, id: `key${hue}` }));

type SampleKey = (typeof SAMPLE_KEYS)[number];

const SHOWN_RECORDS = { ofOneKey: 4, ofSeveral: 6 };

/** An open shard that has one of the sample keys. Its rates are in records per second. */
interface Lane {
  readonly id: string;
  readonly shard: Shard;
  readonly keys: readonly SampleKey[];
  readonly accepted: number;
  readonly throttled: number;
  /** The workers that believe that they have its lease. */
  readonly readers: readonly Node<KinesisMessage>[];
  /** The position up to which the first application has processed it. */
  readonly processed: number;
}

export function drawKeys(moment: KinesisMoment): BoardView {
  const [producer, stream] = [findNode(moment, 'producer'), findNode(moment, 'stream')];
  // A batch's last flow has the new records. Those before it are retries.
  const sent =
    producer.life instanceof Producer && producer.status === 'up' ? producer.life.state.batch.flows.slice(-1) : [];
  const workers = moment.simulator.nodes.filter(({ name }) => /^a\d+$/.test(name));
  const open = shardsOf(moment).filter(({ closedAt }) => closedAt === null);
  const shardOf = ({ hash }: SampleKey): Shard => open.find((shard) => includes(shard, hash))!;
  // A stream that has never been written to has no shards on its disk.
  const shards = open.length > 0 ? [...new Set(SAMPLE_KEYS.map(shardOf))] : [];
  const lanes = shards.map((shard) => measureLane(moment, shard, sent, workers));
  const isSent = ({ hash }: SampleKey): boolean => sent.some((flow) => flow.amount > 0 && includes(flow, hash));
  const selection = lanes.length < open.length ? `${lanes.length} of ` : '';
  return boardView(moment, {
    cards: [
      nodeCard(moment, producer.id, {
        covers: [idOf(producer.id), SAMPLE_KEYS.at(-1)!.id],
        lines: [remark(`${whole(total(sent))} records/s`)],
      }),
      nodeCard(moment, stream.id, {
        covers: [idOf(stream.id), lanes.at(-1)?.id ?? idOf(stream.id)],
        lines: open.length > 0 ? [remark(`${selection}${counted(open.length, 'open shard')}`)] : [],
      }),
      ...SAMPLE_KEYS.map((key) => keyCard(key, isSent(key))),
      ...lanes.map(shardCard),
      ...workers.map((worker) => workerCard(moment, worker, lanes)),
    ],
    grid: layOutGrid(moment, lanes, workers, [1.3, 0.8, 5, 0.7, 1.2]),
    narrowGrid: layOutGrid(moment, lanes, workers, [1.55, 0.35, 4.9, 0.3, 1.25]),
    arrows: lanes.flatMap((lane) => [
      ...lane.keys.map((key) => drawHashing(key, lane, isSent(key))),
      ...lane.readers.map((reader) => drawReading(lane, reader)),
    ]),
    legend: 'Four sample keys. A box is a key’s records of one second. Dashed boxes are unread.',
  });
}

function measureLane(
  moment: KinesisMoment,
  shard: Shard,
  sent: readonly Flow[],
  workers: readonly Node<KinesisMessage>[],
): Lane {
  const isWritten = shard.heat > 0 && isCurrent(moment, shard.wroteAt);
  const accepted = isWritten ? ([...countBySecond(shard).values()].at(-1) ?? 0) : 0;
  const { progress } = resultsIn(findNode(moment, 'results').disk);
  return {
    id: `shard${shard.id}`,
    shard,
    keys: SAMPLE_KEYS.filter(({ hash }) => includes(shard, hash)),
    accepted,
    throttled: isWritten && shard.heat > 1 ? Math.max(0, Math.round(total(clipFlows(sent, shard)) - accepted)) : 0,
    readers: workers.filter(
      ({ life }) => life instanceof Worker && life.state.tasks.some((task) => task.shard === shard.id),
    ),
    processed: progress.find((each) => each.application === 1 && each.shard === shard.id)?.until ?? 0,
  };
}

/**
 * Each worker stands as near as possible to its first shard, so that few arrows cross. One without a shard stands
 * beside a shard that has no reader, so that a crash moves nobody.
 */
function layOutGrid(
  moment: KinesisMoment,
  lanes: readonly Lane[],
  workers: readonly Node<KinesisMessage>[],
  columns: number[],
): Grid {
  const laneOf = (worker: Node<KinesisMessage>): number => {
    const own = lanes.findIndex(({ readers }) => readers.includes(worker));
    return own >= 0 ? own : lanes.findIndex(({ readers }) => readers.length === 0);
  };
  const reading = workers.filter((each) => laneOf(each) >= 0).sort((one, other) => laneOf(one) - laneOf(other));
  const ordered = workers.map((each) => (laneOf(each) < 0 ? each : reading.shift()!));
  const rows = SAMPLE_KEYS.map((key, row): [number, ...string[]] => [
    4,
    key.id,
    '.',
    lanes.find(({ keys }) => keys.includes(key))?.id ?? '.',
    '.',
    idOf(ordered[Math.floor((row * ordered.length) / SAMPLE_KEYS.length)]!.id),
  ]);
  const titles = [idOf(findNode(moment, 'producer').id), '.', idOf(findNode(moment, 'stream').id)];
  return { ...filledGrid(columns, [[1.6, ...titles], ...rows]), isSideways: true };
}

function keyCard({ id, name, hash, hue }: SampleKey, isSent: boolean): Card {
  const box: UnplacedRecord = {
    ...logLabel(`Key ${name}`, 'plain', `hash ${percent(hash / KEYS)}`),
    hue,
    ...(!isSent && { state: 'open' }),
  };
  return { id, title: '', shape: 'label', lines: [], content: onShelves(shelfOf(1, { records: inOrder([box]) })) };
}

function drawHashing({ id }: SampleKey, lane: Lane, isSent: boolean): BoardArrow {
  return isSent ? boldArrow(id, lane.id, lane.throttled > 0 ? 'bad' : 'active') : arrow(id, lane.id, 'plain', '', true);
}

/** A shard that has only one row has no room for a meter, so it says its load in words. */
function shardCard(lane: Lane): Card {
  const { id, shard, keys, accepted, throttled } = lane;
  const [from, until] = [shard.from, shard.to].map((hash) => Math.round((100 * hash) / KEYS));
  const load = `${whole(accepted)} of ${whole(WRITES.records)} records/s`;
  const meter = { ...logLabel(load, throttled > 0 ? 'bad' : 'plain'), fill: Math.min(1, accepted / WRITES.records) };
  const isRoomy = keys.length > 1;
  const standing = accepted === 0 ? [remark('idle')] : isRoomy || throttled > 0 ? [] : [remark(`${whole(accepted)}/s`)];
  return {
    id,
    title: `Shard ${shard.id}`,
    lines: [remark(`hashes ${from}–${until}%`), ...standing],
    ...(throttled > 0 && { tone: 'bad', value: remark(`✗ hot: ${whole(throttled)}/s throttled`, 'bad') }),
    content: isRoomy
      ? onShelves(
          { ...listRecords(lane, SHOWN_RECORDS.ofSeveral), isTall: true },
          shelfOf(1, { records: inOrder([meter]) }),
        )
      : onShelves(listRecords(lane, SHOWN_RECORDS.ofOneKey)),
  };
}

function listRecords({ shard, keys, processed }: Lane, places: number): Shelf {
  const boxes = shard.segments.slice(-places).flatMap((batch) =>
    keys
      .filter(({ hash }) => batch.flows.some((flow) => includes(flow, hash)))
      .map(({ name, hue }): UnplacedRecord => ({
        ...logLabel(`${name} ${secondOf(batch)}`),
        hue,
        ...(!isBefore(batch, processed) && { state: 'open' }),
      })),
  );
  return shelfOf(places, { records: inOrder(boxes) });
}

function drawReading({ id }: Lane, { id: worker, status }: Node<KinesisMessage>): BoardArrow {
  return status === 'up' ? arrow(id, idOf(worker), 'good') : arrow(id, idOf(worker), 'warning', '', true);
}

function workerCard(moment: KinesisMoment, worker: Node<KinesisMessage>, lanes: readonly Lane[]): Card {
  const own = lanes.filter(({ readers }) => readers.includes(worker));
  return nodeCard(moment, worker.id, { icon: 'worker', lines: own.length > 0 ? [describeProgress(moment, own)] : [] });
}

function describeProgress(moment: KinesisMoment, lanes: readonly Lane[]): Remark {
  const behind = Math.max(
    ...lanes.map(({ shard: { segments }, processed }) => {
      const oldest = segments[segments.findLastIndex((batch) => isBefore(batch, processed)) + 1];
      return oldest ? Math.floor((moment.simulator.now - oldest.at) / SECOND) : 0;
    }),
  );
  return behind > 0 ? remark(`${behind} s behind`, 'warning') : remark('caught up', 'good');
}
