/** The stream as its users think of it: a row of records for each shard. */
import type { Card } from '../../../shared/contract/views/board.ts';
import type { Remark } from '../../../shared/contract/views/tone.ts';
import { CHILDREN, KEY_NAMES, KEYS, LEASES, PARENT } from '../../../engine/protocols/kinesis-inside/fleet.ts';
import {
  SPLIT,
  type StoredRecord,
  type StreamMessage,
  type StreamNote,
} from '../../../engine/protocols/kinesis-inside/messages.ts';
import type { Lease } from '../../../engine/protocols/kinesis/lease-table.ts';
import type { ShardId } from '../../../engine/protocols/kinesis/messages.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { notesUntil } from '../kit/notes.ts';
import { filledGrid, inGrid } from '../kit/views/board.ts';
import { remark } from '../kit/views/network.ts';
import { cellAt, cellsOf } from '../kit/views/sketch.ts';
import { streamSettings } from './parameters.ts';

type Moment = PicturedMoment<StreamMessage>;

export interface Stream {
  readonly records: readonly StoredRecord[];
  readonly shards: readonly ShardId[];
}

/** Each key is drawn in the middle of its child's range. */
const HASHED_KEYS = KEYS.map((key, index) => ({ name: KEY_NAMES[key], hash: (index + 0.5) / KEYS.length }));

/** The ID of the frame around all shards. */
export const STREAM = 'stream';

const cellIdsOf = (shard: ShardId): string[] => [0, 1, 2, 3].map((index) => `cell${shard}-${index}`);

/** The IDs of a shard's name and of its log. */
export const rowOf = (shard: ShardId): [name: string, log: string] => [`shard${shard}`, `log${shard}`];

/** Where an arrow meets a record. After a split it would cross other rows, so it ends at the stream's edge. */
export function cardOfRecord({ records, shards }: Stream, { sequence }: StoredRecord): string {
  const index = shards.length > 1 ? -1 : records.findIndex((each) => each.sequence === sequence);
  return cellAt(cellIdsOf(PARENT), index, records.length) ?? STREAM;
}

/** What leaders have committed, which stays true while their nodes are down. */
export function readStream(moment: Moment): Stream {
  const bySequence = new Map<number, StoredRecord>();
  let isSplit = false;
  for (const { note } of notesUntil<StreamNote>(moment)) {
    if (note.note !== 'committed') continue;
    if (note.record === SPLIT) isSplit = true;
    else bySequence.set(note.sequence, note);
  }
  return {
    records: [...bySequence.values()].sort((one, other) => one.sequence - other.sequence),
    shards: isSplit ? [PARENT, ...CHILDREN] : [PARENT],
  };
}

export const leasesAt = ({ simulator }: Moment): readonly Lease[] =>
  (simulator.nodes[LEASES]!.disk.get('leases') as readonly Lease[] | undefined) ?? [];

export function shardCards(moment: Moment, { records, shards }: Stream): Card[] {
  const leases = leasesAt(moment);
  const isParentRead = leases.some(({ shard, isEnd }) => shard === PARENT && isEnd);
  const standingOf = (id: ShardId): Remark[] => {
    if (shards.length === 1) return [remark('key range')];
    if (id === PARENT) return [isParentRead ? remark('all read', 'good') : remark('closed', 'warning')];
    return !isParentRead && streamSettings(moment.values).parentsFirst ? [remark('waits', 'warning')] : [];
  };
  return shards.flatMap((id, index): Card[] => {
    const [from, until] = id === PARENT ? [0, 1] : [(index - 1) / CHILDREN.length, index / CHILDREN.length];
    const checkpoint = leases.find(({ shard }) => shard === id)?.position;
    const cellOf = (each: StoredRecord): Omit<Card, 'id'> => {
      const isDuplicate = records.find(({ record }) => record === each.record) !== each;
      return {
        title: `Record r${each.record}`,
        tone: isDuplicate ? 'bad' : 'good',
        lines: [
          remark(
            `${each.sequence === checkpoint ? '⚑ ' : ''}#${each.sequence}, ${isDuplicate ? 'duplicate' : `key ${KEY_NAMES[each.key]}`}`,
          ),
        ],
      };
    };
    const ids = cellIdsOf(id);
    return [
      {
        id: rowOf(id)[0],
        title: `${id === PARENT ? '' : '↳ '}Shard ${id}`,
        shape: 'label',
        isIdle: id === PARENT && shards.length > 1,
        lines: standingOf(id),
        content: {
          kind: 'key-range',
          from,
          until,
          keys: HASHED_KEYS.filter(({ hash }) => from <= hash && hash < until),
        },
      },
      {
        id: rowOf(id)[1],
        title: '',
        shape: 'label',
        lines: [],
        content: inGrid({
          ...filledGrid(
            ids.map(() => 1),
            [[1, ...ids]],
          ),
          isDense: true,
        }),
      },
      ...cellsOf(
        ids,
        records
          .filter(({ shard }) => shard === id)
          .slice(-ids.length)
          .map(cellOf),
      ),
    ];
  });
}
