/** Keeps values of a database in memory. */

/** Reads a value from the database; null if the key has none. */
export type Read = (key: string) => Promise<string | null>;
/** Writes a value to the database. */
export type Write = (key: string, value: string) => Promise<void>;

interface Entry {
  /** The value that was read. It is undefined until the read finishes. */
  value?: string | null;
  readonly reading: Promise<string | null>;
}

/** Uses leases, as a shared cache does: a read may store its value only if its lease is still the latest. */
export class Cache {
  readonly #read: Read;
  readonly #write: Write;
  readonly #entries = new Map<string, Entry>();
  readonly #leases = new Map<string, number>();

  constructor(read: Read, write: Write) {
    this.#read = read;
    this.#write = write;
  }

  async get(key: string): Promise<string | null> {
    const entry = this.#entries.get(key);
    if (entry) return entry.value === undefined ? entry.reading : entry.value;
    const lease = this.#endLease(key);
    const reading = this.#read(key);
    this.#entries.set(key, { reading });
    try {
      const value = await reading;
      if (this.#leases.get(key) === lease) this.#entries.set(key, { value, reading });
      return value;
    } catch (error) {
      if (this.#leases.get(key) === lease) this.#entries.delete(key);
      throw error;
    }
  }

  async put(key: string, value: string): Promise<void> {
    try {
      await this.#write(key, value);
    } finally {
      this.#endLease(key);
      this.#entries.delete(key);
    }
  }

  /** Invalidates the key's current lease, and returns the next one. */
  #endLease(key: string): number {
    const next = (this.#leases.get(key) ?? 0) + 1;
    this.#leases.set(key, next);
    return next;
  }
}
