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
    int otherBits = Integer.SIZE - precision;
    for (String item : items) {
      int hash = Hashing.hash32(item, 0);
      int index = hash >>> otherBits;
      // All items of a register share the bits that chose it, so the position
      // comes from the other bits.
      int zeros = Integer.numberOfLeadingZeros(hash << precision);
      int position = Math.min(zeros, otherBits) + 1;
      registers[index] = Math.max(registers[index], position);
    }
  }

  double estimate() {
    double size = registers.length;
    double sum = 0;
    int empty = 0;
    for (int register : registers) {
      sum += Math.scalb(1.0, -register);
      if (register == 0) empty++;
    }
    double alpha = 0.7213 / (1 + 1.079 / size);
    // This is a harmonic mean, so one lucky register can't dominate.
    double raw = alpha * size * size / sum;
    return raw <= 2.5 * size && empty > 0 ? size * Math.log(size / empty) : raw;
  }

  int[] registers() {
    return registers.clone();
  }

  /** @throws IllegalArgumentException if the sketches differ in size */
  void merge(int[] other) {
    if (other.length != registers.length) {
      throw new IllegalArgumentException("The sketches differ in precision.");
    }
    Arrays.setAll(registers, index -> Math.max(registers[index], other[index]));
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
    for (int row = 0; row < rows.length; row++) {
      rows[row][columnOf(item, row)] += count;
    }
  }

  long estimate(String item) {
    // Collisions only add to a counter, so the smallest one is the closest.
    long smallest = Long.MAX_VALUE;
    for (int row = 0; row < rows.length; row++) {
      smallest = Math.min(smallest, rows[row][columnOf(item, row)]);
    }
    return smallest;
  }

  long[][] counters() {
    return Arrays.stream(rows).map(long[]::clone).toArray(long[][]::new);
  }

  /** @throws IllegalArgumentException if the sketches differ in size */
  void merge(long[][] other) {
    if (other.length != rows.length
        || Arrays.stream(other).anyMatch(row -> row.length != width)) {
      throw new IllegalArgumentException("The sketches differ in size.");
    }
    for (int row = 0; row < rows.length; row++) {
      for (int column = 0; column < width; column++) {
        rows[row][column] += other[row][column];
      }
    }
  }

  /** Each row has its own hash function, so collisions rarely repeat. */
  private int columnOf(String item, int row) {
    return Math.floorMod(Hashing.hash32(item, row), width);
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
