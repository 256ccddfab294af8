/** An order service that publishes what it saves, by way of a transactional outbox. */
import { sleep, type Store } from 'dsim';

export interface Order {
  readonly id: string;
  readonly customer: string;
  readonly item: string;
}

export interface Message {
  /** Yours to choose: no other message has it, and it stays the same however often the message is published. */
  readonly id: string;
  readonly order: Order;
}

/**
 * Gives a message to the broker. Rejects when there is no answer in time: then you don't know whether the broker has
 * it.
 */
export type Publish = (message: Message) => Promise<'confirmed' | 'refused'>;

const RETRY_AFTER = 20;

export class OrderService {
  readonly #publish: Publish;
  readonly #store: Store;
  /** Customers whose messages are being published. */
  readonly #busy = new Set<string>();

  constructor(publish: Publish, store: Store) {
    this.#publish = publish;
    this.#store = store;
  }

  async start(): Promise<void> {
    for (const { order } of this.#outbox) void this.#relay(order.customer);
  }

  /** Saves the order and its message with one sync, so either both are on disk or neither is. */
  async place(order: Order): Promise<void> {
    this.#store.set(`order ${order.id}`, order);
    this.#store.set('outbox', [...this.#outbox, { id: `placed ${order.id}`, order }]);
    await this.#store.sync();
    void this.#relay(order.customer);
  }

  async find(id: string): Promise<Order | undefined> {
    return this.#store.get<Order>(`order ${id}`);
  }

  async deadLetters(): Promise<readonly string[]> {
    return this.#dead;
  }

  /** Publishes the messages of one customer, one after the other. */
  async #relay(customer: string): Promise<void> {
    if (this.#busy.has(customer)) return;
    this.#busy.add(customer);
    for (;;) {
      const message = this.#outbox.find(({ order }) => order.customer === customer);
      if (!message) break;
      // The outbox may hold an order that isn't on disk yet. The broker must not get it until it is.
      await this.#store.sync();
      const answer = await this.#insist(message);
      if (answer === 'refused') this.#store.set('dead', [...this.#dead, message.order.id]);
      this.#store.set(
        'outbox',
        this.#outbox.filter(({ id }) => id !== message.id),
      );
      await this.#store.sync();
    }
    this.#busy.delete(customer);
  }

  async #insist(message: Message): Promise<'confirmed' | 'refused'> {
    for (;;) {
      try {
        return await this.#publish(message);
      } catch {
        await sleep(RETRY_AFTER);
      }
    }
  }

  get #outbox(): readonly Message[] {
    return this.#store.get<Message[]>('outbox') ?? [];
  }

  get #dead(): readonly string[] {
    return this.#store.get<string[]>('dead') ?? [];
  }
}
