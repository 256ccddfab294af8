/** Evicts in the order of use instead of sweeping, and skips a failing store for a while, like a circuit breaker. */
interface Counters {
  increment(key: string): Promise<number>;
  expire(key: string, ms: number): Promise<void>;
}

const STORE_TIMEOUT_MS = 50;
const COOL_DOWN_MS = 500;

export class RateLimiter {
  private readonly plans = new Map<string | undefined, number>();
  /** A Map keeps the order of insertion, so the client that has been idle longest is first. */
  private readonly clients = new Map<string, { seenAt: number; allowed: number[] }>();
  private shared: { store: Counters; servers: number } | undefined;
  private skipStoreUntil = 0;

  constructor(
    private readonly defaultLimit: number,
    private readonly windowMs: number,
  ) {}

  addPlan(name: string, limit: number): void {
    this.plans.set(name, limit);
  }

  useStore(store: Counters, servers: number): void {
    this.shared = { store, servers };
  }

  size(): number {
    return this.clients.size;
  }

  async allow(client: string, plan?: string): Promise<boolean> {
    const limit = this.plans.get(plan) ?? this.defaultLimit;
    this.evictIdle();
    if (this.shared && Date.now() >= this.skipStoreUntil) {
      const count = await this.count(this.shared.store, client);
      if (count !== undefined) return count <= limit;
      this.skipStoreUntil = Date.now() + COOL_DOWN_MS;
    }
    return this.allowLocally(client, Math.ceil(limit / (this.shared?.servers ?? 1)));
  }

  private evictIdle(): void {
    for (const [name, { seenAt }] of this.clients) {
      if (seenAt > Date.now() - this.windowMs) break;
      this.clients.delete(name);
    }
  }

  private allowLocally(client: string, limit: number): boolean {
    const now = Date.now();
    const isRecent = (time: number): boolean => time > now - this.windowMs;
    const allowed = this.clients.get(client)?.allowed.filter(isRecent) ?? [];
    this.clients.delete(client);
    this.clients.set(client, { seenAt: now, allowed });
    if (allowed.length >= limit) return false;
    allowed.push(now);
    return true;
  }

  /** Returns the shared count, or undefined if the store fails. The expiry is set off the critical path. */
  private count(store: Counters, client: string): Promise<number | undefined> {
    const key = `${Math.floor(Date.now() / this.windowMs)}/${client}`;
    const counting = store.increment(key);
    counting.then(() => store.expire(key, 2 * this.windowMs)).catch(() => undefined);
    const timeout = new Promise<undefined>((resolve) => setTimeout(() => resolve(undefined), STORE_TIMEOUT_MS));
    return Promise.race([counting.catch(() => undefined), timeout]);
  }
}
