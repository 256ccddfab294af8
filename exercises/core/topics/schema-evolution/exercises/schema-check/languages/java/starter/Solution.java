import java.util.List;
import java.util.Map;

enum Type {
  STRING,
  INTEGER,
  BOOLEAN,
  ENUM
}

/**
 * A schema is a list of fields.
 *
 * @param number identifies the field in messages
 * @param symbols the values that an enum may have; null for other types
 * @param defaultValue null if the field is required
 */
record Field(
    int number,
    String name,
    Type type,
    List<String> symbols,
    Object defaultValue) {}

/**
 * A message is a list of entries.
 *
 * @param value a String, a Number or a Boolean. An enum's symbol is a String
 */
record Entry(int number, Object value) {}

enum Rollout {
  ANY_ORDER,
  READERS_FIRST,
  WRITERS_FIRST,
  INCOMPATIBLE
}

/** Reads, changes and checks messages whose schema has several versions. */
class Solution {
  /**
   * The value of each field of the schema, by name.
   *
   * @throws IllegalArgumentException naming a required field that it can't read
   */
  static Map<String, Object> decode(List<Field> schema, List<Entry> message) {
    throw new UnsupportedOperationException(
        "decode() is yours to write: find each field by its number.");
  }

  /** A copy of the message with these changes, and no others. */
  static List<Entry> update(
      List<Field> schema, List<Entry> message, Map<String, Object> changes) {
    throw new UnsupportedOperationException(
        "update() is yours to write: touch only what changes.");
  }

  /**
   * Who has to get the next schema first.
   *
   * @param history all earlier versions, oldest first
   */
  static Rollout rollout(List<List<Field>> history, List<Field> next) {
    throw new UnsupportedOperationException(
        "rollout() is yours to write: who can read whom?");
  }
}
