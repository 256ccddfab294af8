/**
 * Lambda functions that give customers points for their orders: one behind an SQS queue, one behind a Kinesis stream.
 */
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
 * Of a queue, Lambda deletes every message of the batch whose `messageId` isn't listed here. Of a stream, it reads on
 * from the lowest
 * `sequenceNumber` that is listed, or behind the batch where none is.
 */
export interface BatchResponse {
  readonly batchItemFailures: readonly { readonly itemIdentifier: string }[];
}

/** The milliseconds to reserve for one more call to the table, and for returning the response. */
const RESERVE = 100;

export async function handler({ Records }: SQSEvent, context: Context): Promise<BatchResponse> {
  const failures: { readonly itemIdentifier: string }[] = [];
  /** The groups with a failed message. Their later messages have to be redelivered too, to stay in order. */
  const blocked = new Set<string | undefined>();
  for (const record of Records) {
    const { messageId, attributes } = record;
    const group = attributes.MessageGroupId;
    const mustWait = blocked.has(group);
    if (!mustWait && context.getRemainingTimeInMillis() > RESERVE && (await isHandled(record.body))) continue;
    failures.push({ itemIdentifier: messageId });
    if (group !== undefined) blocked.add(group);
  }
  return { batchItemFailures: failures };
}

/** A shard is ordered as a whole, so the handler stops at the first record that fails. */
export async function streamHandler({ Records }: KinesisEvent, context: Context): Promise<BatchResponse> {
  for (const { kinesis } of Records) {
    if (context.getRemainingTimeInMillis() > RESERVE && (await isHandled(kinesis.data))) continue;
    return { batchItemFailures: [{ itemIdentifier: kinesis.sequenceNumber }] };
  }
  return { batchItemFailures: [] };
}

async function isHandled(json: string): Promise<boolean> {
  try {
    await addPoints(JSON.parse(json) as Order);
    return true;
  } catch (error) {
    // A failed condition means that an earlier delivery counted the order, so it's a success.
    return (error as Error).name === 'ConditionalCheckFailedException';
  }
}

// The customers' points, in a DynamoDB table. Everything below is finished.

let update: (order: Order) => Promise<void>;

/** Called by the tests, which play the table. */
export function connect(table: (order: Order) => Promise<void>): void {
  update = table;
}

/**
 * Adds the points of an order to its customer's account, and writes down that the order is counted. It takes up to 80
 * ms.
 * @throws an error with the name that the AWS SDK gives it: `ConditionalCheckFailedException` where the order was
 * counted before,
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
