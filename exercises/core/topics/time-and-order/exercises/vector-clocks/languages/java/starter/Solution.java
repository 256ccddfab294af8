import java.util.List;
import java.util.Map;

// Vector clocks: Fidge (1988) and Mattern (1989). A clock maps each process to
// the number of its events that are known. A process without an entry has none.

/** The clock of one process. */
class ProcessClock {
  private final String name;

  /** @param name of this process, such as "ann" */
  ProcessClock(String name) {
    this.name = name;
  }

  /** Something happens here. Returns the clock of that event. */
  Map<String, Long> tick() {
    throw new UnsupportedOperationException(
        "tick() is yours to write: count the event.");
  }

  /**
   * A message arrives.
   *
   * @param sent the clock of its sending
   * @return the clock of the receipt
   */
  Map<String, Long> receive(Map<String, Long> sent) {
    throw new UnsupportedOperationException(
        "receive() is yours to write: take over what the sender knew.");
  }
}

enum Relation {
  BEFORE,
  AFTER,
  EQUAL,
  CONCURRENT
}

/** The text of an edit, and its clock. */
record Version(String text, Map<String, Long> clock) {}

class Solution {
  /** How {@code a} is related to {@code b}. */
  static Relation compare(Map<String, Long> a, Map<String, Long> b) {
    throw new UnsupportedOperationException(
        "compare() is yours to write: who knows more?");
  }

  /** The versions that no other one has replaced, each of them once. */
  static List<Version> reconcile(List<Version> versions) {
    throw new UnsupportedOperationException(
        "reconcile() is yours to write: which versions are still current?");
  }
}
