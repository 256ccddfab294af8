// Prints a history for `dsim check-history`. A map stands in for your client, and any error is an unknown outcome.
// It takes numbers as values; for text, use your JSON library.

import java.util.concurrent.*;

class Recorder {
  static void record(int process, String f, String key, Long value, Callable<Long> action) {
    String op = "\"process\": %d, \"f\": \"%s\", \"key\": \"%s\", \"value\": %d, \"call\": %d"
        .formatted(process, f, key, value, System.nanoTime() / 1000);
    try {
      op += ", \"output\": " + action.call() + ", \"return\": " + System.nanoTime() / 1000;
    } catch (Exception error) {
      op += ", \"error\": \"" + error.getClass().getSimpleName() + "\"";
    }
    System.out.println("{" + op + "}");
  }

  public static void main(String[] args) {
    var store = new ConcurrentHashMap<String, Long>();
    record(1, "write", "x", 5L, () -> { store.put("x", 5L); return null; });
    record(2, "read", "x", null, () -> store.get("x"));
  }
}
