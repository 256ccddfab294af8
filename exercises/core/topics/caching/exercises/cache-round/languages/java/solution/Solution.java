import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;

class Cache {
  private record Entry(String value, long expiresAt) {}

  private final int capacity;
  private final long ttlMs;
  /** The entries in access order, so the least recently used key is first. */
  private final Map<String, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
  /** The load in flight for each key, unless the key was written after it began. */
  private final Map<String, CompletableFuture<String>> loads = new HashMap<>();

  Cache(int capacity, long ttlMs) {
    this.capacity = capacity;
    this.ttlMs = ttlMs;
  }

  synchronized String get(String key) {
    Entry entry = entries.get(key);
    if (entry != null && entry.expiresAt() > System.currentTimeMillis()) return entry.value();
    entries.remove(key);
    return null;
  }

  synchronized void put(String key, String value) {
    invalidate(key);
    entries.put(key, new Entry(value, System.currentTimeMillis() + ttlMs));
    if (entries.size() > capacity) entries.remove(entries.keySet().iterator().next());
  }

  synchronized void invalidate(String key) {
    entries.remove(key);
    loads.remove(key);
  }

  /** The first caller loads, outside of the lock. The others wait for its future. */
  String getOrLoad(String key, Function<String, String> load) {
    CompletableFuture<String> mine = new CompletableFuture<>();
    CompletableFuture<String> earlier;
    synchronized (this) {
      String cached = get(key);
      if (cached != null) return cached;
      earlier = loads.putIfAbsent(key, mine);
    }
    if (earlier != null) return earlier.join();
    try {
      String value = load.apply(key);
      synchronized (this) {
        if (loads.remove(key, mine)) put(key, value);
      }
      mine.complete(value);
      return value;
    } catch (RuntimeException error) {
      synchronized (this) {
        loads.remove(key, mine);
      }
      mine.completeExceptionally(error);
      throw error;
    }
  }
}
