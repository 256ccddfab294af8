/** A payment service that can be asked twice. */
import { sleep, type Store } from 'dsim';

export interface Payment {
  /** In cents. */
  readonly amount: number;
  readonly card: string;
}

/** What a client gets. `charge` is the id of the charge. */
export type Answer = { readonly status: 200; readonly charge: string } | { readonly status: 402 | 409 | 422 | 503 };

/**
 * Charges a card. Rejects when there is no answer in time: then you don't know whether it was charged.
 * @param key names the charge: for an hour, the card network answers the same for the same key and charges nothing more
 * @returns the id of the charge, or null where the card was declined
 */
export type Charge = (key: string, amount: number, card: string) => Promise<string | null>;

/** What the service knows of a key. Without an answer, the card may have been charged or not. */
interface Entry extends Payment {
  readonly since: number;
  readonly answer: Answer | null;
}

const MINUTE = 60 * 1000;
const DAY = 24 * 60 * MINUTE;

export class Payments {
  readonly #charge: Charge;
  readonly #store: Store;
  /** The keys that this process is working on. A crash ends that work, so they aren't saved. */
  readonly #busy = new Set<string>();

  constructor(charge: Charge, store: Store) {
    this.#charge = charge;
    this.#store = store;
    void this.#settleOpenPayments();
  }

  async pay(key: string, { amount, card }: Payment): Promise<Answer> {
    const known = this.#known(key);
    if (known && (known.amount !== amount || known.card !== card)) return { status: 422 };
    if (this.#busy.has(key)) return { status: 409 };
    return known?.answer ?? this.#settle(key, known ?? { amount, card, since: Date.now(), answer: null });
  }

  /** Saves the key's payment before charging the card, and saves the answer before the client gets it. */
  async #settle(key: string, entry: Entry): Promise<Answer> {
    // With no await between checking the key and claiming it, no other request can interleave.
    this.#busy.add(key);
    try {
      await this.#write(key, entry);
      // A client may use its key again after a day. For the card network, that has to be another payment.
      const charge = await this.#charge(`${key} ${entry.since}`, entry.amount, entry.card);
      const answer: Answer = charge === null ? { status: 402 } : { status: 200, charge };
      await this.#write(key, { ...entry, answer });
      return answer;
    } catch {
      return { status: 503 };
    } finally {
      this.#busy.delete(key);
    }
  }

  /** The card network forgets a charge after an hour. The client may come back later than that, so don't wait for it. */
  async #settleOpenPayments(): Promise<void> {
    for (;;) {
      for (const key of this.#open) {
        const entry = this.#known(key);
        if (entry && !entry.answer && !this.#busy.has(key)) await this.#settle(key, entry);
      }
      await sleep(20 * MINUTE);
    }
  }

  #known(key: string): Entry | undefined {
    const entry = this.#store.get<Entry>(`payment ${key}`);
    return entry && Date.now() - entry.since < DAY ? entry : undefined;
  }

  /** The keys of the payments that have no answer yet. */
  get #open(): readonly string[] {
    return this.#store.get<string[]>('open') ?? [];
  }

  async #write(key: string, entry: Entry): Promise<void> {
    this.#store.set(`payment ${key}`, entry);
    const others = this.#open.filter((other) => other !== key);
    this.#store.set('open', entry.answer ? others : [...others, key]);
    await this.#store.sync();
  }
}
