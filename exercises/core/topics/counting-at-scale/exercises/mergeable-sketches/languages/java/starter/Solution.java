import java.util.Arrays;
import java.util.List;

/** Estimates how many different items it has seen. */
class HyperLogLog {
  private final int precision;
  private final int[] registers;

  HyperLogLog(int precision) {
    this.precision = precision;
    registers = new int[1 << precision];
  }

  void add(List<String> items) {
    // Integer.numberOfLeadingZeros(bits) counts the zeros before the first 1.
    throw new UnsupportedOperationException(
        "add() is yours to write: choose a register, and find the first 1.");
  }

  double estimate() {
    throw new UnsupportedOperationException("estimate() is yours to write.");
  }

  int[] registers() {
    return registers.clone();
  }

  /** @throws IllegalArgumentException if the sketches differ in size */
  void merge(int[] other) {
    throw new UnsupportedOperationException("merge() is yours to write.");
  }
}

/** Estimates how often it has seen each item. */
class CountMinSketch {
  private final int width;
  private final long[][] rows;

  CountMinSketch(int width, int depth) {
    this.width = width;
    rows = new long[depth][width];
  }

  void add(String item, long count) {
    throw new UnsupportedOperationException(
        "add() is yours to write: the item has one counter in each row.");
  }

  long estimate(String item) {
    throw new UnsupportedOperationException("estimate() is yours to write.");
  }

  long[][] counters() {
    return Arrays.stream(rows).map(long[]::clone).toArray(long[][]::new);
  }

  /** @throws IllegalArgumentException if the sketches differ in size */
  void merge(long[][] other) {
    throw new UnsupportedOperationException("merge() is yours to write.");
  }
}

final class Hashing {
  private Hashing() {}

  /**
   * Returns 32 bits, spread evenly however similar the items are. The result
   * can be negative, so use {@code >>>} and {@code Math.floorMod} on it.
   */
  static int hash32(String item, int seed) {
    int hash = mix(seed + 0x9e3779b9);
    for (char letter : item.toCharArray()) hash = mix(hash ^ letter);
    return hash;
  }

  private static int mix(int bits) {
    int once = (bits ^ (bits >>> 16)) * 0x85ebca6b;
    int twice = (once ^ (once >>> 13)) * 0xc2b2ae35;
    return twice ^ (twice >>> 16);
  }
}
