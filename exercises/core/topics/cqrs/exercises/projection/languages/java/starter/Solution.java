import java.util.List;

/** Keeps a table of revenue up to date with the log of a shop. */
class Projection {
  private final Log log;
  private final Value value;
  private final Dsim.Store store;

  /**
   * Made when the process starts, and again after each crash. Only what is
   * synced to the store survives.
   */
  Projection(Log log, Value value, Dsim.Store store) {
    this.log = log;
    this.value = value;
    this.store = store;
  }

  /**
   * Follows the log from where the process stopped. It may run for as long as
   * the process lives.
   */
  void start() {
    throw new UnsupportedOperationException(
        "start() is yours to write: "
            + "read the sales of a partition, and add them up.");
  }

  /** @param token a sale to wait for, for a second at most; or null */
  Revenue revenue(String product, Token token) {
    return new Revenue(0, true);
  }

  /**
   * Counts the whole log again. Returns once the new numbers have replaced the
   * old ones.
   */
  void rebuild() {
    // Yours to write, once start() and revenue() work.
  }
}

/**
 * @param partition sales are written to several partitions at the same time
 * @param offset its place in its partition: 1, 2, 3 …
 * @param time by the clock of the till
 */
record Sale(
    int partition, long offset, String product, long cents, double time) {}

interface Log {
  /** How many there are; they are called 0, 1, 2 … */
  int partitions();

  /**
   * The next sales of a partition, a few at a time; none if there is nothing
   * new. It takes some milliseconds. Pages are cut on the disk, so the first
   * sales may have offsets that you have seen before.
   */
  List<Sale> read(int partition, long after);
}

interface Value {
  /** How many cents a sale counts for. A new release may change that. */
  long of(Sale sale);
}

/** Names a sale that the reader knows of. */
record Token(int partition, long offset) {}

/**
 * @param isFresh whether the sale that the token names is in it; always true
 *     without a token
 */
record Revenue(long cents, boolean isFresh) {}
