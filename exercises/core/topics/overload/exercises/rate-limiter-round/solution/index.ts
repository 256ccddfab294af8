interface Counters {
  increment(key: string): Promise<number>;
  expire(key: string, ms: number): Promise<void>;
}

/** This timeout leaves part of the 100 ms deadline for the fallback. */
const STORE_TIMEOUT_MS = 80;

export class RateLimiter {
  private readonly plans = new Map<string | undefined, number>();
  /** The times of each client's allowed requests, oldest first. */
  private readonly logs = new Map<string, number[]>();
  private sweptAt = Date.now();
  private store: Counters | undefined;
  private servers = 1;

  constructor(
    private readonly defaultLimit: number,
    private readonly windowMs: number,
  ) {}

  addPlan(name: string, limit: number): void {
    this.plans.set(name, limit);
  }

  useStore(store: Counters, servers: number): void {
    this.store = store;
    this.servers = servers;
  }

  size(): number {
    return this.logs.size;
  }

  async allow(client: string, plan?: string): Promise<boolean> {
    const limit = this.plans.get(plan) ?? this.defaultLimit;
    this.sweep();
    if (!this.store) return this.allowLocally(client, limit);
    try {
      return (await withTimeout(this.count(this.store, client), STORE_TIMEOUT_MS)) <= limit;
    } catch {
      return this.allowLocally(client, Math.ceil(limit / this.servers));
    }
  }

  private allowLocally(client: string, limit: number): boolean {
    const now = Date.now();
    const log = this.logs.get(client) ?? [];
    while (log.length > 0 && log[0]! <= now - this.windowMs) log.shift();
    if (log.length >= limit) return false;
    log.push(now);
    this.logs.set(client, log);
    return true;
  }

  /** Runs once a window, so its cost is spread over that window's requests. */
  private sweep(): void {
    const now = Date.now();
    if (now - this.sweptAt < this.windowMs) return;
    this.sweptAt = now;
    for (const [client, log] of this.logs) if ((log.at(-1) ?? 0) <= now - this.windowMs) this.logs.delete(client);
  }

  /** Each window has its own key, so a lost expire() can't lock a client out. */
  private async count(store: Counters, client: string): Promise<number> {
    const key = `${client}:${Math.floor(Date.now() / this.windowMs)}`;
    const count = await store.increment(key);
    // Every request sets the expiry, even after its timeout, so one failed call leaks nothing.
    store.expire(key, this.windowMs).catch(() => undefined);
    return count;
  }
}

function withTimeout<T>(work: Promise<T>, ms: number): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('The store is too slow.')), ms);
    work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
