import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** What a DynamoDB table costs in capacity units, and whether its most popular item fits into a partition. */
class Solution {
  private static final Units PARTITION = new Units(3_000, 1_000);
  private static final long SECONDS_PER_MONTH = 30 * 24 * 60 * 60;

  /** The capacity units that one request costs. */
  static double unitsOf(Kind kind, long itemBytes) {
    double units = Math.ceil(itemBytes / (isWrite(kind) ? 1_024.0 : 4_096.0));
    return switch (kind) {
      case EVENTUAL_READ -> units / 2;
      case STRONG_READ, WRITE -> units;
      case TRANSACTIONAL_READ, TRANSACTIONAL_WRITE -> 2 * units;
    };
  }

  static Plan planFor(List<Requests> load, List<Index> indexes) {
    Units all = sum(load, requests -> 1);
    Units hottest = sum(load, Requests::hottestShare);
    long writes = load.stream().filter(requests -> isWrite(requests.kind())).mapToLong(Requests::perSecond).sum();
    Map<String, Double> byIndex = new LinkedHashMap<>();
    for (Index index : indexes) byIndex.put(index.name(), writes * unitsPerWrite(index));
    double ofIndexes = byIndex.values().stream().mapToDouble(Double::doubleValue).sum();
    return new Plan(
        new Units(Math.ceil(all.read()), Math.ceil(all.write())),
        byIndex,
        new Units(all.read() * SECONDS_PER_MONTH, (all.write() + ofIndexes) * SECONDS_PER_MONTH),
        new Units(hottest.read() / PARTITION.read(), hottest.write() / PARTITION.write()));
  }

  private static double unitsPerWrite(Index index) {
    double entry = unitsOf(Kind.WRITE, index.entryBytes());
    return switch (index.changes()) {
      case NOTHING -> 0;
      case ATTRIBUTES -> entry;
      case KEY -> 2 * entry;
    };
  }

  /** The units per second for a share of each kind of request. */
  private static Units sum(List<Requests> load, ToDoubleFunction<Requests> share) {
    double read = 0;
    double write = 0;
    for (Requests requests : load) {
      double units = share.applyAsDouble(requests) * requests.perSecond() * unitsOf(requests.kind(), requests.itemBytes());
      if (isWrite(requests.kind())) write += units;
      else read += units;
    }
    return new Units(read, write);
  }

  private static boolean isWrite(Kind kind) {
    return kind == Kind.WRITE || kind == Kind.TRANSACTIONAL_WRITE;
  }
}

enum Kind {
  EVENTUAL_READ,
  STRONG_READ,
  TRANSACTIONAL_READ,
  WRITE,
  TRANSACTIONAL_WRITE
}

/** @param hottestShare the share of these requests that is for the table's most popular item, from 0 to 1 */
record Requests(Kind kind, long itemBytes, long perSecond, double hottestShare) {}

/** What each write to the table changes in an index's entry. */
enum Changes {
  NOTHING,
  ATTRIBUTES,
  KEY
}

/**
 * A global secondary index.
 *
 * @param entryBytes the size of its entries: keys and projected attributes
 */
record Index(String name, long entryBytes, Changes changes) {}

record Units(double read, double write) {}

/** @param indexes by name of the index */
record Plan(Units table, Map<String, Double> indexes, Units monthly, Units heat) {}
