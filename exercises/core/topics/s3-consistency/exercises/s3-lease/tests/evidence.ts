/** Cites the calls and the requests to S3 that a failure rests on. */
import type { Call, Evidence } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { isWrite, methodOf, type Log, type Operation, type Request } from './log.ts';

export function citeRequests(log: Log, requests: readonly (Request | undefined)[]): Evidence[] {
  return requests.flatMap((request) => (request ? cite.context(request.event, describe(log, request)) : []));
}

/** Cites how a call ended, its last read and its last write, and the last write of any other call before its end. */
export function citeOperation(log: Log, operation: Operation, remark: string): Evidence[] {
  const requests = log.requestsOf(operation);
  const { event } = operation.call!;
  const other = log.stored.findLast(
    (write) => !requests.includes(write) && write.event!.index < (event?.end?.index ?? Infinity),
  );
  return [
    ...citeRequests(log, [other, requests.findLast((each) => !isWrite(each)), requests.findLast(isWrite)]),
    cite.plain(event),
    cite.failure(event?.end ?? event, remark),
  ];
}

/** Cites a call of isHeld(), with the worker's last stored write, its last attempt at one, and its release. */
export function citeBelief(log: Log, worker: string, isHeld: Call): Evidence[] {
  const attempt = log.requests.findLast((each) => each.owner === worker && isWrite(each));
  return [
    ...citeRequests(log, [log.storedBy(worker), attempt]),
    cite.context(log.releaseOf(worker)?.call?.event, 'gives up the lock'),
    cite.failure(isHeld.event, isHeld.value ? 'acts as the holder' : 'doesn’t act as the holder'),
  ];
}

function describe(log: Log, request: Request): string {
  const { found, command, event } = request;
  const error = event?.end && request.error;
  if (log.stored.includes(request)) {
    const isRelease = methodOf(request) === 'release';
    const effect = isRelease ? 'wrote the object during release()' : 'stored its lease';
    return `${command === 'DeleteObject' ? 'deleted the object' : effect}${error ? ', but timed out' : ''}`;
  }
  if (error === 'NoSuchKey') return 'found no object';
  if (error) return `failed with ${error}`;
  return found ? `read what ${found.owner} had written` : 'has no response yet';
}
