import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;

class Scheduler {
  /** @param run does a job's work, and blocks until it is done */
  Scheduler(Consumer<String> run, int concurrency) {}

  /**
   * {@code System.currentTimeMillis()} is the time. Thread, Timer, and pools
   * other than ForkJoinPool run in virtual time.
   */
  void schedule(String id, long delayMs) {
    throw new UnsupportedOperationException("schedule() is yours to write.");
  }
}
