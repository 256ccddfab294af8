/** The disks of S3 as a sequence diagram: the shards that they store, lose and rebuild from each other. */
import type { SequenceView } from '../../../shared/contract/views/sequence.ts';
import { entriesOn } from '../../../engine/protocols/s3/index-server.ts';
import type { S3Message, S3Note } from '../../../engine/protocols/s3/messages.ts';
import { shardOn } from '../../../engine/protocols/s3/shard-store.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { counted } from '../kit/format.ts';
import { sequenceOf, type Wording } from '../kit/views/sequence.ts';
import { s3Parameters } from './parameters.ts';

export function sequenceOfDisks(moment: PicturedMoment<S3Message>): SequenceView {
  const { nodes } = moment.simulator;
  const { needed } = s3Parameters(moment.values).code;
  const disks = nodes.filter(({ name }) => name.startsWith('disk'));
  const others = nodes.filter((node) => !disks.includes(node));
  const objects = Object.values(entriesOn(nodes.find(({ name }) => name === 'index')!.disk));
  const shardOf = (data: string): string => `${objects.find((each) => each.data === data)?.key ?? 'new'} shards`;
  const weakest = objects
    .map(({ key, data }) => ({ key, left: disks.filter(({ disk }) => shardOn(disk, data)).length }))
    .sort((one, other) => one.left - other.left)[0];
  const durability = (): Wording => {
    if (!weakest) return undefined;
    const { key, left } = weakest;
    return left < needed
      ? { text: `✗ ${key} lost: has ${left}, needs ${needed}`, tone: 'bad' }
      : `${key}: has ${left}, needs ${needed}`;
  };
  return sequenceOf<S3Message, S3Note>(moment, {
    lanes: [{ name: 'S3', nodes: others.map(({ id }) => id) }, ...disks.map(({ id }) => id)],
    messages: {
      store: ({ data }) => `store ${shardOf(data)}`,
      shard: ({ data, shard }) => (shard ? shardOf(data) : undefined),
    },
    notes: { repaired: () => ({ text: '✓ rebuilt', tone: 'good' }) },
    status(node) {
      if (!disks.includes(node)) return durability();
      const held = objects.filter(({ data }) => shardOn(node.disk, data)).length;
      return { text: counted(held, 'shard'), tone: held < objects.length ? 'bad' : 'good' };
    },
  });
}
