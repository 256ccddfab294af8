/** Explains why a worker doesn't get, keep or free the lock. */
import { isWrite, methodOf, type Log, type Operation, type Request } from './log.ts';

export interface Run {
  readonly log: Log;
  readonly now: number;
}

export interface Cause {
  /** What the code did, as a sentence. */
  readonly observed: string;
  readonly hint: string;
  /** The requests that show the cause, besides those of the call that failed the check. */
  readonly requests?: readonly (Request | undefined)[];
}

const MEANINGS: Readonly<Record<string, string>> = {
  SlowDown: 'SlowDown says nothing about the lock, and nothing was written. Is this request retried after that error?',
  ConditionalRequestConflict:
    'A conflict (409) means that nothing was written, not that another worker has the lock. Read the object, and try again.',
  TimeoutError:
    'After a timeout, the request may or may not have been carried out. Does the method read the object to find out, and try again?',
  PreconditionFailed:
    'A failed precondition only says that the object has changed. Read it again to see who has the lock.',
  NoSuchKey: 'Without an object, the lock is free. Create the object on the condition that it doesn’t exist.',
};

/** Explains a call whose last request, or else last write, has failed. */
export function explainGivenUp({ log, now }: Run, operation: Operation): Cause | undefined {
  const { method, owner } = operation;
  const requests = log.requestsOf(operation).filter(({ answeredAt }) => answeredAt <= now);
  const last = requests.at(-1);
  const failed = last?.error && last.error !== 'NoSuchKey' ? last : (requests.findLast(isWrite) ?? last);
  if (!failed?.error) return undefined;
  const failure = `its ${failed.command} failed with ${failed.error}`;
  const times = requests.filter(({ error, command }) => error === failed.error && command === failed.command).length;
  const current = log.stored.at(-1);
  if (failed.error === 'PreconditionFailed' && current?.owner === owner)
    return {
      observed: `${method}() stopped after ${failure}, but the worker’s own write had changed the object.`,
      hint: ownChangeHint(current, operation),
    };
  if (failed.error === 'PreconditionFailed' && failed.condition === 'IfNoneMatch')
    return {
      observed: `${method}() tried to create the object, which already exists.`,
      hint: requests.some((each) => !isWrite(each) && each.error && each.error !== 'NoSuchKey')
        ? 'Its read had failed. Only NoSuchKey means that there is no object: retry after other errors.'
        : 'Read the object. If its lease has expired, replace it on the condition that its ETag still matches.',
    };
  if (times > 1)
    return {
      observed: `${method}() stopped after ${failure} ${times} times.`,
      hint: 'Is there a limit on the attempts or on their time? Keep trying until S3 answers.',
    };
  if (failed === last) return { observed: `${method}() stopped after ${failure}.`, hint: MEANINGS[failed.error]! };
  if (failed === current)
    return {
      observed: `S3 stored the write of ${method}(), but the response was lost. It then read its own lease.`,
      hint: `Does ${method}() recognize its own lease by the owner, and count that as a success?`,
    };
  return {
    observed: `After ${failure} and stored nothing, ${method}() read the object, but didn’t write again.`,
    hint: 'The object still holds what was there before. Does the method tell that from its new write, and try again?',
  };
}

function ownChangeHint(write: Request, operation: Operation): string {
  if (write.error)
    return 'The response to that write was lost, so the ETag is outdated. After a failed precondition, read the object and check whether the lease is still yours.';
  if (write.answeredAt > operation.at)
    return 'A renewal was still under way. After a failed precondition, read the object, and try again if the lease is still yours.';
  return `Every write changes the ETag. Does ${methodOf(write) ?? 'acquire'}() remember the new one?`;
}

export function explainRefused(run: Run, worker: string): Cause {
  const { log, now } = run;
  const operation = log.last(worker, 'acquire')!;
  const current = log.stored.at(-1);
  const givenUp = explainGivenUp(run, operation);
  if (givenUp) return givenUp;
  if (!current || log.requestsOf(operation).length === 0)
    return {
      observed: 'It sent no request to S3.',
      hint: 'What does acquire() remember from earlier calls? It may refuse only if S3 shows another worker’s lease.',
    };
  const release = log.releaseOf(current.owner);
  if (release) return { ...explainNotFree(run, release), requests: log.requestsOf(release).slice(-2) };
  if (current.owner === worker)
    return {
      observed: 'The worker wrote the current object itself.',
      hint: 'Does acquire() check whose lease it has found? Only another worker’s running lease is a reason to refuse.',
    };
  const observed = `${current.owner} wrote the last lease ${Math.round(now - current.sentAt)} ms ago, and its leases last ${current.duration} ms.`;
  const mismatch = explainOtherDuration(observed, current, log.requestsOf(operation)[0]!);
  if (mismatch) return mismatch;
  return methodOf(current) === 'renew'
    ? {
        observed,
        hint: 'That was a renewal. Does it count the duration from now, or add it to the old expiry time?',
      }
    : {
        observed,
        hint: 'Does acquire() store when the lease ends, by the duration from the options, and compare that with the current time on each attempt?',
      };
}

/** Explains why a worker has misjudged the end of a lease, if its own duration differs from the holder's. */
export function explainOtherDuration(observed: string, lease: Request, rival: Request): Cause | undefined {
  if (rival.duration === lease.duration) return undefined;
  return {
    observed: `${observed} ${rival.owner} has a duration of ${rival.duration} ms.`,
    hint: 'Does acquire() judge another worker’s lease by its own duration? The object has to say when the holder’s lease ends.',
  };
}

function explainNotFree(run: Run, release: Operation): Cause {
  const { log } = run;

  const current = log.stored.at(-1)!;
  const requests = log.requestsOf(release);
  const stored = log.stored.filter((write) => requests.includes(write));
  if (current.during[0]?.method === 'renew' && stored.some((write) => write !== current))
    return {
      observed: `${release.owner} has released the lock, but wrote the object once more during renew().`,
      hint: 'Does renew() check before each write, also in a retry, that release() hasn’t been called? And is that write conditional?',
    };
  const givenUp = explainGivenUp(run, release);
  if (givenUp) return givenUp;
  if (stored.length === 0)
    return {
      observed: `release() of ${release.owner} returned without having changed the object.`,
      hint: 'Other workers only see S3. What makes release() skip its write, or return before it is done?',
    };
  return {
    observed: `${release.owner} wrote the object during release(), but acquire() doesn’t treat the lock as free.`,
    hint: 'Compare what release() writes with what acquire() checks. Has the lease in it expired?',
  };
}

export function explainNotRenewed(run: Run, worker: string): Cause {
  const { log } = run;
  const operation = log.last(worker, 'renew')!;
  return (
    explainGivenUp(run, operation) ?? {
      observed: log.requestsOf(operation).some(isWrite) ? 'S3 has confirmed its write.' : 'It didn’t try to write.',
      hint: log.last(worker, 'release')
        ? 'This worker has called release() for an earlier lease. Does acquire() reset what release() has set?'
        : 'How does renew() decide that the lease is still this worker’s? Is what it compares updated after every write?',
    }
  );
}

export function explainLowToken({ log }: Run, worker: string): Cause {
  const method = 'acquire';
  const operation = log.last(worker, method)!;
  const writeIndex = log.stored.findLastIndex(({ during }) => during.includes(operation));
  const previous = log.stored[writeIndex - 1];
  if (writeIndex < 0)
    return {
      observed: 'This call has stored no new lease.',
      hint: 'Does acquire() return the token of a lease that it finds or remembers, without checking that it is its own and still running?',
    };
  if (previous?.command === 'DeleteObject')
    return {
      observed: 'The object was deleted, and the last token with it.',
      hint: 'Keep the object with its token, and mark the lease as expired.',
    };
  if (!log.stored[writeIndex]!.condition && previous)
    return {
      observed: 'It overwrote the object without a condition.',
      hint: 'Read the object first. If the lock is free, write the next token, on the condition that the object hasn’t changed.',
    };
  if (previous?.owner === worker && methodOf(previous) !== 'release')
    return {
      observed: 'It replaced an earlier lease of its own.',
      hint: 'Does acquire() keep the token when the owner is the same? Once a lease has expired, the next one needs a new fencing token.',
    };
  if (log.requestsOf(operation).some(({ error }) => error && error !== 'NoSuchKey'))
    return {
      observed: 'An earlier attempt of this call had failed.',
      hint: 'Does each attempt compute its token from the object that it has just read?',
    };
  const writer = previous && methodOf(previous);
  if (writer && writer !== method)
    return {
      observed: `It replaced what ${writer}() had written.`,
      hint: `Does ${writer}() keep the token in the object, and does acquire() count on from there?`,
    };
  return {
    observed: 'It replaced another worker’s lease.',
    hint: 'Is the new token the one in the object plus one? A counter in the worker’s memory doesn’t know the others’ tokens.',
  };
}

export function explainStuck({ log }: Run, operation: Operation): Cause {
  const recent = log.requestsOf(operation).slice(-4);
  const failed = recent.findLast(({ error }) => error);
  if (recent.length < 4)
    return {
      observed: 'It isn’t waiting for S3.',
      hint: 'Does it wait for a flag or a lock that another call never gives back?',
    };
  if (!failed)
    return {
      observed: 'It keeps sending requests, and S3 answers them.',
      hint: 'Which state of the object ends its loop?',
    };
  return {
    observed: `Its ${failed.command} keeps failing with ${failed.error}.`,
    hint:
      failed.error === 'PreconditionFailed'
        ? 'The same condition will never hold again. Does each attempt read the object, decide again, and use the new ETag?'
        : MEANINGS[failed.error!]!,
  };
}
