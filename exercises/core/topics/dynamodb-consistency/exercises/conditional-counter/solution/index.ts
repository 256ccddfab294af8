/** Sells the seats of a concert. They are counted in one item of a DynamoDB table. */
import { sleep } from 'dsim';

/** The item: `{ event: 'concert', seats: 500 }` at first. You may add attributes. */
export interface Event {
  readonly event: string;
  /** How many are left. */
  readonly seats: number;
}

/** The item also says which orders are counted, so that the counter and the orders can't disagree. */
interface Counted extends Event {
  readonly orders?: ReadonlySet<string>;
}

export class BoxOffice {
  readonly #table: DynamoDBDocument;
  readonly #event: string;

  constructor(send: Send, event: string) {
    this.#table = new DynamoDBDocument(send);
    this.#event = event;
  }

  /**
   * @returns whether the order has its seats. If it has them already, it takes no more.
   */
  async sell(order: string, seats: number): Promise<boolean> {
    const isSold = await this.#update({
      UpdateExpression: 'ADD seats :taken, orders :orders',
      ConditionExpression: 'seats >= :seats AND NOT contains(orders, :order)',
      ExpressionAttributeValues: { ':taken': -seats, ':seats': seats, ':order': order, ':orders': new Set([order]) },
    });
    // Either too few seats are left, or this order is already counted.
    return isSold || ((await this.#read()).orders?.has(order) ?? false);
  }

  /** Gives the seats of an order back, once. @param seats how many it had */
  async cancel(order: string, seats: number): Promise<void> {
    await this.#update({
      UpdateExpression: 'ADD seats :seats DELETE orders :orders',
      ConditionExpression: 'contains(orders, :order)',
      ExpressionAttributeValues: { ':seats': seats, ':order': order, ':orders': new Set([order]) },
    });
  }

  /** How many seats are left, every confirmed sale counted. */
  async left(): Promise<number> {
    return (await this.#read()).seats;
  }

  /**
   * An update that may be repeated, since its condition fails once it was carried out.
   * @returns whether the condition held
   */
  async #update(input: Omit<UpdateInput, 'Key'>): Promise<boolean> {
    return this.#insist(async () => {
      try {
        await this.#table.update({ Key: { event: this.#event }, ...input });
        return true;
      } catch (error) {
        if ((error as Error).name === 'ConditionalCheckFailedException') return false;
        throw error;
      }
    });
  }

  #read(): Promise<Counted> {
    return this.#insist(
      async () => (await this.#table.get<Counted>({ Key: { event: this.#event }, ConsistentRead: true })).Item!,
    );
  }

  /** Tries again until the table answers, after pauses that grow. */
  async #insist<Result>(attempt: () => Promise<Result>): Promise<Result> {
    for (let pause = 20; ; pause = Math.min(2 * pause, 500)) {
      try {
        return await attempt();
      } catch {
        await sleep(pause * (0.5 + Math.random()));
      }
    }
  }
}

// The part of Amazon's SDK that you need. Everything below is finished.

/** How requests reach the table. The tests play it. */
export type Send = (command: 'Get' | 'Update', input: object) => Promise<unknown>;

export interface UpdateInput {
  readonly Key: { readonly event: string };
  /**
   * - `ADD seats :n` adds to a number, and `ADD names :s` adds the elements of a `Set`. What isn't there yet begins as
   * 0 or empty.
   * - `DELETE names :s` takes elements out of a set.
   * - `SET a = :v, b = b - :n` sets attributes, and `REMOVE a` removes one.
   *
   * Several actions of a kind stand behind each other with commas: `ADD seats :n, names :s DELETE others :o`.
   */
  readonly UpdateExpression: string;
  /**
   * Such as `seats >= :n`, `contains(names, :v)` or `attribute_exists(names)`, combined with `AND`, `OR`, `NOT`
   * and parentheses.
   */
  readonly ConditionExpression?: string;
  /** By name, with the colon. */
  readonly ExpressionAttributeValues?: Readonly<Record<string, unknown>>;
  /** The attributes that placeholders such as `#order` stand for. */
  readonly ExpressionAttributeNames?: Readonly<Record<string, string>>;
  readonly ReturnValues?: 'NONE' | 'ALL_OLD' | 'ALL_NEW' | 'UPDATED_OLD' | 'UPDATED_NEW';
}

/**
 * Like the class of this name in `@aws-sdk/lib-dynamodb`, with one table and without retries. Errors have the SDK's
 * names:
 *
 * - `ConditionalCheckFailedException`: the condition doesn't hold. Nothing was written.
 * - `ProvisionedThroughputExceededException`: too many requests. Nothing was written.
 * - `TimeoutError`: no response came. The request was carried out, or it wasn't.
 */
export class DynamoDBDocument {
  readonly #send: Send;

  constructor(send: Send) {
    this.#send = send;
  }

  /** Without `ConsistentRead`, any replica answers, and it may be behind. */
  get<Item>(input: {
    readonly Key: { readonly event: string };
    readonly ConsistentRead?: boolean;
  }): Promise<{ readonly Item?: Item }> {
    return this.#request('Get', input);
  }

  /** Carries out all actions at once, or nothing. There is a result only with `ReturnValues`. */
  update<Item>(input: UpdateInput): Promise<{ readonly Attributes: Item } | undefined> {
    return this.#request('Update', input);
  }

  async #request<Output>(command: Parameters<Send>[0], input: object): Promise<Output> {
    try {
      return (await this.#send(command, input)) as Output;
    } catch (thrown) {
      const { message } = thrown as Error;
      const error = new Error(message);
      error.name = message.split(':', 1)[0]!;
      throw error;
    }
  }
}
