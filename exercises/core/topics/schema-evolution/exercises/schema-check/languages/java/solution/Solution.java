import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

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
    Object defaultValue) {

  boolean isRequired() {
    return defaultValue == null;
  }

  /** @param written null if the message has no entry for this field */
  Object read(Object written) {
    if (written != null && (type != Type.ENUM || symbols.contains(written))) {
      return written;
    }
    if (isRequired()) {
      throw new IllegalArgumentException("No readable value for " + name);
    }
    return defaultValue;
  }

  /** Whether a writer's field always supplies a value that this one knows. */
  boolean isSuppliedBy(Field written) {
    return number == written.number
        && written.isRequired()
        && (type != Type.ENUM || symbols.containsAll(written.symbols));
  }

  /** Whether one release would misread what the other has written. */
  boolean clashesWith(Field old, List<Field> latest) {
    if (number != old.number) return name.equals(old.name);
    boolean isRetired =
        latest.stream().noneMatch(field -> field.number == number);
    boolean hasOtherDefault =
        !isRequired()
            && !old.isRequired()
            && !defaultValue.equals(old.defaultValue);
    return isRetired || hasOtherDefault || type != old.type;
  }
}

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
    Map<Integer, Object> written =
        message.stream().collect(Collectors.toMap(Entry::number, Entry::value));
    Map<String, Object> values = new HashMap<>();
    for (Field field : schema) {
      values.put(field.name(), field.read(written.get(field.number())));
    }
    return values;
  }

  /** A copy of the message with these changes, and no others. */
  static List<Entry> update(
      List<Field> schema, List<Entry> message, Map<String, Object> changes) {
    // Decoding would lose unknown fields and symbols, so this edits entries.
    List<Entry> updated = new ArrayList<>(message);
    for (Field field : schema) {
      if (!changes.containsKey(field.name())) continue;
      updated.removeIf(entry -> entry.number() == field.number());
      updated.add(new Entry(field.number(), changes.get(field.name())));
    }
    return updated;
  }

  /**
   * Who has to get the next schema first.
   *
   * @param history all earlier versions, oldest first
   */
  static Rollout rollout(List<List<Field>> history, List<Field> next) {
    if (hasClash(history, next)) return Rollout.INCOMPATIBLE;
    boolean isBackward = history.stream().allMatch(old -> canRead(next, old));
    boolean isForward = history.stream().allMatch(old -> canRead(old, next));
    if (isBackward) {
      return isForward ? Rollout.ANY_ORDER : Rollout.READERS_FIRST;
    }
    return isForward ? Rollout.WRITERS_FIRST : Rollout.INCOMPATIBLE;
  }

  private static boolean hasClash(List<List<Field>> history, List<Field> next) {
    List<Field> latest = history.get(history.size() - 1);
    for (Field old : history.stream().flatMap(List::stream).toList()) {
      for (Field field : next) {
        if (field.clashesWith(old, latest)) return true;
      }
    }
    return false;
  }

  /** Only a required field of the reader can make a read fail. */
  private static boolean canRead(List<Field> reader, List<Field> writer) {
    return reader.stream()
        .filter(Field::isRequired)
        .allMatch(field -> writer.stream().anyMatch(field::isSuppliedBy));
  }
}
