import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Sells the seats of a concert. Its item is {@code {event=concert, seats=500}} at first. You may add attributes. */
class BoxOffice {
  private final Table table;
  private final Map<String, String> key;

  BoxOffice(Send send, String event) {
    table = new Table(send);
    key = Map.of("event", event);
  }

  /** Returns whether the order has its seats. If it has them already, it takes no more. */
  boolean sell(String order, int seats) {
    String condition = "seats >= :seats AND NOT contains(orders, :order)";
    if (update("SET seats = seats - :seats ADD orders :orders", condition, order, seats)) return true;
    // Either too few seats are left, or this order is already counted.
    return read().getStringSet("orders").contains(order);
  }

  /** Gives the seats of an order back, once. */
  void cancel(String order, int seats) {
    update("SET seats = seats + :seats DELETE orders :orders", "contains(orders, :order)", order, seats);
  }

  /** How many seats are left, every confirmed sale counted. */
  int left() {
    return read().getInt("seats");
  }

  /** Returns whether the condition held. The condition fails once the update is applied, so a retry is safe. */
  private boolean update(String actions, String condition, String order, int seats) {
    var request =
        UpdateItemRequest.builder()
            .key(key)
            .updateExpression(actions)
            .conditionExpression(condition)
            .expressionAttributeValues(Map.of(":seats", seats, ":order", order, ":orders", Set.of(order)))
            .build();
    try {
      retry(() -> table.updateItem(request));
      return true;
    } catch (ConditionalCheckFailedException refused) {
      return false;
    }
  }

  private Item read() {
    return retry(() -> table.getItem(key, true));
  }

  /** Tries again until the table answers, with exponential backoff and jitter. */
  private static <T> T retry(Supplier<T> attempt) {
    for (long pause = 20; ; pause = Math.min(2 * pause, 500)) {
      try {
        return attempt.get();
      } catch (ProvisionedThroughputExceededException | ApiCallTimeoutException error) {
        Dsim.sleep(pause / 2 + Dsim.random().nextLong(pause));
      }
    }
  }
}

// The part of Amazon's SDK that you need. Everything below is finished.

/** One table, without retries. Values are plain numbers, strings, booleans, sets, lists and maps. */
class Table {
  private record Response(Item item, Item attributes) {}

  private final Send send;

  Table(Send send) {
    this.send = send;
  }

  /** @param consistentRead without it, any replica answers, and it may be behind */
  Item getItem(Map<String, String> key, boolean consistentRead) {
    return request("Get", Map.of("Key", key, "ConsistentRead", consistentRead)).item();
  }

  /** Carries out all actions at once, or nothing. Returns what {@code returnValues} asks for, or else null. */
  Item updateItem(UpdateItemRequest request) {
    Response response = request("Update", request.parameters());
    return response == null ? null : response.attributes();
  }

  private Response request(String operation, Map<String, ?> input) {
    try {
      return send.call(operation, new TreeMap<>(input), Response.class);
    } catch (Dsim.RemoteError error) {
      String[] parts = error.getMessage().split(": ", 2);
      throw switch (parts[0]) {
        case "TimeoutError" -> new ApiCallTimeoutException(parts[1]);
        case "ConditionalCheckFailedException" -> new ConditionalCheckFailedException(parts[1]);
        case "ProvisionedThroughputExceededException" -> new ProvisionedThroughputExceededException(parts[1]);
        default -> new DynamoDbException(error.getMessage());
      };
    }
  }
}

record Item(@Dsim.OtherFields Map<String, Object> attributes) {
  boolean isPresent(String name) {
    return attributes.containsKey(name);
  }

  /** 0 if the attribute is missing. */
  int getInt(String name) {
    return ((Number) attributes.getOrDefault(name, 0)).intValue();
  }

  /** Null if the attribute is missing. */
  String getString(String name) {
    return (String) attributes.get(name);
  }

  /** Empty if the attribute is missing. */
  Set<String> getStringSet(String name) {
    Set<String> strings = new TreeSet<>();
    for (Object each : (Iterable<?>) attributes.getOrDefault(name, Set.of())) strings.add((String) each);
    return strings;
  }

  /** Empty if the attribute is missing. */
  Map<?, ?> getMap(String name) {
    return (Map<?, ?>) attributes.getOrDefault(name, Map.of());
  }
}

record UpdateItemRequest(Map<String, Object> parameters) {
  static Builder builder() {
    return new Builder();
  }

  static class Builder {
    private final Map<String, Object> parameters = new TreeMap<>();

    Builder key(Map<String, String> key) {
      return with("Key", key);
    }

    /**
     * Such as {@code SET a = :v, b = b - :n REMOVE c}. {@code ADD names :s} adds the elements of a set, which begins
     * empty, and {@code DELETE names :s} takes them out.
     */
    Builder updateExpression(String expression) {
      return with("UpdateExpression", expression);
    }

    /** Such as {@code seats >= :n}, {@code contains(names, :v)} or {@code attribute_exists(a)}, with AND, OR and NOT. */
    Builder conditionExpression(String expression) {
      return with("ConditionExpression", expression);
    }

    /** What placeholders such as {@code :n} stand for. */
    Builder expressionAttributeValues(Map<String, ?> values) {
      return with("ExpressionAttributeValues", new TreeMap<>(values));
    }

    /** What placeholders such as {@code #order} stand for. */
    Builder expressionAttributeNames(Map<String, String> names) {
      return with("ExpressionAttributeNames", new TreeMap<>(names));
    }

    /** ALL_OLD, ALL_NEW, UPDATED_OLD or UPDATED_NEW. */
    Builder returnValues(String which) {
      return with("ReturnValues", which);
    }

    UpdateItemRequest build() {
      return new UpdateItemRequest(new TreeMap<>(parameters));
    }

    private Builder with(String name, Object value) {
      parameters.put(name, value);
      return this;
    }
  }
}

/** A request has failed. */
class SdkException extends RuntimeException {
  SdkException(String message) {
    super(message);
  }
}

/** No response came. The request was carried out, or it wasn't. */
class ApiCallTimeoutException extends SdkException {
  ApiCallTimeoutException(String message) {
    super(message);
  }
}

/** The table has refused a request. Nothing was written. */
class DynamoDbException extends SdkException {
  DynamoDbException(String message) {
    super(message);
  }
}

/** The condition doesn't hold. */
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

/** How requests reach the table. The tests play it. */
interface Send {
  <T> T call(String operation, Map<String, ?> input, Class<T> result);
}
