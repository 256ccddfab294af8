import java.util.*;
import java.util.concurrent.*;

interface Read {
  /** Reads a value from the database; null if the key has none. */
  String from(String key);
}

interface Write {
  /** Writes a value to the database. */
  void to(String key, String value);
}

/** Keeps values of a database in memory. */
class Cache {
  private final Read read;
  private final Write write;
  /** The latest read of each key, finished or not. Later callers share that read. */
  private final Map<String, CompletableFuture<String>> reads = new ConcurrentHashMap<>();

  Cache(Read read, Write write) {
    this.read = read;
    this.write = write;
  }

  /** The value of a key, as it was when this was called, or later. */
  String get(String key) {
    CompletableFuture<String> mine = new CompletableFuture<>();
    CompletableFuture<String> earlier = reads.putIfAbsent(key, mine);
    if (earlier != null) return earlier.join();
    try {
      mine.complete(read.from(key));
    } catch (RuntimeException error) {
      // After a write, another caller may have begun a new read, which stays.
      reads.remove(key, mine);
      mine.completeExceptionally(error);
    }
    return mine.join();
  }

  /** Returns when the database has the value. */
  void put(String key, String value) {
    try {
      write.to(key, value);
    } finally {
      // Reads that began before this moment may have the old value, even those that aren't finished.
      reads.remove(key);
    }
  }
}
