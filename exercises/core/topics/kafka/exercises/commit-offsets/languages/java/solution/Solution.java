import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

record LogRecord(long offset, String key) {}

interface Handler {
  /**
   * Does the work for one record, and blocks until it is done.
   *
   * @throws Dsim.RemoteError if the work failed
   */
  void handle(LogRecord record);
}

interface Coordinator {
  /**
   * Stores the offset at which the next consumer starts. The call blocks.
   *
   * @throws Dsim.RemoteError if it fails: then the offset may be stored or not
   */
  void commit(long offset);
}

/**
 * A consumer of one partition that handles records concurrently, and commits
 * only finished work. Threads, executors and futures run in virtual time.
 */
class Consumer {
  private static final long RETRY_AFTER_MS = 100;

  private final Handler handler;
  private final Coordinator coordinator;
  private final ExecutorService pool = Executors.newCachedThreadPool();
  /** The unfinished records of each key that has a worker. */
  private final Map<String, Queue<LogRecord>> lines = new HashMap<>();
  private final NavigableSet<Long> unfinished = new TreeSet<>();
  /** The offset after the last record received. */
  private long end;
  /** One commit runs at a time, so an old one can't overtake a new one. */
  private boolean isCommitting;
  private boolean isRevoked;

  /** Made when the partition is assigned to this consumer. */
  Consumer(Handler handler, Coordinator coordinator) {
    this.handler = handler;
    this.coordinator = coordinator;
  }

  /** Starts on the records, and returns without waiting for them. */
  synchronized void receive(List<LogRecord> records) {
    for (LogRecord record : records) {
      unfinished.add(record.offset());
      end = record.offset() + 1;
      var line = lines.computeIfAbsent(record.key(), key -> new ArrayDeque<>());
      line.add(record);
      if (line.size() == 1) pool.execute(() -> work(record.key()));
    }
  }

  /** Returns once nothing is running anymore, and the progress is committed. */
  synchronized void revoke() throws InterruptedException {
    isRevoked = true;
    while (!lines.isEmpty() || isCommitting) wait();
    pool.shutdown();
  }

  /** Handles a key's records in order. No lock is held during a call. */
  private void work(String key) {
    LogRecord record = nextOrRetire(key);
    while (record != null) {
      try {
        handler.handle(record);
        record = finishAndAdvance(record);
      } catch (Dsim.RemoteError error) {
        Dsim.sleep(RETRY_AFTER_MS);
        record = nextOrRetire(key);
      }
    }
  }

  private synchronized LogRecord finishAndAdvance(LogRecord record) {
    long before = committable();
    unfinished.remove(record.offset());
    lines.get(record.key()).remove();
    if (committable() > before && !isCommitting) {
      isCommitting = true;
      pool.execute(this::commitProgress);
    }
    return nextOrRetire(record.key());
  }

  /** Returns the key's next record, or null if its worker has to stop. */
  private synchronized LogRecord nextOrRetire(String key) {
    LogRecord next = isRevoked ? null : lines.get(key).peek();
    if (next == null) {
      lines.remove(key);
      notifyAll();
    }
    return next;
  }

  private void commitProgress() {
    while (true) {
      long offset = committable();
      try {
        coordinator.commit(offset);
        if (stopIfCaughtUp(offset)) return;
      } catch (Dsim.RemoteError error) {
        Dsim.sleep(RETRY_AFTER_MS);
      }
    }
  }

  private synchronized boolean stopIfCaughtUp(long committed) {
    if (committed < committable()) return false;
    isCommitting = false;
    notifyAll();
    return true;
  }

  private synchronized long committable() {
    return unfinished.isEmpty() ? end : unfinished.first();
  }
}
