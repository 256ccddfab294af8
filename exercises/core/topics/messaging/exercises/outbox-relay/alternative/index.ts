/** A relay that polls the outbox, so it also finds the messages from before a restart. */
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

/** Gives a message to the broker. Rejects when there is no answer in time: then you don't know whether the broker has it. */
export type Publish = (message: Message) => Promise<'confirmed' | 'refused'>;

interface Row {
  readonly message: Message;
  readonly state: 'waiting' | 'published' | 'refused';
}

export class OrderService {
  private readonly sending = new Set<string>();

  constructor(
    private readonly publish: Publish,
    private readonly store: Store,
  ) {}

  async start(): Promise<void> {
    for (;;) {
      // This sync doesn't cover the orders that are placed while it runs.
      const count = this.count();
      await this.store.sync();
      for (const [index, { message, state }] of this.rows().slice(0, count).entries()) {
        const { customer } = message.order;
        if (state !== 'waiting' || this.sending.has(customer)) continue;
        this.sending.add(customer);
        void this.send(index, message).finally(() => this.sending.delete(customer));
      }
      await sleep(4);
    }
  }

  async place(order: Order): Promise<void> {
    const count = this.count();
    this.store.set(`row ${count}`, { message: { id: `m${count}`, order }, state: 'waiting' } satisfies Row);
    this.store.set('count', count + 1);
    await this.store.sync();
  }

  async find(id: string): Promise<Order | undefined> {
    return this.rows().find(({ message }) => message.order.id === id)?.message.order;
  }

  async deadLetters(): Promise<readonly string[]> {
    return this.rows().flatMap(({ message, state }) => (state === 'refused' ? [message.order.id] : []));
  }

  private async send(index: number, message: Message): Promise<void> {
    const answer = await this.publish(message).catch(() => undefined);
    if (answer === undefined) return;
    this.store.set(`row ${index}`, { message, state: answer === 'confirmed' ? 'published' : 'refused' } satisfies Row);
    await this.store.sync();
  }

  private rows(): readonly Row[] {
    return Array.from({ length: this.count() }, (_, index) => this.store.get<Row>(`row ${index}`)!);
  }

  private count(): number {
    return this.store.get<number>('count') ?? 0;
  }
}
