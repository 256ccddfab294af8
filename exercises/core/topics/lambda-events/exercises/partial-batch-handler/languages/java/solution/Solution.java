import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Lambda functions that give customers points for their orders: one behind an SQS queue, one behind a Kinesis stream. */
class Solution {
  /** The milliseconds to reserve for one more call to the table, and for returning the response. */
  private static final int RESERVE = 100;

  static BatchResponse handler(SQSEvent event, Context context) {
    List<BatchItemFailure> failures = new ArrayList<>();
    // Once a message has to come back, so do the later ones of its group.
    Set<String> blocked = new HashSet<>();
    for (SQSMessage message : event.records()) {
      String group = message.attributes().get("MessageGroupId");
      if (!blocked.contains(group) && tryToHandle(message.body(), context)) continue;
      failures.add(new BatchItemFailure(message.messageId()));
      if (group != null) blocked.add(group);
    }
    return new BatchResponse(failures);
  }

  static BatchResponse streamHandler(KinesisEvent event, Context context) {
    for (KinesisEventRecord record : event.records()) {
      if (!tryToHandle(record.kinesis().data(), context))
        return new BatchResponse(List.of(new BatchItemFailure(record.kinesis().sequenceNumber())));
    }
    return new BatchResponse(List.of());
  }

  private static boolean tryToHandle(String json, Context context) {
    if (context.getRemainingTimeInMillis() <= RESERVE) return false;
    try {
      addPoints(Dsim.fromJson(json, Order.class));
      return true;
    } catch (ConditionalCheckFailedException countedBefore) {
      return true;
    } catch (DynamoDbException | IllegalArgumentException error) {
      return false;
    }
  }

  // The customers' points, in a DynamoDB table. Everything below is finished.

  private static Consumer<Order> table;

  /** Called by the tests, which play the table. */
  static void connect(Consumer<Order> update) {
    table = update;
  }

  /**
   * Adds the points of an order to its customer's account, and records that the order is counted. It takes up to 80 ms.
   *
   * @throws DynamoDbException one of its subclasses, or itself if the order or one of its fields is null
   */
  static void addPoints(Order order) {
    try {
      table.accept(order);
    } catch (Dsim.RemoteError error) {
      String[] parts = error.getMessage().split(": ", 2);
      throw switch (parts[0]) {
        case "ConditionalCheckFailedException" -> new ConditionalCheckFailedException(parts[1]);
        case "ProvisionedThroughputExceededException" -> new ProvisionedThroughputExceededException(parts[1]);
        default -> new DynamoDbException(error.getMessage());
      };
    }
  }
}

record Order(String order, String customer, Integer points) {}

record SQSEvent(List<SQSMessage> records) {}

/**
 * @param body an {@code Order} as JSON, if all is well
 * @param attributes {@code ApproximateReceiveCount}, and in a FIFO queue {@code MessageGroupId}
 */
record SQSMessage(String messageId, String receiptHandle, String body, Map<String, String> attributes) {}

/** @param records of one shard, in order */
record KinesisEvent(List<KinesisEventRecord> records) {}

record KinesisEventRecord(String eventID, KinesisRecord kinesis) {}

/** @param data an {@code Order} as JSON. Lambda encodes it in Base64; here, it is decoded already */
record KinesisRecord(String sequenceNumber, String partitionKey, String data) {}

interface Context {
  /** When it comes to 0, Lambda ends the function, and the whole batch returns to the queue. */
  int getRemainingTimeInMillis();
}

/**
 * From a queue, Lambda deletes every message of the batch that isn't listed here. In a stream, it continues at the
 * lowest sequence number that is listed, or after the batch if there is none.
 */
record BatchResponse(List<BatchItemFailure> batchItemFailures) {}

/** @param itemIdentifier a {@code messageId} or a {@code sequenceNumber} */
record BatchItemFailure(String itemIdentifier) {}

/** The table has refused a request. Nothing was written. */
class DynamoDbException extends RuntimeException {
  DynamoDbException(String message) {
    super(message);
  }
}

/** The order was counted before. */
class ConditionalCheckFailedException extends DynamoDbException {
  ConditionalCheckFailedException(String message) {
    super(message);
  }
}

/** The table is throttled. */
class ProvisionedThroughputExceededException extends DynamoDbException {
  ProvisionedThroughputExceededException(String message) {
    super(message);
  }
}
