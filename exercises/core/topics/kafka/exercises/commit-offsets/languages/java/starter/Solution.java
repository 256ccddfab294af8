import java.util.List;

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
  private final Handler handler;
  private final Coordinator coordinator;

  /** Made when the partition is assigned to this consumer. */
  Consumer(Handler handler, Coordinator coordinator) {
    this.handler = handler;
    this.coordinator = coordinator;
  }

  /** Starts on the records, and returns without waiting for them. */
  void receive(List<LogRecord> records) {
    throw new UnsupportedOperationException(
        "receive() is yours to write: handle the records, then commit.");
  }

  /** Returns once nothing is running anymore, and the progress is committed. */
  void revoke() throws InterruptedException {
    // Yours to write, once receive() works.
  }
}
