/** Runs of a stream with its consumers. */
import { KinesisSafety } from '../../../../src/engine/protocols/kinesis/properties.ts';
import type { KinesisNote } from '../../../../src/engine/protocols/kinesis/messages.ts';
import { Results } from '../../../../src/engine/protocols/kinesis/results.ts';
import { Stream } from '../../../../src/engine/protocols/kinesis/stream.ts';
import { kinesisSystem, type KinesisParameters } from '../../../../src/engine/protocols/kinesis/system.ts';
import { itemsOf } from '../../../../src/engine/protocols/past.ts';
import { endOf } from '../../../../src/engine/protocols/kinesis/shard.ts';
import { kinesisParameters } from '../../../../src/simulation/catalog/kinesis/parameters.ts';
import { averageOf, watch, type Script } from '../watched.ts';

/** Runs a stream for this many seconds, with its safety monitor. */
export function streamRun(parameters: Partial<KinesisParameters>, seconds: number, script: Script = '') {
  const all = { ...kinesisParameters({}), ...parameters };
  const watched = watch<KinesisNote>(kinesisSystem(all), script, seconds, () => new KinesisSafety(all.tick));
  const stream = watched.life(Stream);
  const written = stream.state.shards.reduce((sum, shard) => sum + endOf(shard), 0);
  const rateOf = (what: 'accepted' | 'refused', from: number, to = seconds) =>
    averageOf(itemsOf(stream.state.past), what, from, to);
  return { ...watched, ...watched.life(Results).stored, stream, written, rateOf };
}
