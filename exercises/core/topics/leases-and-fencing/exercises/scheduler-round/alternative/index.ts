/** Uses a timer for each job in a single process, and polls only once there is a table. */
interface Job {
  id: string;
  dueAt: number;
  failures: number;
  version: number;
}

interface Table {
  insert(id: string, dueAt: number): Promise<void>;
  list(): Promise<Job[]>;
  update(id: string, version: number, dueAt: number, failures: number): Promise<boolean>;
  remove(id: string): Promise<void>;
}

const MAX_ATTEMPTS = 4;
const LEASE_MS = 20_000;
/** A timer with a longer delay than this fires at once. */
const MAX_TIMER_MS = 2 ** 31 - 1;

export class Scheduler {
  /** Timers fire in the order of their due times, so this queue is in that order, too. */
  private readonly ready: { id: string; failures: number }[] = [];
  private readonly active = new Set<string>();
  private running = 0;
  private table: Table | undefined;

  constructor(
    private readonly run: (id: string) => Promise<void>,
    private readonly concurrency: number,
  ) {}

  async schedule(id: string, delayMs: number): Promise<void> {
    if (this.table) return this.table.insert(id, Date.now() + delayMs);
    this.active.add(id);
    this.enqueueAfter(delayMs, id, 0);
  }

  async cancel(id: string): Promise<void> {
    this.active.delete(id);
    await this.table?.remove(id);
  }

  useTable(table: Table): void {
    this.table = table;
    for (let slot = 0; slot < this.concurrency; slot++) void this.work(table);
  }

  private enqueueAfter(delayMs: number, id: string, failures: number): void {
    if (delayMs > MAX_TIMER_MS)
      return void setTimeout(() => this.enqueueAfter(delayMs - MAX_TIMER_MS, id, failures), MAX_TIMER_MS);
    setTimeout(() => {
      this.ready.push({ id, failures });
      this.dispatch();
    }, delayMs);
  }

  private dispatch(): void {
    while (this.running < this.concurrency && this.ready.length > 0) {
      const { id, failures } = this.ready.shift()!;
      if (!this.active.has(id)) continue;
      this.running++;
      void this.attempt(id, failures).then((backoff) => {
        if (backoff === undefined) this.active.delete(id);
        else this.enqueueAfter(backoff, id, failures + 1);
        this.running--;
        this.dispatch();
      });
    }
  }

  /** Each slot runs one of these loops, so a worker never claims more jobs than it can run. */
  private async work(table: Table): Promise<void> {
    for (;;) {
      const [job] = await table.list();
      if (!job || job.dueAt > Date.now())
        await new Promise((resolve) => setTimeout(resolve, 500 + Math.random() * 500));
      else await this.claimAndRun(table, job);
    }
  }

  private async claimAndRun(table: Table, { id, version, failures }: Job): Promise<void> {
    if (!(await table.update(id, version++, Date.now() + LEASE_MS, failures))) return;
    const renew = async (): Promise<void> => {
      if (await table.update(id, version, Date.now() + LEASE_MS, failures)) version++;
    };
    let renewing = Promise.resolve();
    const heartbeat = setInterval(() => (renewing = renew()), LEASE_MS / 4);
    const backoff = await this.attempt(id, failures);
    clearInterval(heartbeat);
    await renewing;
    if (backoff === undefined) await table.remove(id);
    else await table.update(id, version, Date.now() + backoff, failures + 1);
  }

  /** @returns the delay before the retry, if there is one */
  private async attempt(id: string, failures: number): Promise<number | undefined> {
    try {
      await this.run(id);
      return undefined;
    } catch {
      return failures + 1 < MAX_ATTEMPTS ? 1_000 * 2 ** failures : undefined;
    }
  }
}
