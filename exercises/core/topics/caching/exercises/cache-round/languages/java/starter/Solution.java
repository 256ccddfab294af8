import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;

class Cache {
  Cache(int capacity, long ttlMs) {}

  /**
   * The value, or null for a miss. {@code System.currentTimeMillis()} is the
   * time.
   */
  String get(String key) {
    throw new UnsupportedOperationException("get() is yours to write.");
  }

  void put(String key, String value) {
    throw new UnsupportedOperationException("put() is yours to write.");
  }
}
