/** One limiter without a store, and an exact record of what it has to answer. */
import type { Evidence, Grading, LearnerObject } from 'dsim/grading';
import { cite, findEvents, findLast } from '../../../../../shared-tests/patterns/evidence.ts';

/** How many of the last calls a failure shows. */
const MAX_SHOWN = 6;

export class Server {
  readonly limiter: LearnerObject;
  private readonly plans = new Map<string | undefined, number>();
  private readonly allowed = new Map<string, number[]>();

  constructor(
    private readonly t: Grading,
    private readonly limit: number,
    private readonly windowMs: number,
  ) {
    this.limiter = t.learner.create('RateLimiter', limit, windowMs);
  }

  addPlan(name: string, limit: number): this {
    this.limiter.call('addPlan', name, limit);
    this.plans.set(name, limit);
    return this;
  }

  wait(milliseconds: number): this {
    this.t.advance(milliseconds);
    return this;
  }

  /** Makes requests, and checks each answer. The hints are for an answer that is too strict, or too lenient. */
  send(times: number, { client = 'ann', plan, strict = '', lenient = '' }: Requests = {}): this {
    const { t, windowMs } = this;
    const limit = this.plans.get(plan) ?? this.limit;
    for (let time = 0; time < times; time++) {
      const recent = (this.allowed.get(client) ?? []).filter((then) => then > t.now - windowMs);
      const isDue = recent.length < limit;
      const answer = decisionOf(t, this.limiter.call('allow', client, ...(plan === undefined ? [] : [plan])));
      if (answer !== isDue)
        t.expect.fail(
          `allow() ${answer ? 'allowed' : 'rejected'} a request ${answer ? 'over' : 'within'} the limit of "${client}". That limit is ${limit}, and the client had ${recent.length} allowed in the last ${windowMs} ms.`,
          { hint: answer ? lenient : strict, evidence: this.citeRequests(client, answer) },
        );
      this.allowed.set(client, isDue ? [...recent, t.now] : recent);
    }
    return this;
  }

  expectSize(least: number, most: number, hint: string): this {
    const size = this.limiter.call<number>('size');
    const evidence = () => citeSize(this.t);
    this.t.expect.ok(size >= least, `size() is ${size}, but the requests of ${least} still count.`, {
      hint: 'Does size() count every client whose history you hold?',
      evidence,
    });
    this.t.expect.ok(
      size <= most,
      `size() is ${size}, but only ${most} of the clients made a request in the last two windows.`,
      { hint, evidence },
    );
    return this;
  }

  /** Cites a client's last request, after the earlier ones that do and don't count against it. */
  private citeRequests(client: string, isAllowed: boolean): readonly Evidence[] {
    const { t, windowMs } = this;
    const requests = findEvents(t, 'call').filter(({ name, values }) => name === 'allow' && values[0] === client);
    const last = requests.pop();
    const allowed = requests.filter(({ end }) => end?.value === true);
    const counted = allowed.filter((request) => request.at > t.now - windowMs);
    const rejected = requests.findLast((request) => request.at > t.now - windowMs && !allowed.includes(request));
    return [
      ...findEvents(t, 'call').slice(-MAX_SHOWN).map(cite.plain),
      cite.context(allowed.at(-counted.length - 1), 'has left the window'),
      cite.context(counted[0], counted.length > 1 ? `first of ${counted.length} that count` : 'still counts'),
      cite.context(isAllowed ? undefined : rejected, 'doesn’t count'),
      cite.failure(last, isAllowed ? 'over the limit' : 'within the limit'),
    ];
  }
}

interface Requests {
  readonly client?: string;
  readonly plan?: string | undefined;
  readonly strict?: string;
  readonly lenient?: string;
}

/** Cites a wrong size(), after the last request of each of the latest clients. */
export function citeSize(t: Grading): readonly Evidence[] {
  const requests = findEvents(t, 'call').filter(({ name }) => name === 'allow');
  const latest = [...new Map(requests.map((request) => [request.values[0], request])).values()].slice(-3);
  return [
    ...latest.map((request) =>
      request === requests.at(-1)
        ? cite.context(request, 'the last request')
        : cite.context(request, `then idle for ${Math.round(t.now - request.at)} ms`),
    ),
    cite.failure(findLast(t, 'call', 'size'), 'wrong count'),
  ];
}

export function decisionOf(t: Grading, answer: unknown): boolean {
  if (typeof answer === 'boolean') return answer;
  return t.expect.fail('allow() didn’t return a boolean.', {
    actual: answer,
    hint: '',
    evidence: [cite.failure(findLast(t, 'return', 'allow'), 'not a boolean')],
  });
}
