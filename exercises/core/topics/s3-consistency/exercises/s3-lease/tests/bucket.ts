/** The S3 bucket that the learner's locks live in. */
import type { Grading, LearnerObject, Ref } from 'dsim/grading';
import { cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import { Log, type Request } from './log.ts';

interface Input {
  readonly Key: string;
  readonly Body?: string;
  readonly IfMatch?: string;
  readonly IfNoneMatch?: string;
}

/**
 * What becomes of a request: `unanswered` is carried out, and `lost` is not. Other requests overtake one that is `slow`,
 * and the response to `late` takes longer than a lease lasts.
 */
export type Fate = 'answered' | 'unanswered' | 'lost' | 'conflict' | 'busy' | 'slow' | 'late';

type Response = { readonly value: unknown } | { readonly error: string };

/** What becomes of a worker's next requests, and of those among them that write. All further ones are answered. */
export interface Plan {
  readonly requests?: readonly Fate[];
  readonly writes?: readonly Fate[];
}

export const LEASE = 2_000;
const KEY = 'jobs/nightly';
const TIMEOUT = 300;
const SLOW = 150;
const LATE = LEASE + 500;
const CONDITIONS = ['IfMatch', 'IfNoneMatch'] as const;
const NO_RESPONSE: Response = { error: 'TimeoutError: no response.' };
const NO_SUCH_KEY: Response = { error: 'NoSuchKey: the specified key does not exist.' };

export class Bucket {
  readonly log = new Log();
  readonly duration: number;
  /** How long a response takes. */
  latency: () => number = () => 20;
  /** The fate of a request that no plan covers. */
  fateOf = (): Fate => 'answered';
  /** Which requests S3 refuses, and until when. It answers that it is busy, unless `fate` says otherwise. */
  outage: { readonly of: 'requests' | 'writes'; readonly until: number; readonly fate?: Fate } = {
    of: 'requests',
    until: 0,
  };
  private readonly t: Grading;
  private readonly objects = new Map<string, string>();
  /** For each key, the time until which another write is under way. */
  private readonly busyUntil = new Map<string, number>();
  private readonly plans = new Map<string, { readonly requests: Fate[]; readonly writes: Fate[] }>();
  /** The workers that have written. No other worker can hold the lock. */
  private readonly writers = new Set<string>();
  /** The times at which the pending responses reach the workers. */
  private responses: number[] = [];
  /** Slow requests that haven't reached S3 yet, oldest first. */
  private readonly underWay: { readonly until: number; readonly arrive: () => void }[] = [];

  /** @param duration how long a lease lasts, unless its worker has a duration of its own */
  constructor(t: Grading, duration = LEASE) {
    this.t = t;
    this.duration = duration;
  }

  /** Creates a worker's lock, in a process of its own. */
  worker(owner: string, duration = this.duration): LearnerObject {
    return this.t.learner.create('S3Lease', this.send(owner, duration), { key: KEY, owner, duration }).named(owner);
  }

  plan(owner: string, { requests = [], writes = [] }: Plan): void {
    this.plans.set(owner, { requests: [...requests], writes: [...writes] });
  }

  hasWritten(owner: string): boolean {
    return this.writers.has(owner);
  }

  /** Carries out the slow requests that have reached S3 by now. */
  receive(): void {
    while (this.underWay[0] && this.underWay[0].until <= this.t.now) this.underWay.shift()!.arrive();
  }

  /** Whether any worker has heard from S3 since this was last asked. */
  hasResponded(): boolean {
    const before = this.responses.length;
    this.responses = this.responses.filter((time) => time > this.t.now);
    return this.responses.length < before;
  }

  private send(owner: string, duration: number): Ref {
    const { t } = this;
    const send = (command: string, input: Input): Ref => {
      const event = findLast(t, 'request');
      t.expect.ok(input.Key === KEY, 'A request to S3 has another key than the one in the options.', {
        expected: KEY,
        actual: input.Key,
        hint: '',
        evidence: [cite.failure(event, 'sent this key')],
      });
      const isWrite = command !== 'GetObject';
      const plan = this.plans.get(owner);
      const planned = (isWrite ? plan?.writes.shift() : undefined) ?? plan?.requests.shift() ?? this.fateOf();
      const fate = (this.refuses(isWrite) && this.outage.fate) || planned;
      if (isWrite) this.writers.add(owner);
      if (fate !== 'answered') t.note(`${owner}'s ${command} ${FATES[fate]}.`);
      const request: Request = {
        event,
        owner,
        duration,
        command,
        condition: CONDITIONS.find((name) => input[name] !== undefined),
        sentAt: t.now,
        during: this.log.running(owner),
        answeredAt: Infinity,
      };
      this.log.requests.push(request);
      if (fate === 'lost') return this.respond(request, NO_RESPONSE, TIMEOUT);
      if (fate === 'busy' || (this.refuses(isWrite) && !this.outage.fate))
        return this.respond(request, { error: 'SlowDown: please reduce your request rate.' });
      const carryOut = (): Response => (isWrite ? this.write(request, input, fate) : this.get(request, input));
      if (fate === 'slow') return this.holdUp(request, carryOut);
      const response = carryOut();
      if (fate === 'unanswered') return this.respond(request, NO_RESPONSE, TIMEOUT);
      if ('error' in response) return this.respond(request, response);
      const latency = fate === 'late' ? LATE : this.latency();
      if (isWrite) this.busyUntil.set(input.Key, t.now + Math.min(latency, 20));
      return this.respond(request, response, latency);
    };
    return t.callback(send, { service: 'S3', label: labelOf });
  }

  private refuses(isWrite: boolean): boolean {
    return this.t.now < this.outage.until && (isWrite || this.outage.of === 'requests');
  }

  private holdUp(request: Request, carryOut: () => Response): Ref {
    const result = this.t.deferred();
    const arrive = (): void => {
      const response = carryOut();
      this.t.note(
        `${request.owner}'s ${request.command} reaches S3, and ${'error' in response ? `fails with ${response.error}` : 'succeeds.'}`,
      );
      this.record(request, response, 0);
      if ('error' in response) result.reject(response.error);
      else result.resolve(response.value);
    };
    this.underWay.push({ until: this.t.now + SLOW, arrive });
    return result.promise;
  }

  private get(request: Request, { Key }: Input): Response {
    const Body = this.objects.get(Key);
    request.found = Body === undefined ? null : this.log.stored.at(-1)!;
    return Body === undefined ? NO_SUCH_KEY : { value: { Body, ETag: etagOf(Body) } };
  }

  private write(request: Request, input: Input, fate: Fate): Response {
    const { Key, IfMatch, IfNoneMatch } = input;
    const before = this.objects.get(Key);
    if (request.condition && (fate === 'conflict' || this.t.now < (this.busyUntil.get(Key) ?? 0)))
      return { error: 'ConditionalRequestConflict: a conflicting operation occurred.' };
    if (IfMatch !== undefined && before === undefined) return NO_SUCH_KEY;
    if (before !== undefined && (IfNoneMatch !== undefined || (IfMatch !== undefined && IfMatch !== etagOf(before))))
      return { error: 'PreconditionFailed: at least one of the preconditions did not hold.' };
    this.log.stored.push(request);
    if (request.command === 'DeleteObject') this.objects.delete(Key);
    else this.objects.set(Key, input.Body ?? '');
    return { value: { ETag: etagOf(input.Body ?? '') } };
  }

  private respond(request: Request, response: Response, latency = this.latency()): Ref {
    this.record(request, response, latency);
    return 'error' in response ? this.t.failAfter(latency, response.error) : this.t.after(latency, response.value);
  }

  private record(request: Request, response: Response, latency: number): void {
    request.answeredAt = this.t.now + latency;
    if ('error' in response) request.error = response.error.split(':', 1)[0]!;
    this.responses.push(request.answeredAt);
  }
}

/** How a failure's story describes each fate of a request. */
const FATES: Readonly<Record<Exclude<Fate, 'answered'>, string>> = {
  unanswered: 'is carried out, and its response is lost',
  lost: 'is lost',
  conflict: 'meets a conflict, if it writes',
  busy: 'is refused, because S3 is busy',
  slow: `takes ${SLOW} ms to reach S3`,
  late: `is carried out at once, and its response takes ${LATE} ms`,
};

function labelOf(command: string, input: Input): string {
  const condition = CONDITIONS.find((name) => input[name] !== undefined);
  return condition ? `${command} with ${condition}` : command;
}

/** Hashes the content, so that equal contents have equal ETags, as in S3. */
function etagOf(content: string): string {
  let hash = 0;
  for (const character of content) hash = (hash * 31 + character.codePointAt(0)!) % 0xffffffffff;
  return `"${hash.toString(16)}"`;
}
