/** A consumer of one partition that handles records concurrently, and commits only finished work. */
import { sleep } from 'dsim';

export interface LogRecord {
  readonly offset: number;
  readonly key: string;
}

/** Does the work for one record. Rejects if the work failed. */
export type Handle = (record: LogRecord) => Promise<void>;

/** Stores the offset at which the next consumer starts. If it rejects, the offset may be stored or not. */
export type Commit = (offset: number) => Promise<void>;

const RETRY_AFTER = 100;

export class Consumer {
  readonly #handle: Handle;
  readonly #commit: Commit;
  /** The unfinished offsets in order of arrival, so the first is the lowest. */
  readonly #unfinished = new Set<number>();
  /** For each key with unfinished records, the work on its last one. */
  readonly #lines = new Map<string, Promise<void>>();
  /** The offset after the last record received. */
  #end = 0;
  #committed = 0;
  /** Commits wait for each other, so an old one can't overtake a new one. */
  #commits = Promise.resolve();
  #isRevoked = false;

  constructor(handle: Handle, commit: Commit) {
    this.#handle = handle;
    this.#commit = commit;
  }

  receive(records: readonly LogRecord[]): void {
    for (const record of records) {
      this.#unfinished.add(record.offset);
      this.#end = record.offset + 1;
      const before = this.#lines.get(record.key) ?? Promise.resolve();
      const line: Promise<void> = before.then(async () => {
        await this.#work(record);
        if (this.#lines.get(record.key) === line) this.#lines.delete(record.key);
      });
      this.#lines.set(record.key, line);
    }
  }

  async revoke(): Promise<void> {
    this.#isRevoked = true;
    await Promise.all(this.#lines.values());
    await this.#commits;
  }

  async #work(record: LogRecord): Promise<void> {
    while (!this.#isRevoked) {
      try {
        await this.#handle(record);
        this.#unfinished.delete(record.offset);
        this.#commits = this.#commits.then(() => this.#commitProgress());
        return;
      } catch {
        await sleep(RETRY_AFTER);
      }
    }
  }

  async #commitProgress(): Promise<void> {
    for (;;) {
      const [offset = this.#end] = this.#unfinished;
      if (offset === this.#committed) return;
      try {
        await this.#commit(offset);
        this.#committed = offset;
      } catch {
        await sleep(RETRY_AFTER);
      }
    }
  }
}
