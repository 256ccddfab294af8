/** Spreads requests over servers. */

/** Sends a request to a server. The promise is rejected if the server answers with an error. */
export type Call = (server: string, request: string) => Promise<string>;

const ERRORS_IN_A_ROW = 3;
const TIME_OUT = 10_000;

interface Server {
  readonly name: string;
  /** The number of requests in flight. */
  open: number;
  /** The number of errors since the server's last success. */
  errors: number;
  /** When the server's ejection ends. */
  backAt: number;
}

export class Balancer {
  readonly #call: Call;
  #servers: readonly Server[] = [];

  constructor(servers: readonly string[], call: Call) {
    this.#call = call;
    this.update(servers);
  }

  /** Replaces the list of servers. */
  update(servers: readonly string[]): void {
    this.#servers = servers.map(
      (name) => this.#servers.find((server) => server.name === name) ?? { name, open: 0, errors: 0, backAt: 0 },
    );
  }

  /** The answer of one of the servers. */
  async send(request: string): Promise<string> {
    const server = this.#choose();
    server.open++;
    try {
      const answer = await this.#call(server.name, request);
      this.#learn(server, false);
      return answer;
    } catch (error) {
      this.#learn(server, true);
      throw error;
    } finally {
      server.open--;
    }
  }

  #choose(): Server {
    const healthy = this.#servers.filter(({ backAt }) => Date.now() >= backAt);
    // If most servers look unhealthy, the cause is probably elsewhere, so use them all.
    const candidates = 2 * healthy.length >= this.#servers.length ? healthy : this.#servers;
    const [first, ...others] = candidates;
    if (!first) throw new Error('There is no server.');
    return others.reduce((best, other) => (other.open < best.open ? other : best), first);
  }

  #learn(server: Server, hasFailed: boolean): void {
    if (Date.now() < server.backAt) return;
    // A server keeps its error count when its ejection ends, so one more error ejects it again.
    server.errors = hasFailed ? server.errors + 1 : 0;
    if (server.errors >= ERRORS_IN_A_ROW) server.backAt = Date.now() + TIME_OUT;
  }
}
