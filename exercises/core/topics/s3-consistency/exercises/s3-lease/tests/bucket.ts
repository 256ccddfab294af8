/** The S3 bucket that the learner's locks live in. */
import type { Grading, LearnerObject, Ref } from 'dsim/grading';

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
const NO_SUCH_KEY: Response = { error: 'NoSuchKey: the specified key does not exist.' };

export class Bucket {
  wasDeleted = false;
  /** How long a response takes. */
  latency: () => number = () => 20;
  /** What becomes of a request that no plan is about. */
  fateOf = (): Fate => 'answered';
  /** What S3 refuses, and until when. It says that it is busy, unless they meet another fate. */
  outage: { readonly of: 'requests' | 'writes'; readonly until: number; readonly fate?: Fate } = {
    of: 'requests',
    until: 0,
  };
  private readonly t: Grading;
  private readonly duration: number;
  private readonly objects = new Map<string, string>();
  /** Until when another write of the key is under way. */
  private readonly busyUntil = new Map<string, number>();
  private readonly plans = new Map<string, { readonly requests: Fate[]; readonly writes: Fate[] }>();
  /** Workers who have written. Nobody else can hold the lock. */
  private readonly writers = new Set<string>();
  /** The writes that S3 has carried out. */
  private readonly writes: { readonly owner: string; readonly at: number; readonly isConditional: boolean }[] = [];
  /** When workers will hear of their requests. */
  private responses: number[] = [];
  /** Slow requests that haven't reached S3 yet, oldest first. */
  private readonly underWay: { readonly until: number; readonly arrive: () => void }[] = [];

  /** @param duration how long a lease lasts */
  constructor(t: Grading, duration = LEASE) {
    this.t = t;
    this.duration = duration;
  }

  /** A worker's lock, in a process of its own. */
  worker(owner: string): LearnerObject {
    return this.t.learner.create('S3Lease', this.send(owner), { key: KEY, owner, duration: this.duration });
  }

  plan(owner: string, { requests = [], writes = [] }: Plan): void {
    this.plans.set(owner, { requests: [...requests], writes: [...writes] });
  }

  hasWritten(owner: string): boolean {
    return this.writers.has(owner);
  }

  /** How these workers have come to hold the lock together, as far as their writes tell. */
  explainHolders(holders: readonly string[]): string {
    const position = Math.min(...holders.map((holder) => this.writes.findLastIndex(({ owner }) => owner === holder)));
    const [older, next] = [this.writes[position], this.writes[position + 1]];
    if (!older || !next) return 'One of them relies on a write that S3 has never carried out.';
    if (this.t.now - older.at >= this.duration)
      return `The last lease that S3 stored for ${older.owner} is over, but its isHeld() still says yes. A lease counts from before its request, and only once S3 has confirmed it.`;
    if (!next.isConditional)
      return `${next.owner} has overwritten the lease of ${older.owner} with a write that has no condition.`;
    return `${next.owner} has overwritten the object while ${older.owner} still relies on it. Check whose lease it is and when it ends before each write, and stop relying on one that you release.`;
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

  private send(owner: string): Ref {
    const { t } = this;
    const send = (command: string, input: Input): Ref => {
      t.expect.ok(input.Key === KEY, 'The lock is the object with the key from the options.', {
        expected: KEY,
        actual: input.Key,
      });
      const isWrite = command !== 'GetObject';
      const plan = this.plans.get(owner);
      const planned = (isWrite ? plan?.writes.shift() : undefined) ?? plan?.requests.shift() ?? this.fateOf();
      const fate = (this.refuses(isWrite) && this.outage.fate) || planned;
      if (isWrite) this.writers.add(owner);
      if (fate !== 'answered') t.note(`${owner}'s ${command} ${FATES[fate]}.`);
      if (fate === 'lost') return this.timeOut();
      if (fate === 'busy' || (this.refuses(isWrite) && !this.outage.fate))
        return this.fail('SlowDown: please reduce your request rate.');
      const carryOut = (): Response => (isWrite ? this.write(owner, command, input, fate) : this.get(input));
      if (fate === 'slow') return this.holdUp(`${owner}'s ${command}`, carryOut);
      const response = carryOut();
      if (fate === 'unanswered') return this.timeOut();
      if ('error' in response) return this.fail(response.error);
      const latency = fate === 'late' ? LATE : this.latency();
      if (isWrite) this.busyUntil.set(input.Key, t.now + Math.min(latency, 20));
      return this.answer(latency, response.value);
    };
    return t.callback(send);
  }

  private refuses(isWrite: boolean): boolean {
    return this.t.now < this.outage.until && (isWrite || this.outage.of === 'requests');
  }

  private holdUp(request: string, carryOut: () => Response): Ref {
    const result = this.t.deferred();
    const arrive = (): void => {
      const response = carryOut();
      this.t.note(`${request} reaches S3, and ${'error' in response ? `fails with ${response.error}` : 'succeeds.'}`);
      this.responses.push(this.t.now);
      if ('error' in response) result.reject(response.error);
      else result.resolve(response.value);
    };
    this.underWay.push({ until: this.t.now + SLOW, arrive });
    return result.promise;
  }

  private get({ Key }: Input): Response {
    const Body = this.objects.get(Key);
    return Body === undefined ? NO_SUCH_KEY : { value: { Body, ETag: etagOf(Body) } };
  }

  private write(owner: string, command: string, input: Input, fate: Fate): Response {
    const { Key, IfMatch, IfNoneMatch } = input;
    const before = this.objects.get(Key);
    const isConditional = IfMatch !== undefined || IfNoneMatch !== undefined;
    if (isConditional && (fate === 'conflict' || this.t.now < (this.busyUntil.get(Key) ?? 0)))
      return { error: 'ConditionalRequestConflict: a conflicting operation occurred.' };
    if (IfMatch !== undefined && before === undefined) return NO_SUCH_KEY;
    if (before !== undefined && (IfNoneMatch !== undefined || (IfMatch !== undefined && IfMatch !== etagOf(before))))
      return { error: 'PreconditionFailed: at least one of the preconditions did not hold.' };
    this.writes.push({ owner, at: this.t.now, isConditional });
    this.wasDeleted ||= command === 'DeleteObject';
    if (command === 'DeleteObject') this.objects.delete(Key);
    else this.objects.set(Key, input.Body ?? '');
    return { value: { ETag: etagOf(input.Body ?? '') } };
  }

  private answer(latency: number, value: unknown): Ref {
    this.responses.push(this.t.now + latency);
    return this.t.after(latency, value);
  }

  private fail(message: string, latency = this.latency()): Ref {
    this.responses.push(this.t.now + latency);
    return this.t.failAfter(latency, message);
  }

  private timeOut(): Ref {
    return this.fail('TimeoutError: no response.', TIMEOUT);
  }
}

/** What a failure tells of a request. */
export const FATES: Readonly<Record<Exclude<Fate, 'answered'>, string>> = {
  unanswered: 'is carried out, and its response is lost',
  lost: 'is lost',
  conflict: 'meets a conflict, if it writes',
  busy: 'is refused, because S3 is busy',
  slow: `takes ${SLOW} ms to reach S3`,
  late: `is carried out at once, and its response takes ${LATE} ms`,
};

/** Of the content, as S3's: equal contents have equal ETags. */
function etagOf(content: string): string {
  let hash = 0;
  for (const character of content) hash = (hash * 31 + character.codePointAt(0)!) % 0xffffffffff;
  return `"${hash.toString(16)}"`;
}
