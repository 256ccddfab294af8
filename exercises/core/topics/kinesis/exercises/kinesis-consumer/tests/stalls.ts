/** Explains what a worker has stopped doing: running, reading, renewing or taking over. */
import {
  checkpointOf,
  CONFLICT,
  EXPIRED,
  isWrite,
  findLastRequest,
  LEASE_LASTS,
  THROTTLED,
  type Diagnosis,
  type Run,
  type Request,
  type Shard,
} from './model.ts';

/** A worker that hasn't repeated a request for this long has probably given it up. */
const SILENCE = 3_000;
const READS = ['GetShardIterator', 'GetRecords'];

const RECOVERIES: Readonly<Record<string, string>> = {
  [THROTTLED]:
    'Any call can be throttled, any number of times. Does the worker handle that error at this call, and try again later?',
  [CONFLICT]:
    'Losing a lease, or the race for one, is normal. Handle that error from `put`: leave this shard alone, and go on.',
  [EXPIRED]: 'An expired iterator never works again. Drop it after this error, and get a new one from the checkpoint.',
};

export function recoveryFrom(error: string): string {
  return (
    RECOVERIES[error] ??
    'Check the arguments of this call. TRIM_HORIZON and SHARD_END aren’t sequence numbers, and a finished shard has no next iterator.'
  );
}

/** Finds the shard that holds this one up: its oldest unfinished ancestor, or else the shard itself. */
export function findBlockingShard(shard: Shard): Shard {
  const parent = shard.parents.find((each) => checkpointOf(each) !== 'SHARD_END');
  return parent ? findBlockingShard(parent) : shard;
}

export function explainUnread(run: Run, shard: Shard): Diagnosis {
  const last = shard.requests.findLast(isWrite) ?? shard.requests.findLast(({ page }) => page);
  if (!last || !run.awake.includes(last.worker)) return explainUntaken(run, shard);
  const { worker } = last;
  if (shard.requests.at(-1)!.at <= run.crashedAt && !shard.requests.some(({ page }) => page?.isEnd))
    return {
      message: `${worker} has restarted, and never goes back to ${shard.id}, whose lease still has its name.`,
      hint:
        shard.parents.length > 0
          ? 'A crash erases the worker’s memory. Does it learn from the lease table that this shard’s parents are finished?'
          : 'A crash erases the worker’s memory. What does it do with a lease that has its own name, but that it doesn’t remember taking?',
    };
  return detectOwnConflict(shard, worker) ?? explainIdle(run, shard, worker);
}

/** Detects that the worker's last write failed its condition, though no other worker has written the lease. */
export function detectOwnConflict(shard: Shard, worker: string): Diagnosis | undefined {
  const writeIndex = shard.requests.findLastIndex(isWrite);
  if (shard.requests[writeIndex]?.worker !== worker) return undefined;
  const failed = shard.requests.slice(writeIndex + 1).filter((each) => each.worker === worker && each.lease);
  const conflict = failed.find(({ refusal }) => refusal?.name === CONFLICT);
  if (!conflict) return undefined;
  return {
    message: `${worker} was the last to write the lease of ${shard.id}, yet its own \`put\` fails with ${conflict.refusal!.message}.`,
    hint:
      failed[0] === conflict
        ? 'Each write has to expect the counter of the write before it. Does the worker remember the new counter after every write, and can two of its writes overlap?'
        : 'The write before it was throttled, so it changed nothing. Does the worker advance its own copy of the counter before `put` has succeeded?',
  };
}

function explainIdle(run: Run, shard: Shard, worker: string): Diagnosis {
  const { id } = shard;
  const read = findLastRequest(shard, worker, ...READS);
  const last = findLastRequest(shard, worker, ...READS, 'PutItem')!;
  const end = shard.requests.find(({ page }) => page?.isEnd)?.page;
  if (findLastRequest(shard, worker, 'GetShardIterator')?.iteratorType === 'LATEST')
    return explainReadFromLatest(shard, worker);
  if (last.lease && last.refusal && run.now - last.at > SILENCE) return explainStuckRequest(run, last, id);
  if (end && checkpointOf(shard) !== 'SHARD_END') {
    const message = `${worker} has read ${id} to its end, but the checkpoint SHARD_END was never saved, so its children wait.`;
    if (shard.requests.some(({ lease }) => lease?.checkpoint === 'SHARD_END'))
      return {
        message,
        hint: 'The write of SHARD_END failed. Does the worker treat the shard as finished before that write has succeeded?',
      };
    return {
      message,
      hint: `The last batch had ${end.to - end.from || 'no'} records and no next iterator. Does the worker write SHARD_END to the lease table in that case?`,
    };
  }
  if (read?.refusal) return explainStuckRequest(run, read, id);
  const rival = shard.requests.findLast((each) => isWrite(each) && each.worker !== worker);
  if (!read || (rival && read.at < rival.at))
    return {
      message: `${worker} has taken the lease of ${id}, but hasn’t read the shard since.`,
      hint: 'What starts the reading once `put` has succeeded? Check for state that is left from an earlier lease.',
    };
  if (run.now - read.at <= SILENCE)
    return {
      message: `${worker} still reads ${id}, but these records haven’t reached the application.`,
      hint: 'Does the worker pass every record of a batch to `handle`, and continue after that batch within about half a second?',
    };
  const isEmpty = read.page && read.page.from === read.page.to;
  return {
    message: `${worker} hasn’t read ${id} for ${secondsSince(run, read)} seconds${isEmpty ? ', since an empty batch' : ''}, though no other worker has its lease.`,
    hint: run.requests.some((each) => each.worker === worker && each.wasHeld && each.at >= read.at)
      ? 'The worker was paused. If it gives up a shard then, can it take a lease again that still has its own name?'
      : 'A shard ends only when it has no next iterator. Follow the worker from its last read: does it leave its loop, skip this shard, or wait for something that never comes, such as a lock?',
  };
}

function explainUntaken(run: Run, shard: Shard): Diagnosis {
  const { id } = shard;
  const worker = run.awake[0]!;
  const latest = run.requests.findLast((each) => each.worker === worker);
  if (latest?.refusal && run.now - latest.at > SILENCE) return explainStuckRequest(run, latest, 'the stream');
  if (!run.requests.some((each) => each.worker === worker && each.listed?.includes(shard)))
    return {
      message: `${worker} hasn’t listed the shards since ${id} was created.`,
      hint: 'Splits and merges create shards while a worker runs. Does it call `listShards` again in later rounds?',
    };
  const write = shard.requests.findLast(isWrite);
  const attempt = findLastRequest(shard, worker, 'PutItem', ...READS);
  if (attempt?.refusal && (!write || attempt.at >= write.at + LEASE_LASTS))
    return explainStuckRequest(run, attempt, id);
  if (!write)
    return {
      message: `No worker tries to take ${id}, which has no lease and ${shard.parents.length > 0 ? 'whose parents are at SHARD_END' : 'no parents'}.`,
      hint: 'Look at how the worker decides that a shard is ready. A shard has up to two parents, and only the lease table knows which ones are finished, also after a crash.',
    };
  const counter = write.lease!.leaseCounter;
  const message = `The counter of ${id} has been ${counter} for ${secondsSince(run, write)} seconds, so its lease has expired, but ${worker} doesn’t take it.`;
  if ((findLastRequest(run, worker, 'Scan')?.at ?? 0) < write.at + LEASE_LASTS)
    return {
      message,
      hint: `${worker} hasn’t scanned the lease table since the lease ended. Does it scan in every round?`,
    };
  if (attempt)
    return {
      message,
      hint: `${worker} has lost this lease, or the race for it, before. Does it still remember the shard as lost, or as one that it is reading?`,
    };
  return {
    message,
    hint:
      counter > 127
        ? 'This lease was renewed many times. Does the worker compare large counters by value, and not by object identity?'
        : 'Look at the time that the worker remembers for each lease. Is it reset only when that lease’s counter changes, and compared with 10,000 ms?',
  };
}

function explainStuckRequest(run: Run, request: Request, subject: string): Diagnosis {
  const { name, message } = request.refusal!;
  const since =
    run.now - request.at > SILENCE ? ` It hasn’t tried again for ${secondsSince(run, request)} seconds.` : '';
  const hints: Readonly<Record<string, string>> = {
    [CONFLICT]: 'Does the worker try again with the counter from its latest scan as the expected one?',
    [THROTTLED]:
      'Throttling is temporary, and doesn’t mean that a lease is lost. Does this error end the work on the shard, with nothing to start it again?',
  };
  return {
    message: `The last ${request.action} of ${request.worker} for ${subject} failed with ${message}.${since}`,
    hint: hints[name] ?? recoveryFrom(name),
    requests: [request],
  };
}

export function explainReadFromLatest({ id }: Shard, worker: string): Diagnosis {
  return {
    message: `${worker} reads ${id} from LATEST, which skips the records that are already there.`,
    hint: 'Begin at TRIM_HORIZON, or after the checkpoint if there is one.',
  };
}

export function explainUnrenewed(run: Run, shard: Shard): Diagnosis {
  const write = shard.requests.findLast(isWrite)!;
  const { worker } = write;
  const conflict = detectOwnConflict(shard, worker);
  if (conflict) return conflict;
  const lapse = `${worker} is running, but hasn’t renewed the lease of ${shard.id} for ${secondsSince(run, write)} seconds`;
  const throttled = run.requests.filter(
    (each) => each.worker === worker && each.at > write.at - 1_000 && each.refusal?.name === THROTTLED,
  );
  const put = throttled.find(({ action, at }) => action === 'PutItem' && at > write.at);
  if (put)
    return {
      message: `${lapse}. A \`put\` was throttled ${secondsSince(run, put)} seconds ago, but the table has been working since.`,
      hint: 'A throttled `put` doesn’t mean that the lease is lost. Does the worker try again, or does this error end its renewals?',
      requests: [put],
    };
  if (throttled.length > 0)
    return {
      message: `${lapse}, while ${throttled.at(-1)!.action} was throttled.`,
      hint: 'A renewal needs only `put`, and must not depend on any other call. Does the error skip the renewal, or does a retry loop or a backoff hold it up?',
      requests: throttled.slice(-1),
    };
  const page = findLastRequest(shard, worker, 'GetRecords')?.page;
  return {
    message: `${lapse}${page && page.from === page.to ? ', while there was nothing to read' : ''}.`,
    hint: 'Does the worker write the lease even without a new checkpoint, and well before the ten seconds are over?',
  };
}

function secondsSince({ now }: Run, { at }: Request): number {
  return Math.round((now - at) / 1_000);
}
