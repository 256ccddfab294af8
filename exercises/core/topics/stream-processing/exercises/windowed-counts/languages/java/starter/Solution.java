import java.util.HashMap;
import java.util.Map;

/**
 * @param offset its place in the log: 0, 1, 2 …
 * @param time when it happened, in milliseconds, by the clock of the phone
 */
record Click(long offset, String ad, long time) {}

interface Billing {
  /**
   * Sets the number of clicks that an ad had in a minute, and blocks until the
   * bill has it.
   *
   * @param minute the time at which the minute begins
   */
  void bill(String ad, long minute, long clicks);
}

/** Counts the clicks on ads, minute by minute, and puts them on the bill. */
class ClickCounter {
  private static final long MINUTE = 60_000;

  private final Billing billing;
  private final Dsim.Store store;
  private long position;
  /** The minute that is being counted. */
  private long current;
  /** The clicks on each ad in the current minute. */
  private final Map<String, Long> counts = new HashMap<>();

  /** Made when the job starts, and again after each crash. */
  ClickCounter(Billing billing, Dsim.Store store) {
    this.billing = billing;
    this.store = store;
  }

  /** The offset of the next click that the job needs. */
  long position() {
    return position;
  }

  void count(Click click) {
    long minute = click.time() - click.time() % MINUTE;
    // This works as long as clicks arrive in order. What if one comes late?
    if (minute != current) {
      counts.forEach((ad, clicks) -> billing.bill(ad, current, clicks));
      counts.clear();
      current = minute;
    }
    counts.merge(click.ad(), 1L, Long::sum);
    position = click.offset() + 1;
  }

  /** Saves what is needed to go on from here after a crash. */
  void checkpoint() {
    store.sync();
  }
}
