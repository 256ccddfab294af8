/** Sells the seats of a concert. They are counted in one item of a DynamoDB table. */
import { sleep } from 'dsim';

/** The item: `{ event: 'concert', seats: 500 }` at first. You may add attributes. */
export interface Event {
  readonly event: string;
  /** How many are left. */
  readonly seats: number;
}

interface State extends Event {
  readonly version?: number;
  readonly sold?: ReadonlySet<string>;
}

/** Optimistic locking: reads the whole item, changes it, and writes it back if its version is still the same. */
export class BoxOffice {
  readonly #table: DynamoDBDocument;
  readonly #event: string;

  constructor(send: Send, event: string) {
    this.#table = new DynamoDBDocument(send);
    this.#event = event;
  }

  async sell(order: string, seats: number): Promise<boolean> {
    const after = await this.#change((left, sold) =>
      sold.has(order) || left < seats ? null : { left: left - seats, sold: new Set([...sold, order]) },
    );
    return after.sold?.has(order) ?? false;
  }

  async cancel(order: string, seats: number): Promise<void> {
    await this.#change((left, sold) =>
      sold.has(order) ? { left: left + seats, sold: new Set([...sold].filter((other) => other !== order)) } : null,
    );
  }

  async left(): Promise<number> {
    return (await this.#change(() => null)).seats;
  }

  /** @param work says what becomes of the item, or null where it is to stay @returns the item afterwards */
  async #change(
    work: (
      left: number,
      sold: ReadonlySet<string>,
    ) => { readonly left: number; readonly sold: ReadonlySet<string> } | null,
  ): Promise<State> {
    for (;;) {
      try {
        const Key = { event: this.#event };
        const { Item } = await this.#table.get<State>({ Key, ConsistentRead: true });
        const state = Item!;
        const next = work(state.seats, state.sold ?? new Set());
        if (!next) return state;
        const version = (state.version ?? 0) + 1;
        await this.#table.update({
          Key,
          UpdateExpression: 'SET seats = :left, sold = :sold, version = :next',
          ConditionExpression: state.version === undefined ? 'attribute_not_exists(version)' : 'version = :version',
          ExpressionAttributeValues: {
            ':left': next.left,
            ':sold': next.sold,
            ':next': version,
            ':version': state.version,
          },
        });
        return { ...state, seats: next.left, sold: next.sold, version };
      } catch {
        await sleep(Math.random() * 50);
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
   * - `ADD seats :n` adds to a number, and `ADD names :s` adds the elements of a `Set`. What isn't there yet begins as 0 or empty.
   * - `DELETE names :s` takes elements out of a set.
   * - `SET a = :v, b = b - :n` sets attributes, and `REMOVE a` removes one.
   *
   * Several actions of a kind stand behind each other with commas: `ADD seats :n, names :s DELETE others :o`.
   */
  readonly UpdateExpression: string;
  /** Such as `seats >= :n`, `contains(names, :v)` or `attribute_exists(names)`, combined with `AND`, `OR`, `NOT` and parentheses. */
  readonly ConditionExpression?: string;
  /** By name, with the colon. */
  readonly ExpressionAttributeValues?: Readonly<Record<string, unknown>>;
  /** The attributes that placeholders such as `#order` stand for. */
  readonly ExpressionAttributeNames?: Readonly<Record<string, string>>;
  readonly ReturnValues?: 'NONE' | 'ALL_OLD' | 'ALL_NEW' | 'UPDATED_OLD' | 'UPDATED_NEW';
}

/**
 * Like the class of this name in `@aws-sdk/lib-dynamodb`, with one table and without retries. Errors have the SDK's names:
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
