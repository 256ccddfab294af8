/** The workers' calls and their requests to S3. What the object says is up to the learner, so only these are evidence. */
import type { Call, RecordedEvent } from 'dsim/grading';

export type Method = 'acquire' | 'renew' | 'release';

export interface Operation {
  readonly owner: string;
  readonly method: Method;
  readonly at: number;
  /** How many requests came before this operation. */
  readonly from: number;
  /** The call of the method, which is undefined until the method first waits. */
  call?: Call;
}

export interface Request {
  readonly event: RecordedEvent | undefined;
  readonly owner: string;
  /** How long a lease of this worker lasts. */
  readonly duration: number;
  readonly command: string;
  readonly condition: 'IfMatch' | 'IfNoneMatch' | undefined;
  readonly sentAt: number;
  /** The worker's calls that were running. A release can overlap with a renewal. */
  readonly during: readonly Operation[];
  answeredAt: number;
  /** The name of the error that the worker gets. */
  error?: string;
  /** For a read that S3 has carried out: the write whose content it found, or null if there was no object. */
  found?: Request | null;
}

export class Log {
  readonly operations: Operation[] = [];
  readonly requests: Request[] = [];
  /** The writes that S3 has carried out, in that order. */
  readonly stored: Request[] = [];

  running(worker: string): readonly Operation[] {
    return this.operations.filter(({ owner, call }) => owner === worker && (!call || call.state === 'pending'));
  }

  last(worker: string, ...methods: readonly Method[]): Operation | undefined {
    return this.operations.findLast(({ owner, method }) => owner === worker && methods.includes(method));
  }

  /** The worker's release, unless it has called acquire() since. */
  releaseOf(worker: string): Operation | undefined {
    const acquired = this.operations.lastIndexOf(this.last(worker, 'acquire')!);
    return this.operations.slice(acquired + 1).find(({ owner, method }) => owner === worker && method === 'release');
  }

  requestsOf(operation: Operation): readonly Request[] {
    return this.requests.slice(operation.from).filter(({ during }) => during.includes(operation));
  }

  storedBy(worker: string): Request | undefined {
    return this.stored.findLast(({ owner }) => owner === worker);
  }
}

export function isWrite({ command }: Request): boolean {
  return command !== 'GetObject';
}

export function methodOf({ during }: Request): Method | undefined {
  return during.at(-1)?.method;
}
