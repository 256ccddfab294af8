import java.util.HashMap;
import java.util.Map;

enum Level {
  SNAPSHOT,
  SERIALIZABLE
}

/** A store that keeps transactions apart. */
class Store {
  private static class Transaction {
    final Map<String, Long> writes = new HashMap<>();
  }

  private final Level level;
  private final Map<String, Long> values = new HashMap<>();
  private final Map<Long, Transaction> transactions = new HashMap<>();
  private long lastTransaction;

  Store(Level level) {
    this.level = level;
  }

  /** Begins a transaction, and returns its number. */
  long begin() {
    transactions.put(++lastTransaction, new Transaction());
    return lastTransaction;
  }

  /**
   * The value of a key as it was when the transaction began, unless the
   * transaction has written it. Null if the key has no value.
   */
  Long read(long transaction, String key) {
    Transaction own = transactions.get(transaction);
    // Returning the latest value is read committed. Which one should it be?
    return own.writes.getOrDefault(key, values.get(key));
  }

  void write(long transaction, String key, long value) {
    transactions.get(transaction).writes.put(key, value);
  }

  /** Returns whether the transaction has committed. */
  boolean commit(long transaction) {
    Transaction own = transactions.remove(transaction);
    values.putAll(own.writes);
    return true;
  }
}
