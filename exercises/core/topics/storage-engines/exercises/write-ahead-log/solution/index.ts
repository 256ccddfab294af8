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

export class Store {
  readonly #file: LogFile;
  readonly #rows = new Map<string, string>();
  #length = 0;
  /** The file is compacted beyond this length. The limit grows with the rows, so compaction stays rare. */
  #limit = 0;
  /** The latest write. The next one waits for it. */
  #last: Promise<void> = Promise.resolve();

  constructor(file: LogFile) {
    this.#file = file;
  }

  /** Called once after each start of the machine, before anything else. */
  async open(): Promise<void> {
    const lines = (await this.#file.read()).split('\n');
    for (const line of lines) {
      const text = line.slice(8);
      // No confirmed write can follow a damaged line, so recovery stops here.
      if (checksum(text) !== line.slice(0, 8)) break;
      this.#apply(JSON.parse(text) as Changes);
    }
    // New lines must not come after a damaged one.
    await this.#shorten();
  }

  /** The value of a row; null if there is none. */
  get(key: string): string | null {
    return this.#rows.get(key) ?? null;
  }

  /** Returns when the changes are safe. After a crash, there are either all of them or none. */
  write(changes: Changes): Promise<void> {
    this.#last = this.#last.then(() => this.#save(changes));
    return this.#last;
  }

  async #save(changes: Changes): Promise<void> {
    const line = lineOf(changes);
    await this.#file.append(line);
    await this.#file.sync();
    this.#apply(changes);
    this.#length += line.length;
    if (this.#length > this.#limit) await this.#shorten();
  }

  #apply(changes: Changes): void {
    for (const [key, value] of Object.entries(changes)) {
      if (value === null) this.#rows.delete(key);
      else this.#rows.set(key, value);
    }
  }

  /** Replaces all lines with a single one that has every row. */
  async #shorten(): Promise<void> {
    const line = lineOf(Object.fromEntries(this.#rows));
    await this.#file.replace(line);
    this.#length = line.length;
    this.#limit = 2 * line.length + 1_000;
  }
}

function lineOf(changes: Changes): string {
  const text = JSON.stringify(changes);
  return `${checksum(text)}${text}\n`;
}

/** Eight characters that are almost certainly different for any other text. */
export function checksum(text: string): string {
  let sum = 0x811c9dc5;
  for (let place = 0; place < text.length; place++) sum = Math.imul(sum ^ text.charCodeAt(place), 0x01000193);
  return (sum >>> 0).toString(16).padStart(8, '0');
}
