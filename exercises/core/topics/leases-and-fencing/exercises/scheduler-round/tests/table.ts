/** The table that workers share. A call takes effect when it begins, unless it is delayed, and answers a little later. */
import type { Evidence, Grading, RecordedEvent, Ref } from 'dsim/grading';

const LATENCY = 5;
/** How long an update is delayed. Even with the pause between calls of `deliver`, it takes at most half a second. */
const DELAY = 400;

interface Row {
  readonly id: string;
  readonly dueAt: number;
  readonly failures: number;
  readonly version: number;
}

interface Write {
  readonly id: string;
  readonly worker: number;
  readonly request: RecordedEvent;
  /** The write's outcome, worded as a remark for a failure's evidence. */
  outcome: string;
}

export class Table {
  private readonly writes: Write[] = [];
  private readonly rows = new Map<string, Row>();
  private delayed: { readonly at: number; arrive(): void }[] = [];

  constructor(private readonly t: Grading) {}

  has(id: string): boolean {
    return this.rows.has(id);
  }

  /** Whether an update is on its way to the table. */
  get hasDelayed(): boolean {
    return this.delayed.length > 0;
  }

  /** Applies the delayed updates whose time has come. */
  deliver(): void {
    const due = this.delayed.filter(({ at }) => at <= this.t.now);
    this.delayed = this.delayed.filter((each) => !due.includes(each));
    for (const each of due) each.arrive();
  }

  /**
   * One worker's connection. After the worker's crash, its calls have no effect and never return.
   * @param isSlow whether its updates are delayed
   */
  connect(worker: number, isAlive: () => boolean, isSlow: () => boolean): Readonly<Record<string, Ref>> {
    const { t, rows } = this;
    const answer = (work: () => unknown): Ref => (isAlive() ? t.after(LATENCY, work()) : t.deferred().promise);
    const delay = (work: () => unknown): Ref => {
      const { promise, resolve } = t.deferred();
      this.delayed.push({ at: t.now + DELAY, arrive: () => resolve(work()) });
      return promise;
    };
    const record = (id: string, outcome: string): Write => {
      const write = { id, worker, outcome, request: t.events.at(-1)! };
      if (isAlive()) this.writes.push(write);
      return write;
    };
    const insert = (id: string, dueAt: number): Ref => {
      record(id, 'inserts the row');
      return answer(() => void rows.set(id, { id, dueAt, failures: 0, version: 1 }));
    };
    const list = (): Ref => answer(() => [...rows.values()].sort((one, other) => one.dueAt - other.dueAt));
    const update = (id: string, version: number, dueAt: number, failures: number): Ref => {
      const write = record(id, 'still on its way');
      return (isSlow() ? delay : answer)(() => {
        const current = rows.get(id)?.version;
        const refusal = current === undefined ? 'the row is gone' : `the row is at version ${current}`;
        write.outcome = current === version ? `writes version ${version + 1}` : `refused: ${refusal}`;
        if (current === version) rows.set(id, { id, dueAt, failures, version: version + 1 });
        return current === version;
      });
    };
    const remove = (id: string): Ref => {
      record(id, 'removes the row');
      return answer(() => void rows.delete(id));
    };
    const service = 'Table';
    return {
      insert: t.callback(insert, { service }),
      list: t.callback(list, {
        service,
        result: ({ length }: readonly Row[]) => (length === 1 ? '1 row' : `${length} rows`),
      }),
      update: t.callback(update, { service }),
      remove: t.callback(remove, { service }),
    };
  }

  /** Cites the last write to a job's row, by one worker or by any. */
  citeLastWrite(id: string, worker?: number): Evidence {
    const write = this.writes.findLast((each) => each.id === id && each.worker === (worker ?? each.worker));
    return { event: write?.request, remark: write?.outcome };
  }
}
