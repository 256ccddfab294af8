/** The rules for a worker's progress through a shard: records in order, parents first, and checkpoints close behind. */
import type { Cloud } from './cloud.ts';
import { parentHint, explainRepeat, explainRewind, explainSkip, explainUnsaved } from './diagnosis.ts';
import { citeShard } from './evidence.ts';
import { isWrite, findLastRequest, PER_CALL, describeCheckpoint, positionOf, type Lease, type Shard } from './model.ts';

/** A crash can come at any moment, so a checkpoint is never ahead of the application, or more than a batch behind. */
export function expectTrueCheckpoint(cloud: Cloud, worker: string, shard: Shard, { checkpoint }: Lease): void {
  const deed = `${worker} saves the checkpoint ${describeCheckpoint(shard, checkpoint)} for ${shard.id}`;
  if (checkpoint === 'SHARD_END' && !shard.isClosed) {
    const read = findLastRequest(shard, worker, 'GetShardIterator', 'GetRecords');
    const sign = read?.refusal ? `a failed ${read.action}` : 'an empty or short batch';
    cloud.fail(
      {
        message: `${deed}, which is still open.`,
        hint: `A shard ends only when GetRecords returns no next iterator. Does the worker take ${sign} for the end?`,
      },
      `${worker} keeps reading ${shard.id}`,
      'it marks the shard as finished',
      [...citeShard(shard), cloud.citeCurrent()],
    );
  }
  const previous = shard.requests.findLast(isWrite);
  const before = previous?.lease?.checkpoint;
  if (previous && before && positionOf(shard, before) - positionOf(shard, checkpoint) > PER_CALL)
    cloud.fail(
      explainRewind(shard, previous, worker, checkpoint),
      `${describeCheckpoint(shard, before)}, or later`,
      describeCheckpoint(shard, checkpoint),
      [...citeShard(shard), cloud.citeCurrent()],
    );
  const ifUnderWay =
    'Does the worker wait for `handle` to finish before it changes the checkpoint? A renewal that runs in the meantime has to write the old one.';
  expectDone(cloud, worker, shard, shard.records.slice(0, positionOf(shard, checkpoint)), deed, ifUnderWay);
}

/**
 * @param deed what the worker may do only once the application is done with these records
 * @param ifUnderWay the hint if the application has begun with the first one that is missing
 */
export function expectDone(
  cloud: Cloud,
  worker: string,
  shard: Shard,
  records: Shard['records'],
  deed: string,
  ifUnderWay = 'Does the worker wait for each call of `handle` to finish before it goes on? Calls that run in parallel can finish in any order.',
): void {
  const data = findUnhandled(cloud, records);
  if (data === undefined) return;
  const { message, hint } = cloud.handled.some((each) => each.data === data)
    ? {
        message: `The application is still working on ${data}.`,
        hint: ifUnderWay,
      }
    : explainSkip(
        shard,
        worker,
        shard.records.findIndex(({ Data }) => Data === data),
      );
  cloud.fail({ message: `${deed} too early. ${message}`, hint }, `${data} is handled first`, deed, [
    ...citeShard(shard),
    ...cloud.citeHandled(data),
    cloud.citeCurrent(),
  ]);
}

export function expectParentsDone(cloud: Cloud, worker: string, shard: Shard, data: string): void {
  // The set grows during the loop, so that it reaches every ancestor once.
  const line = new Set([shard]);
  for (const child of line)
    for (const parent of child.parents) {
      line.add(parent);
      const older = findUnhandled(cloud, parent.records);
      if (older === undefined) continue;
      cloud.fail(
        {
          message: `${worker} reads ${shard.id} before its ${shard.parents.includes(parent) ? 'parent' : 'ancestor'} ${parent.id} is read to the end.`,
          hint: parentHint(cloud.run, worker, child, parent),
        },
        `${older} of ${parent.id} is handled first`,
        `${worker} handles ${data} of ${shard.id}`,
        [...citeShard(parent), ...cloud.citeHandled(older), ...citeShard(shard), cloud.citeCurrent()],
      );
    }
}

/** Checks that the owner of a lease stays within one batch of its checkpoint, in both directions. */
export function expectNearCheckpoint(cloud: Cloud, worker: string, shard: Shard, position: number): void {
  const write = shard.requests.findLast(isWrite);
  if (write?.worker !== worker) return;
  const data = shard.records[position]!.Data;
  const ahead = position + 1 - positionOf(shard, write.lease!.checkpoint);
  if (ahead > PER_CALL)
    cloud.fail(
      explainUnsaved(shard, worker, ahead),
      `at most ${PER_CALL} records after the checkpoint`,
      `${data} is record ${ahead} after it`,
      [...citeShard(shard), ...cloud.citeHandled(data), cloud.citeCurrent()],
    );
  if (-ahead < PER_CALL) return;
  // A worker that has got its lease back may still finish a batch from before its pause.
  const fetch = shard.requests.findLastIndex(
    ({ worker: by, page }) => by === worker && page && page.from <= position && position < page.to,
  );
  if (shard.requests.slice(0, fetch).findLast(isWrite) === write)
    cloud.fail(
      explainRepeat(shard, worker, position),
      `${worker} continues after the checkpoint`,
      `it goes back ${1 - ahead} records`,
      [...citeShard(shard), ...cloud.citeHandled(data), cloud.citeCurrent()],
    );
}

function findUnhandled(cloud: Cloud, records: Shard['records']): string | undefined {
  const { now } = cloud.run;
  const done = new Set(cloud.handled.filter(({ until }) => until <= now).map(({ data }) => data));
  return records.find(({ Data }) => !done.has(Data))?.Data;
}
