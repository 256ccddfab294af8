/** Keeps values of a database in memory. */

/** Reads a value from the database; null if the key has none. */
export type Read = (key: string) => Promise<string | null>;
/** Writes a value to the database. */
export type Write = (key: string, value: string) => Promise<void>;

export class Cache {
  readonly #read: Read;
  readonly #write: Write;
  /** The latest read of each key, finished or not. Later callers share that read. */
  readonly #reads = new Map<string, Promise<string | null>>();

  constructor(read: Read, write: Write) {
    this.#read = read;
    this.#write = write;
  }

  /** The value of a key, as it was when this was called, or later. */
  async get(key: string): Promise<string | null> {
    const known = this.#reads.get(key);
    if (known) return known;
    const reading = this.#read(key);
    this.#reads.set(key, reading);
    try {
      return await reading;
    } catch (error) {
      // After a write, another caller may have begun a new read, which must stay.
      if (this.#reads.get(key) === reading) this.#reads.delete(key);
      throw error;
    }
  }

  /** Returns when the database has the value. */
  async put(key: string, value: string): Promise<void> {
    try {
      await this.#write(key, value);
    } finally {
      // Reads that began before this moment may have the old value, even those that aren't finished.
      this.#reads.delete(key);
    }
  }
}
