/** Spreads requests over servers. */

/** Sends a request to a server. The promise is rejected if the server answers with an error. */
export type Call = (server: string, request: string) => Promise<string>;

type Health = 'well' | 'out' | 'on trial';

/** A server that tracks its own health. A timer ends its ejection. */
class Backend {
  readonly name: string;
  readonly requests = new Set<Promise<string>>();
  health: Health = 'well';
  #latest: readonly boolean[] = [];

  constructor(name: string) {
    this.name = name;
  }

  worked(): void {
    if (this.health === 'out') return;
    this.health = 'well';
    this.#latest = [];
  }

  failed(): void {
    if (this.health === 'out') return;
    this.#latest = [...this.#latest, true];
    if (this.health === 'well' && this.#latest.length < 3) return;
    this.health = 'out';
    setTimeout(() => {
      this.health = 'on trial';
    }, 10_000);
  }
}

export class Balancer {
  readonly #call: Call;
  #backends = new Map<string, Backend>();

  constructor(servers: readonly string[], call: Call) {
    this.#call = call;
    this.update(servers);
  }

  /** Replaces the list of servers. */
  update(servers: readonly string[]): void {
    this.#backends = new Map(servers.map((name) => [name, this.#backends.get(name) ?? new Backend(name)]));
  }

  /** The answer of one of the servers. */
  send(request: string): Promise<string> {
    const all = [...this.#backends.values()];
    const out = all.filter(({ health }) => health === 'out');
    const usable = out.length > all.length / 2 ? all : all.filter((backend) => !out.includes(backend));
    // Any of the least busy servers will do, and this picks the last one.
    const [backend] = usable.toReversed().toSorted((one, other) => one.requests.size - other.requests.size);
    if (!backend) return Promise.reject(new Error('Nobody is there to answer.'));
    const answer = this.#call(backend.name, request);
    backend.requests.add(answer);
    return answer.then(
      (text) => {
        backend.requests.delete(answer);
        backend.worked();
        return text;
      },
      (error: unknown) => {
        backend.requests.delete(answer);
        backend.failed();
        throw error;
      },
    );
  }
}
