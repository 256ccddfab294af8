import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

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
  private static final long HOUR = 60 * MINUTE;
  /** How long to wait for clicks after the end of a minute. */
  private static final long PATIENCE = 30_000;

  /** A checkpoint is one value, so no crash can separate the counts from their position. */
  private record Checkpoint(
      long position, long latest, Map<Long, Map<String, Long>> minutes) {}

  private final Billing billing;
  private final Dsim.Store store;
  private long position;
  /** The time of the latest click so far. */
  private long latest;
  /** The clicks on each ad, for every minute that can still change. */
  private final NavigableMap<Long, Map<String, Long>> minutes = new TreeMap<>();

  /** Made when the job starts, and again after each crash. */
  ClickCounter(Billing billing, Dsim.Store store) {
    this.billing = billing;
    this.store = store;
    Checkpoint saved = store.get("checkpoint", Checkpoint.class);
    if (saved != null) {
      position = saved.position();
      latest = saved.latest();
      minutes.putAll(saved.minutes());
    }
  }

  /** The offset of the next click that the job needs. */
  long position() {
    return position;
  }

  void count(Click click) {
    if (click.time() >= latest - HOUR) add(click);
    if (click.time() > latest) advanceTo(click.time());
    position = click.offset() + 1;
  }

  /** Saves what is needed to go on from here after a crash. */
  void checkpoint() {
    store.set("checkpoint", new Checkpoint(position, latest, minutes));
    store.sync();
  }

  private void add(Click click) {
    long minute = click.time() - click.time() % MINUTE;
    var counts = minutes.computeIfAbsent(minute, unused -> new HashMap<>());
    long clicks = counts.merge(click.ad(), 1L, Long::sum);
    if (minute <= watermark()) billing.bill(click.ad(), minute, clicks);
  }

  /** Bills the minutes that become complete, and drops those that are final. */
  private void advanceTo(long time) {
    long billed = watermark();
    latest = time;
    minutes.subMap(billed, false, watermark(), true).forEach(this::billMinute);
    minutes.headMap(latest - HOUR - MINUTE, true).clear();
  }

  private void billMinute(long minute, Map<String, Long> counts) {
    counts.forEach((ad, clicks) -> billing.bill(ad, minute, clicks));
  }

  /** A minute that begins at this time or earlier is complete. */
  private long watermark() {
    return latest - PATIENCE - MINUTE;
  }
}
