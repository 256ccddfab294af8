/** Ten limiters, and the store that they share. */
import type { Call, Evidence, Grading, LearnerObject, Ref } from 'dsim/grading';
import { addNote, cite, findEvents } from '../../../../../shared-tests/patterns/evidence.ts';
import { decisionOf } from './server.ts';

export const SERVERS = 10;
export const WINDOW = 10_000;
const DEADLINE = 100;

type Command = 'increment' | 'expire' | 'get';

/** What becomes of a call to the store. One that fails has no effect. */
interface Fate {
  readonly takes: number;
  readonly fails?: boolean;
}

export const HEALTHY: Fate = { takes: 4 };

export class Fleet {
  fateOf: (command: Command) => Fate = () => HEALTHY;
  /** The hint for a request that misses its deadline. */
  lateHint = 'The store is healthy. Do requests wait for each other, or make many calls in a row?';
  private readonly servers: readonly LearnerObject[];
  private readonly entries = new Map<string, { count: number; expiresAt: number }>();

  constructor(
    private readonly t: Grading,
    limit: number,
    size = SERVERS,
    private readonly windowMs = WINDOW,
  ) {
    const increment = (key: string): Ref =>
      this.answer('increment', () => {
        const entry = this.entryOf(key) ?? { count: 0, expiresAt: Infinity };
        this.entries.set(key, entry);
        return ++entry.count;
      });
    const expire = (key: string, ms: number): Ref =>
      this.answer('expire', () => {
        const entry = this.entryOf(key);
        if (entry) entry.expiresAt = t.now + ms;
      });
    const get = (key: string): Ref => this.answer('get', () => this.entryOf(key)?.count ?? 0);
    const lane = { service: 'Store' };
    const start = (_: unknown, index: number): LearnerObject => {
      // Each server has its own callbacks, so that an account knows which server made a request.
      const store = {
        increment: t.callback(increment, lane),
        expire: t.callback(expire, lane),
        get: t.callback(get, lane),
      };
      const server = t.learner.create('RateLimiter', limit, windowMs).named(`Server ${index + 1}`);
      server.call('useStore', store, size);
      return server;
    };
    this.servers = t.untold(() => Array.from({ length: size }, start));
    t.note(
      `${size === 1 ? 'One server starts' : `${size} servers start`} with a store, and a limit of ${limit} in ${windowMs} ms.`,
    );
    // Bursts stay clear of the boundaries of windows.
    t.advance(200);
  }

  get keys(): readonly string[] {
    return [...this.entries.keys()].filter((key) => this.entryOf(key));
  }

  addPlan(name: string, limit: number): void {
    this.t.untold(() => this.servers.forEach((server) => server.call('addPlan', name, limit)));
  }

  /** Sends a request to each of these servers at the same moment. */
  atOnce(servers: readonly number[], ...request: readonly string[]): readonly Call[] {
    const { t } = this;
    const calls = servers.map((server) => this.servers[server % this.servers.length]!.start('allow', ...request));
    const isOpen = (): boolean => calls.some(({ state }) => state === 'pending');
    for (let waited = 0; waited < DEADLINE && isOpen(); waited += 10) t.advance(10);
    // A timeout of exactly 100 ms is in time.
    if (isOpen()) t.advance(1);
    t.expect.ok(!isOpen(), `allow() hasn’t returned after ${DEADLINE} ms.`, {
      hint: this.lateHint,
      evidence: () => this.citeLate(calls),
    });
    for (const { value } of calls) decisionOf(t, value);
    return calls;
  }

  /** Sends requests to these servers, each after the answer to the one before. */
  inTurn(servers: readonly number[], ...request: readonly string[]): readonly Call[] {
    return servers.flatMap((server) => this.atOnce([server], ...request));
  }

  /** Lets every expiry pass. @param cause what may have kept a key from getting one */
  expectNoKeys(cause: string, hint: string): void {
    this.t.advance(5 * this.windowMs);
    this.t.expect.equal(
      this.keys,
      [],
      `Five windows after the last request, the store still has keys. ${cause}`.trim(),
      {
        hint,
        evidence: () => {
          const uses = findEvents(this.t, 'request').filter(({ values }) => values[0] === this.keys[0]);
          return [
            ...uses.slice(-2).map(cite.plain),
            cite.context(
              uses.find(({ name }) => name === 'increment'),
              'creates the key',
            ),
            cite.context(
              uses.findLast(({ name }) => name === 'expire'),
              'its last expire()',
            ),
            cite.failure(addNote(this.t, 'The key is still in the store.'), 'not expired'),
          ];
        },
      },
    );
  }

  /** How many clients the first server holds in memory. */
  held(): number {
    return this.servers[0]!.call<number>('size');
  }

  private citeLate(calls: readonly Call[]): readonly Evidence[] {
    const { t } = this;
    const requests = findEvents(t, 'request', calls[0]?.event);
    return [
      ...requests.slice(-3).map(cite.plain),
      cite.context(calls.find(({ state }) => state === 'pending')?.event, 'the request begins'),
      cite.context(
        requests.findLast(({ end }) => !end),
        'no response yet',
      ),
      cite.failure(addNote(t, 'allow() is still waiting.'), 'past the deadline'),
    ];
  }

  private entryOf(key: string) {
    const entry = this.entries.get(key);
    return entry && entry.expiresAt > this.t.now ? entry : undefined;
  }

  private answer(command: Command, work: () => unknown): Ref {
    const { takes, fails } = this.fateOf(command);
    return fails ? this.t.failAfter(takes, 'The store is unreachable.') : this.t.after(takes, work());
  }
}

/** Cites the first of these requests that got the wrong answer, and what the store had said by then. */
export function citeDecision(t: Grading, calls: readonly Call[], expected: number): readonly Evidence[] {
  const allowed = calls.filter(({ value }) => value);
  const wrong = allowed[expected] ?? calls.find(({ value }) => !value);
  const [call, answer] = [wrong?.event, wrong?.event?.end];
  const requests = findEvents(t, 'request', call, answer);
  const [first] = requests;
  const reply = first?.end && answer && first.end.index < answer.index ? first.end : undefined;
  const outcome = allowed.length > expected ? `${expected + 1} allowed` : 'rejected too soon';
  return [
    cite.plain(findEvents(t, 'request', undefined, call).at(-1)),
    // A failed call, a recovery or a change of plan may be long ago.
    cite.plain(findEvents(t, 'response', undefined, call).findLast(({ error }) => error)),
    cite.plain(findEvents(t, 'note', undefined, call).at(-1)),
    cite.plain(call),
    cite.context(
      reply ?? first,
      reply ? (reply.error ? 'the store fails' : 'the store’s response') : 'no response yet',
    ),
    cite.failure(answer, first ? outcome : `${outcome}, store not asked`),
  ];
}

/** Lists the servers for this many requests, round robin. */
export function spread(requests: number): readonly number[] {
  return Array.from({ length: requests }, (_, index) => index);
}

/** Lists the servers for this many requests, which all go to the first server. */
export function sticky(requests: number): readonly number[] {
  return Array.from({ length: requests }, () => 0);
}
