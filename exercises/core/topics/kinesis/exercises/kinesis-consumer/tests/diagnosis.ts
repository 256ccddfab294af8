/** Explains a worker's wrong action by the requests that led up to it. */
import {
  checkpointOf,
  CONFLICT,
  isWrite,
  findLastRequest,
  LEASE_LASTS,
  PER_CALL,
  describeCheckpoint,
  positionOf,
  type Diagnosis,
  type Run,
  type Request,
  type Shard,
} from './model.ts';
import { explainReadFromLatest, detectOwnConflict } from './stalls.ts';

export function explainEarlyTakeover(run: Run, shard: Shard, worker: string): Diagnosis {
  const write = shard.requests.findLast(isWrite)!;
  return {
    message: `${worker} takes the lease of ${shard.id} only ${Math.round(run.now - write.at)} ms after ${write.worker} changed its counter. A lease expires after ten seconds without a change.`,
    hint: takeoverHint(run, shard, worker),
  };
}

function takeoverHint({ now, requests }: Run, shard: Shard, worker: string): string {
  const own = requests.filter((each) => each.worker === worker);
  const put = findLastRequest(shard, worker, 'PutItem');
  const age = now - shard.requests.findLast(isWrite)!.at;
  if (put?.refusal?.name === CONFLICT && now - put.at < 400)
    return 'Its previous `put` had just failed its condition. That means another worker has the lease: does it retry with the new counter instead of waiting ten seconds?';
  if (own.some(({ wasHeld, at }) => wasHeld && now - at < LEASE_LASTS))
    return `${worker} was paused shortly before. Does it go by an old clock reading, or by what it remembers about the lease or its owner? Every new counter gets ten seconds, from the scan that returns it.`;
  if (age > 2_000)
    return 'Does the worker wait a full 10,000 ms, counted from when a scan first returned this counter?';
  if (shard.requests.some((each) => isWrite(each) && each.worker === worker))
    return `${worker} has had this lease before. What does it still remember about the lease or its owner? Each new counter starts the ten seconds again.`;
  const watched = Math.round(now - (own[0]?.at ?? now));
  return watched < LEASE_LASTS
    ? `${worker} has only been running for ${watched} ms. When does its timer start for a lease that it sees for the first time, and does it wait 10,000 ms?`
    : 'The owner has been renewing all along. Does the worker restart its timer for this lease each time that it sees a new counter?';
}

export function explainMissingLease(shard: Shard, worker: string, data: string): Diagnosis {
  const refusal = findLastRequest(shard, worker, 'PutItem')?.refusal;
  const deed = `${worker} handles ${data} of ${shard.id}`;
  if (!refusal)
    return {
      message: `${deed} without having the lease.`,
      hint: 'Does the worker wait until its own `put` has succeeded before it reads a shard?',
    };
  const message = `${deed}, though its write of the lease failed with ${refusal.name}.`;
  if (shard.requests.some((each) => isWrite(each) && each.worker === worker))
    return {
      message: `${message} Another worker has taken over.`,
      hint: 'When a renewal or a checkpoint fails its condition, the lease is lost. Does the worker then drop the shard, including records that it has already fetched?',
    };
  return {
    message,
    hint: 'A failed `put` has written nothing. Does the worker count the shard as its own even after this error?',
  };
}

/** @param position the position in the shard of the record that is handled again */
export function explainRepeat(shard: Shard, worker: string, position: number): Diagnosis {
  const deed = `${worker} handles ${shard.records[position]!.Data} of ${shard.id} again`;
  const write = shard.requests.findLast(isWrite);
  if (!write)
    return {
      message: `${deed}, and the lease table has no checkpoint for that shard.`,
      hint: 'Only the lease table survives a crash. Save the last sequence number there after each batch, and continue after it.',
    };
  if (write.worker !== worker)
    return {
      message: `${deed}, while ${write.worker} has the lease.`,
      hint: 'A worker learns of a lost lease when its `put` fails. Does it write the lease between any two batches, and stop if that fails?',
    };
  const { checkpoint } = write.lease!;
  if (position >= positionOf(shard, checkpoint))
    return (
      explainLastRewind(shard, position) ??
      detectOwnConflict(shard, worker) ?? {
        message: `${deed}, and the checkpoint is still ${describeCheckpoint(shard, checkpoint)}.`,
        hint: 'Is the checkpoint the last record of the batch, and is it saved before the worker starts another read of this shard?',
      }
    );
  return {
    message: `${deed}, though the checkpoint in the table is already ${describeCheckpoint(shard, checkpoint)}.`,
    hint: iteratorHint(shard, worker),
  };
}

function iteratorHint(shard: Shard, worker: string): string {
  const iterator = findLastRequest(shard, worker, 'GetShardIterator');
  const iteratorIndex = shard.requests.lastIndexOf(iterator!);
  const since = shard.requests.slice(iteratorIndex + 1);
  if (since.some((each) => isWrite(each) && each.worker !== worker))
    return 'It still uses an iterator from before another worker had the shard. Drop the iterator with the lease, and get a new one from the checkpoint.';
  const starts = since.flatMap(({ page }) => (page && page.to > page.from ? [page.from] : []));
  if (new Set(starts).size < starts.length)
    return 'It has read the same batch twice. Does it go on with the next iterator, and does only one loop read each shard?';
  const error = shard.requests
    .slice(0, iteratorIndex)
    .findLast((each) => each.worker === worker && !each.lease)?.refusal;
  const start = iterator?.iteratorType === 'TRIM_HORIZON' ? 'TRIM_HORIZON' : 'an older sequence number';
  return `${error ? `After ${error.name}, it` : 'It'} asked for an iterator at ${start}. Does every new iterator start from the latest checkpoint?`;
}

/** @param previous the write whose checkpoint was further ahead */
export function explainRewind(shard: Shard, previous: Request, worker: string, checkpoint: string): Diagnosis {
  return {
    message: `${worker} moves the checkpoint of ${shard.id} back from ${describeCheckpoint(shard, previous.lease!.checkpoint)} to ${describeCheckpoint(shard, checkpoint)}.`,
    hint:
      previous.worker === worker
        ? 'Which checkpoint does the worker write when it renews its lease, or retakes it after a restart? It has to be the latest one.'
        : 'This write takes over the lease. Does it keep the checkpoint from the latest scan?',
  };
}

/** Explains the checkpoint's latest step back, unless the record at this position is too far on to be affected. */
function explainLastRewind(shard: Shard, position: number): Diagnosis | undefined {
  const writes = shard.requests.filter(isWrite);
  const covered = writes.map(({ lease }) => positionOf(shard, lease!.checkpoint));
  const index = covered.findLastIndex((count, each) => count > (covered[each + 1] ?? Infinity));
  if (index < 0 || position >= covered[index]! + PER_CALL) return undefined;
  const { worker, lease } = writes[index + 1]!;
  return explainRewind(shard, writes[index]!, worker, lease!.checkpoint);
}

export function explainUnsaved(shard: Shard, worker: string, unsaved: number): Diagnosis {
  const checkpoint = checkpointOf(shard)!;
  const message = `${worker} is ${unsaved} records past the saved checkpoint of ${shard.id} (${describeCheckpoint(shard, checkpoint)}). A crash may repeat ${PER_CALL} at most.`;
  const saved = positionOf(shard, checkpoint);
  const hasFailed = shard.requests.some(
    (each) => each.worker === worker && each.refusal && each.lease && positionOf(shard, each.lease.checkpoint) > saved,
  );
  return (
    explainLastRewind(shard, saved + unsaved - 1) ??
    detectOwnConflict(shard, worker) ?? {
      message,
      hint: hasFailed
        ? 'The write of a newer checkpoint was refused, and the worker went on to the next batch. Repeat a throttled `put` first, or read again from the saved checkpoint.'
        : 'Does the worker save the sequence number of the last record after every batch, however small, before it handles the next one?',
    }
  );
}

/** @param position the position in the shard of a record that the application never received */
export function explainSkip(shard: Shard, worker: string, position: number): Diagnosis {
  if (findLastRequest(shard, worker, 'GetShardIterator')?.iteratorType === 'LATEST')
    return explainReadFromLatest(shard, worker);
  const data = shard.records[position]!.Data;
  const fetch = shard.requests.findLastIndex(({ page }) => page && page.from <= position && position < page.to);
  if (fetch < 0)
    return {
      message: `${worker} has never fetched ${data} from ${shard.id}.`,
      hint: 'Does each shard have its own position? A new shard begins at TRIM_HORIZON, and a closed one ends only when it has no next iterator.',
    };
  const message = `${data} was fetched, but hasn’t been passed to the application.`;
  const [read, ...since] = shard.requests.slice(fetch);
  const failed = since.find((each) => each.worker === worker && each.refusal);
  if (failed)
    return {
      message,
      hint: `${failed.action} failed in between. Does the worker keep the next iterator even when an error makes it drop the batch?`,
    };
  return {
    message,
    hint: read!.page!.isEnd
      ? 'The last batch of a closed shard can have records, too. Does the worker handle them before it saves SHARD_END?'
      : 'Does the worker handle every record of a batch, in order, before it saves the checkpoint?',
  };
}

/** @param parent a parent shard that still has unhandled records */
export function parentHint(run: Run, worker: string, child: Shard, parent: Shard): string {
  const scannedAt = findLastRequest(run, worker, 'Scan')?.at ?? Infinity;
  if (!parent.requests.some((each) => isWrite(each) && each.at <= scannedAt))
    return `${parent.id} had no lease at the last scan. Does the worker take a parent without a lease for a finished one?`;
  if (child.parents.some((each) => checkpointOf(each) === 'SHARD_END'))
    return 'Only one parent of this merged shard is finished. Does the worker require SHARD_END of both ParentShardId and AdjacentParentShardId?';
  return `The checkpoint of ${parent.id} isn’t SHARD_END yet. Does the worker check that in the lease table before it starts a child, whoever has the parent’s lease?`;
}
