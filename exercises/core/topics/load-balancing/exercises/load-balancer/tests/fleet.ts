/** The servers behind the learner's balancer. They know the rules, and check where each request goes. */
import type { Call, Grading, LearnerObject, Ref } from 'dsim/grading';

const ERRORS_IN_A_ROW = 3;
const TIME_OUT = 10_000;

const TRUST_NOBODY = 'If more than half of the servers are out, all of them get requests, as if none were out.';

export interface Treatment {
  readonly fails: boolean;
  /** In milliseconds. */
  readonly takes: number;
}

interface Server {
  readonly name: string;
  open: number;
  errors: number;
  backAt: number;
}

interface Result {
  readonly at: number;
  readonly server: Server;
  readonly hasFailed: boolean;
}

export class Fleet {
  /** Decides what becomes of a request to this server. */
  treat: (server: string) => Treatment = () => ({ fails: false, takes: 10 });
  /** Where each request went. */
  readonly calls: string[] = [];
  /** Those that the balancer has sent on. */
  private readonly requests = new Set<string>();
  private readonly t: Grading;
  private readonly balancer: LearnerObject;
  private servers: readonly Server[] = [];
  /** Those that have left the list. */
  private departed: readonly Server[] = [];
  /** Those that haven't come back yet. */
  private results: readonly Result[] = [];

  constructor(t: Grading, servers: readonly string[]) {
    this.t = t;
    this.list(servers);
    const call = (server: string, request: string) => this.call(server, request);
    this.balancer = t.learner.create('Balancer', servers, t.callback(call));
  }

  update(servers: readonly string[]): void {
    this.settle();
    this.list(servers);
    this.balancer.call('update', servers);
  }

  /** Sends a request without waiting for its answer. */
  send(request = `request ${this.calls.length + 1}`): Call {
    const { t } = this;
    this.settle();
    this.requests.delete(request);
    const before = this.calls.length;
    const call = this.balancer.start('send', request);
    t.advance(0);
    const sent = this.calls.length - before;
    if (sent === 0 && this.trustsNobody)
      t.expect.fail(TRUST_NOBODY, { expected: 'a request to one of them', actual: 'none', at: 'Balancer.send' });
    if (this.servers.length === 0) {
      call.wait();
      t.expect.equal(call.state, 'threw', 'Without any server, send() fails.', { at: 'Balancer.send' });
    } else
      t.expect.equal(sent, 1, 'send() sends each request to a server once, and right away.', { at: 'Balancer.send' });
    return call;
  }

  /** Sends requests until this server has one that takes a long time. All others come back at once. */
  occupy(name: string): void {
    const before = this.treat;
    this.treat = (server) => ({ fails: false, takes: server === name ? 3_600_000 : 1 });
    while (this.send() && this.calls.at(-1) !== name);
    this.treat = before;
    this.t.advance(5);
  }

  private list(servers: readonly string[]): void {
    this.departed = [...this.departed, ...this.servers.filter(({ name }) => !servers.includes(name))];
    this.servers = servers.map(
      (name) => this.servers.find((server) => server.name === name) ?? { name, open: 0, errors: 0, backAt: 0 },
    );
  }

  private call(name: string, request: string): Ref {
    const { t } = this;
    this.settle();
    if (this.requests.has(request))
      t.expect.fail('Each request is sent once. If it fails, so does send().', {
        expected: 'no second try',
        actual: `"${request}" is sent to "${name}", too`,
        at: 'Balancer.send',
      });
    this.requests.add(request);
    const server = this.servers.find((each) => each.name === name);
    this.check(name, server);
    this.calls.push(name);
    const { fails, takes } = this.treat(name);
    if (server) {
      server.open++;
      this.results = [...this.results, { at: t.now + takes, server, hasFailed: fails }].sort(
        (one, other) => one.at - other.at,
      );
    }
    return fails ? t.failAfter(takes, `${name} is broken`) : t.after(takes, `${name} answers ${request}.`);
  }

  /** What has come back by now. */
  private settle(): void {
    const { now } = this.t;
    for (const { at, server, hasFailed } of this.results.filter((result) => result.at <= now)) {
      server.open--;
      if (at < server.backAt) continue;
      server.errors = hasFailed ? server.errors + 1 : 0;
      if (server.errors < ERRORS_IN_A_ROW) continue;
      server.backAt = at + TIME_OUT;
      if (this.servers.includes(server))
        this.t.note(`At ${at} ms, "${server.name}" had ${server.errors} errors in a row. It is out for ten seconds.`);
    }
    this.results = this.results.filter((result) => result.at > now);
  }

  private check(name: string, server: Server | undefined): void {
    const usable = this.trustsNobody ? this.servers : this.inside;
    const fewest = Math.min(...usable.map(({ open }) => open));
    const right = usable.filter(({ open }) => open === fewest);
    if (server && right.includes(server)) return;
    this.t.expect.fail(this.ruleAgainst(server, right), {
      expected: `a request to ${right.map(described).join(' or ')}`,
      actual: `a request to "${name}"`,
      at: 'Balancer.send',
    });
  }

  /** The servers that aren't out. */
  private get inside(): readonly Server[] {
    return this.servers.filter(({ backAt }) => backAt <= this.t.now);
  }

  private get trustsNobody(): boolean {
    return 2 * this.inside.length < this.servers.length;
  }

  /** The rule that is broken, as a learner would look it up. */
  private ruleAgainst(server: Server | undefined, right: readonly Server[]): string {
    if (!server) return 'Requests only go to servers on the latest list.';
    if (this.trustsNobody) return TRUST_NOBODY;
    if (!this.inside.includes(server)) {
      const out = [...this.servers, ...this.departed].filter(({ backAt }) => backAt > this.t.now);
      if (2 * out.length > this.servers.length)
        return `At most half of the servers are out: ${this.servers.length - this.inside.length} of ${this.servers.length}. Those that have left the list don’t count.`;
      if (server.errors <= ERRORS_IN_A_ROW)
        return 'A server gets no requests for ten seconds after its third error in a row.';
      return server.open === 0
        ? 'After its ten seconds, a single error sends a server away for another ten.'
        : 'After its ten seconds, the first request that comes back decides, whichever was sent first. It has failed, so the server is out for another ten.';
    }
    if (right.every(({ errors }) => errors >= ERRORS_IN_A_ROW))
      return 'When its ten seconds are over, a server gets requests again.';
    if (right.every(({ errors }) => errors > 0))
      return 'After one or two errors in a row, a server still gets requests. Those that have failed are no longer open.';
    return 'Each request goes to a server with the fewest open requests.';
  }
}

function described({ name, errors }: Server): string {
  if (errors === 0 || errors >= ERRORS_IN_A_ROW) return `"${name}"`;
  return `"${name}" (after ${errors === 1 ? 'an error' : `${errors} errors in a row`})`;
}
