/** Explains a wrong answer of isHeld(), by comparing it with what S3 has stored. */
import { explainGivenUp, explainOtherDuration, type Cause, type Run } from './diagnosis.ts';
import { isWrite, methodOf, type Request } from './log.ts';

export function explainTwoHolders(run: Run, holders: readonly string[]): Cause {
  const unfounded = holders.map((holder) => explainUnfounded(run, holder)).find(Boolean);
  if (unfounded) return unfounded;
  const { log } = run;
  const writeIndex = Math.min(...holders.map((holder) => log.stored.indexOf(log.storedBy(holder)!)));
  return explainOverwritten(run, log.stored[writeIndex]!, log.stored[writeIndex + 1]!);
}

/** Explains why a worker has no lease to rely on, whatever the others have done. */
export function explainUnfounded(run: Run, worker: string): Cause | undefined {
  const { log, now } = run;
  const release = log.releaseOf(worker);
  if (release) {
    const isRenewed = log.requests.some(
      ({ owner, during, answeredAt }) =>
        owner === worker && during[0]?.method === 'renew' && answeredAt > release.at && answeredAt <= now,
    );
    return isRenewed
      ? {
          observed: `${worker} has called release(), and S3 answered its renew() after that.`,
          requests: [log.requests.findLast(({ owner, during }) => owner === worker && during[0]?.method === 'renew')],
          hint: 'Does renew() check again after each wait whether release() was called, before it records the lease as held?',
        }
      : {
          observed: `${worker} has called release().`,
          hint: 'Does release() forget the lease first, before it waits for anything, and does it stay forgotten?',
        };
  }
  const stored = log.storedBy(worker);
  const lease = stored && methodOf(stored) !== 'release' ? stored : undefined;
  if (lease && now - lease.sentAt < lease.duration) return undefined;
  const attempt = log.requests.findLast((each) => each.owner === worker && isWrite(each));
  const isSameCall = attempt?.during[0] === lease?.during[0];
  if (attempt && attempt !== stored && !isSameCall) return explainUnconfirmed(run, attempt);
  if (lease) return explainOverdue(run, lease);
  return {
    observed: `${worker} hasn’t written a lease.`,
    hint: 'Does the worker count a lease as its own only if it is the owner?',
  };
}

function explainUnconfirmed({ log, now }: Run, attempt: Request): Cause {
  const method = methodOf(attempt) ?? 'acquire';
  const observed = `S3 hasn’t stored the write of ${attempt.owner} in ${method}()`;
  if (attempt.answeredAt > now || attempt.during.some(({ call }) => call?.state === 'pending'))
    return {
      observed: `${observed}, and that call is still running.`,
      hint: `Does ${method}() record the new expiry time before S3 has confirmed the write?`,
    };
  const hasRead = log.requests.findLast(({ owner }) => owner === attempt.owner) !== attempt;
  return {
    observed: `${observed}: it failed with ${attempt.error}.`,
    hint: hasRead
      ? 'The worker then read the object. Does it take that for its own write? Another worker can have the same token, and its own older lease has the same owner.'
      : `Does ${method}() count the lease as held after this error? Only a confirmed write, or a read that shows it, proves that.`,
  };
}

function explainOverdue({ log, now }: Run, lease: Request): Cause {
  const { owner, duration, sentAt, answeredAt } = lease;
  const method = methodOf(lease) ?? 'acquire';
  const observed = `${owner} sent its last stored lease of ${duration} ms ${Math.round(now - sentAt)} ms ago, so that lease has expired.`;
  if (!lease.error && now - answeredAt < duration)
    return {
      observed,
      hint: `The response took ${Math.round(answeredAt - sentAt)} ms. Does ${method}() count the lease from the response? Use the expiry time that it wrote into the object.`,
    };
  const read = log.requests.findLast((each) => each.owner === owner && !isWrite(each) && each.sentAt > sentAt);
  if (read)
    return {
      observed,
      hint: 'The worker has read the object since. When it finds its own lease, does it keep the stored expiry time, or count a new duration from now?',
      requests: [read],
    };
  if (method === 'renew')
    return {
      observed,
      hint: 'That was a renewal. Does it count the duration from now, or add it to the old expiry time?',
    };
  return {
    observed,
    hint: 'Does isHeld() compare the clock with the expiry time, and does that time come from the duration from the options, in milliseconds?',
  };
}

/** Explains why a write has replaced a lease that was still running. */
export function explainOverwritten(run: Run, lease: Request, write: Request): Cause {
  const cause = findCauseOfOverwrite(run, lease, write);
  const read = run.log.requests.find(({ owner, found }) => owner === write.owner && found === lease);
  return { ...cause, requests: [...(cause.requests ?? []), lease, read, write] };
}

function findCauseOfOverwrite({ log }: Run, lease: Request, write: Request): Cause {
  const method = methodOf(write) ?? 'acquire';
  const deed = `${method}() of ${write.owner} has overwritten the running lease of ${lease.owner}`;
  if (!write.condition)
    return {
      observed: `${deed}, with a ${write.command} that has no condition.`,
      hint: 'Another worker can write at any time. Make every write conditional: on the ETag that you saw, or on there being no object.',
    };
  const outdated = write.during
    .flatMap((operation) => log.requestsOf(operation))
    .findLast(({ found, event }) => found !== undefined && found !== lease && event!.index < write.event!.index);
  if (outdated && method === 'acquire')
    return {
      observed: `${deed}, after it had read the object again and got that lease’s ETag.`,
      hint: 'When acquire() reads a new ETag, does it check again whether the lock is free? The decision and the ETag have to come from the same read.',
      requests: [outdated],
    };
  if (method !== 'acquire')
    return {
      observed: `${deed}, using that lease’s ETag.`,
      hint: `After every read, does ${method}() check that the lease in the object is still its own?`,
    };
  const observed = `${deed}, ${Math.round(write.sentAt - lease.sentAt)} ms into its ${lease.duration} ms.`;
  const mismatch = explainOtherDuration(observed, lease, write);
  if (mismatch) return mismatch;
  const writer = methodOf(lease) ?? method;
  if (writer === 'renew' || lease.sentAt - (lease.during[0]?.at ?? 0) > 100)
    return {
      observed,
      hint: `Does ${writer}() write the same expiry time into the object that the holder relies on, computed anew for each attempt?`,
    };
  return {
    observed,
    hint: 'How does acquire() decide that a lease has expired? It has to use the same expiry time as the holder’s isHeld().',
  };
}

export function explainNotHeld(run: Run, worker: string): Cause {
  const { log, now } = run;
  const operation = log.last(worker, 'acquire', 'renew')!;
  const { method } = operation;
  if (operation.call?.state === 'pending')
    return {
      observed: `Its ${method}() is still running.`,
      hint: 'The old lease lasts until it expires. Does the worker drop it while it waits, or after an error?',
    };
  const requests = log.requestsOf(operation);
  const lease = log.stored.findLast((write) => requests.includes(write));
  if (!lease)
    return (
      explainGivenUp(run, operation) ?? {
        observed: `Its ${method}() has stored no new lease.`,
        hint: `Does ${method}() report success for an earlier lease of its own, without writing a new expiry time?`,
      }
    );
  const observed = `Its duration is ${lease.duration} ms, and ${method}() stored the lease ${Math.round(now - lease.sentAt)} ms ago`;
  if (lease.error)
    return {
      observed: `${observed}, but the response was lost.`,
      hint: `When ${method}() finds that its write has succeeded after all, does it record that lease and its expiry time for isHeld()?`,
    };
  if (now - operation.at >= lease.duration)
    return {
      observed: `${observed}, after trying for ${Math.round(lease.sentAt - operation.at)} ms.`,
      hint: 'Is the expiry time computed once, before the retries? Read the clock right before each write.',
    };
  if (method === 'acquire' && log.last(worker, 'release'))
    return {
      observed: `${observed}.`,
      hint: 'This worker has called release() before. Does acquire() reset what release() has set?',
    };
  return {
    observed: `${observed}.`,
    hint: `Does ${method}() record the new expiry time, a full duration from now, and does isHeld() compare the clock with it?`,
  };
}
