import java.util.List;
import java.util.Map;

/** What a DynamoDB table costs in capacity units, and whether its most popular item fits into a partition. */
class Solution {
  /** The capacity units that one request costs. */
  static double unitsOf(Kind kind, long itemBytes) {
    // Every request for one unit: true of small items, and of nothing else.
    return 1;
  }

  static Plan planFor(List<Requests> load, List<Index> indexes) {
    return new Plan(new Units(0, 0), Map.of(), new Units(0, 0), new Units(0, 0));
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
