/** Cites the few requests that a failure rests on. Workers poll all the time, so most of theirs say nothing. */
import type { Evidence } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { describeCheckpoint, isWrite, type Request, type Shard } from './model.ts';

/**
 * Cites the last write of a shard's lease and that of the owner before, its last batch, its last failed request since
 * that write, and an iterator that ignores the checkpoint.
 * @param before the index of the event at which to stop
 */
export function citeShard(shard: Shard, before = Infinity): Evidence[] {
  const requests = shard.requests.filter(({ event }) => event.index < before);
  const write = requests.findLast(isWrite);
  const iterator = requests.findLast(({ iteratorType, refusal }) => iteratorType && !refusal);
  const saved = requests.slice(0, requests.indexOf(iterator!) + 1).findLast(isWrite)?.lease?.checkpoint;
  const isFromStart = iterator?.iteratorType === 'TRIM_HORIZON' && saved !== undefined && saved !== 'TRIM_HORIZON';
  return [
    requests.findLast((each) => isWrite(each) && each.worker !== write?.worker),
    write,
    isFromStart || iterator?.iteratorType === 'LATEST' ? iterator : undefined,
    requests.findLast(({ page }) => page),
    requests.slice(write ? requests.indexOf(write) : 0).findLast(({ refusal }) => refusal),
  ].flatMap((request) => (request ? citeRequest(request, shard) : []));
}

/** A paused worker's request takes effect only when the worker resumes, which is where its response is. */
export function citeRequest(request: Request, shard?: Shard): Evidence {
  const { event, wasHeld } = request;
  return cite.context(wasHeld ? (event.end ?? event) : event, describe(request, shard));
}

function describe({ action, refusal, lease, page, iteratorType }: Request, shard: Shard | undefined): string {
  if (refusal) return `failed with ${refusal.name}`;
  if (!shard) return `the last ${action}`;
  if (lease) return `wrote counter ${lease.leaseCounter}, checkpoint ${describeCheckpoint(shard, lease.checkpoint)}`;
  if (!page) return `got an iterator at ${iteratorType}`;
  const [first, last] = [shard.records[page.from]?.Data, shard.records[page.to - 1]?.Data];
  const records = page.from === page.to ? 'no records' : first === last ? first : `${first} through ${last}`;
  return `fetched ${records} from ${shard.id}${page.isEnd ? ', which ends there' : ''}`;
}
