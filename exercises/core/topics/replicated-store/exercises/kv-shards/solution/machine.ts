/** The values of one shard, and the sessions of the clients that have written to it. */

export interface Request {
  readonly kind: 'get' | 'put' | 'append' | 'move';
  readonly client: string;
  /** Grows with each new request of this client. A retry has the same number. */
  readonly seq: number;
  readonly key: string;
  /** The value to write, which is empty for a get or a move. */
  readonly value: string;
  /** The group that gets this key's shard. Only a move has it. */
  readonly to?: number;
}

export type Reply =
  | { readonly status: 'ok'; readonly value: string }
  | { readonly status: 'not-leader' | 'wrong-group' };

/** A client's latest write. */
interface Session {
  readonly seq: number;
  readonly reply: Reply;
}

export class KvMachine {
  #values = new Map<string, string>();
  #sessions = new Map<string, Session>();

  get(key: string): Reply {
    return { status: 'ok', value: this.#values.get(key) ?? '' };
  }

  isNew({ client, seq }: Request): boolean {
    return seq > (this.#sessions.get(client)?.seq ?? 0);
  }

  /** A move changes no value, but it counts for the session. */
  execute(request: Request): Reply {
    const { kind, client, seq, key, value } = request;
    // The client no longer waits for an older request, so any reply will do for that.
    if (!this.isNew(request)) return this.#sessions.get(client)!.reply;
    if (kind === 'put') this.#values.set(key, value);
    if (kind === 'append') this.#values.set(key, (this.#values.get(key) ?? '') + value);
    const reply = this.get(key);
    this.#sessions.set(client, { seq, reply });
    return reply;
  }

  /** Sessions are state like any other. Without them, a retry would be applied again after a restore. */
  snapshot(): string {
    return JSON.stringify({ values: [...this.#values], sessions: [...this.#sessions] });
  }

  restore(state: string): void {
    const { values, sessions } = JSON.parse(state) as { values: [string, string][]; sessions: [string, Session][] };
    this.#values = new Map(values);
    this.#sessions = new Map(sessions);
  }
}
