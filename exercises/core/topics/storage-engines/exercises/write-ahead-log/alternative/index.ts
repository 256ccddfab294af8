/** Saves rows in a file, and gets them back after a crash. */

export interface LogFile {
  /** Everything that is in the file now. */
  read(): Promise<string>;
  /** Adds text at the end. */
  append(text: string): Promise<void>;
  /** Returns when everything is safe whose append() had returned before this call. */
  sync(): Promise<void>;
  /** Puts another text in place of the whole file, and returns when that is safe. A crash leaves the old text or the new one. */
  replace(text: string): Promise<void>;
}

/** The rows that a write changes, by their keys. Null deletes a row. */
export type Changes = Readonly<Record<string, string | null>>;

interface Waiting {
  readonly changes: Changes;
  readonly done: () => void;
}

/** Writes that come at the same time share a sync. Damaged records are skipped, not removed. */
export class Store {
  readonly #file: LogFile;
  #rows: Readonly<Record<string, string | null>> = Object.create(null);
  #waiting: Waiting[] = [];
  #isBusy = false;
  #size = 0;
  #limit = 1_000;

  constructor(file: LogFile) {
    this.#file = file;
  }

  async open(): Promise<void> {
    const text = await this.#file.read();
    this.#size = text.length;
    for (const record of text.split('|')) {
      const [sum, length, ...parts] = record.split(':');
      // The remains of a damaged record may follow this record's content.
      const content = parts.join(':').slice(0, Number(length));
      if (content !== '' && checksum(content) === sum) this.#add([JSON.parse(content)]);
    }
    // Damage and old records don't count. Otherwise, the file could grow a little with each start.
    this.#limit = limitFor(buildSnapshot(this.#rows));
  }

  get(key: string): string | null {
    return this.#rows[key] ?? null;
  }

  write(changes: Changes): Promise<void> {
    return new Promise((done) => {
      this.#waiting.push({ changes, done });
      if (!this.#isBusy) void this.#work();
    });
  }

  async #work(): Promise<void> {
    this.#isBusy = true;
    while (this.#waiting.length > 0) {
      const batch = this.#waiting;
      this.#waiting = [];
      const records = batch.map(({ changes }) => recordOf(changes)).join('');
      if (this.#size + records.length > this.#limit) {
        const all = Object.assign(Object.create(null), this.#rows, ...batch.map(({ changes }) => changes));
        const short = buildSnapshot(all);
        await this.#file.replace(short);
        this.#size = short.length;
        this.#limit = limitFor(short);
      } else {
        await this.#file.append(records);
        await this.#file.sync();
        this.#size += records.length;
      }
      this.#add(batch.map(({ changes }) => changes));
      for (const { done } of batch) done();
    }
    this.#isBusy = false;
  }

  #add(all: readonly Changes[]): void {
    this.#rows = Object.assign(Object.create(null), this.#rows, ...all);
  }
}

/** Builds a snapshot: a single record with all rows that aren't deleted. */
function buildSnapshot(rows: Changes): string {
  return recordOf(Object.fromEntries(Object.entries(rows).filter(([, value]) => value !== null)));
}

const limitFor = (short: string): number => 3 * short.length + 1_000;

/** Escapes the separator that comes before each record, so that no record contains it. */
const encode = (text: string): string => text.replaceAll('|', '\\u007c');

function recordOf(changes: Changes): string {
  const content = encode(JSON.stringify(changes));
  return `|${checksum(content)}:${content.length}:${content}`;
}

/** Eight characters that are almost certainly different for any other text. */
export function checksum(text: string): string {
  let sum = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) sum = Math.imul(sum ^ text.charCodeAt(index), 0x01000193);
  return (sum >>> 0).toString(16).padStart(8, '0');
}
