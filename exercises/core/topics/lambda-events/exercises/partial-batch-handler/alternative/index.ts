/** Lambda functions that give customers points for their orders: one behind an SQS queue, one behind a Kinesis stream. */
export interface Order {
  readonly order: string;
  readonly customer: string;
  readonly points: number;
}

export interface SQSRecord {
  readonly messageId: string;
  readonly receiptHandle: string;
  /** An `Order` as JSON, if all is well. */
  readonly body: string;
  readonly attributes: {
    readonly ApproximateReceiveCount: string;
    /** Only in a FIFO queue: the messages of one group have to be handled in order. */
    readonly MessageGroupId?: string;
  };
}

export interface SQSEvent {
  readonly Records: readonly SQSRecord[];
}

export interface KinesisEvent {
  /** Of one shard, in order. */
  readonly Records: readonly {
    readonly eventID: string;
    readonly kinesis: {
      readonly sequenceNumber: string;
      readonly partitionKey: string;
      /** An `Order` as JSON. Lambda encodes it in Base64; here, it is decoded already. */
      readonly data: string;
    };
  }[];
}

export interface Context {
  /** When it comes to 0, Lambda ends the function, and the whole batch returns to the queue. */
  getRemainingTimeInMillis(): number;
}

/**
 * Of a queue, Lambda deletes every message of the batch whose `messageId` isn't listed here. Of a stream, it reads on from the lowest
 * `sequenceNumber` that is listed, or behind the batch where none is.
 */
export interface BatchResponse {
  readonly batchItemFailures: readonly { readonly itemIdentifier: string }[];
}

/**
 * Works on all groups at the same time, and on the messages of a group one after another. A message of a standard queue
 * is a group of its own.
 */
export async function handler(event: SQSEvent, context: Context): Promise<BatchResponse> {
  const lineOf = ({ messageId, attributes }: SQSRecord): string => attributes.MessageGroupId ?? messageId;
  const lines = [...new Set(event.Records.map(lineOf))].map((line) =>
    event.Records.filter((record) => lineOf(record) === line),
  );
  const left = await Promise.all(
    lines.map((line) =>
      workThrough(
        line.map(({ messageId, body }) => ({ id: messageId, json: body })),
        context,
      ),
    ),
  );
  return { batchItemFailures: left.flat() };
}

export async function streamHandler(event: KinesisEvent, context: Context): Promise<BatchResponse> {
  return {
    batchItemFailures: await workThrough(
      event.Records.map(({ kinesis }) => ({ id: kinesis.sequenceNumber, json: kinesis.data })),
      context,
    ),
  };
}

interface Work {
  readonly id: string;
  readonly json: string;
}

/** Handles a group's messages in order, and returns the ones that have to be redelivered. */
async function workThrough(line: readonly Work[], context: Context): Promise<BatchResponse['batchItemFailures']> {
  const [first, ...rest] = line;
  if (!first) return [];
  const isDone = context.getRemainingTimeInMillis() >= 90 && (await countOrder(first)) !== 'failed';
  return isDone ? workThrough(rest, context) : line.map(({ id }) => ({ itemIdentifier: id }));
}

function countOrder({ json }: Work): Promise<'counted' | 'counted before' | 'failed'> {
  return Promise.resolve(json)
    .then((text) => addPoints(JSON.parse(text) as Order))
    .then(
      () => 'counted' as const,
      ({ name }: Error) => (name === 'ConditionalCheckFailedException' ? 'counted before' : 'failed'),
    );
}

// The customers' points, in a DynamoDB table. Everything below is finished.

let update: (order: Order) => Promise<void>;

/** Called by the tests, which play the table. */
export function connect(table: (order: Order) => Promise<void>): void {
  update = table;
}

/**
 * Adds the points of an order to its customer's account, and writes down that the order is counted. It takes up to 80 ms.
 * @throws an error with the name that the AWS SDK gives it: `ConditionalCheckFailedException` where the order was counted before,
 *   `ProvisionedThroughputExceededException` where the table is throttled
 */
async function addPoints(order: Order): Promise<void> {
  try {
    await update(order);
  } catch (thrown) {
    const { message } = thrown as Error;
    const error = new Error(message);
    error.name = message.split(':', 1)[0]!;
    throw error;
  }
}
