import java.lang.reflect.Array;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Writes a solution's values as JSON. */
final class DsimWriter {
  /** Text that is JSON already. */
  record Written(String json) {}

  private final StringBuilder out = new StringBuilder();
  /** TypeScript leaves out undefined fields, and so do records for the tests. */
  private final boolean leavesOutNull;

  private DsimWriter(boolean leavesOutNull) {
    this.leavesOutNull = leavesOutNull;
  }

  /** As the tests get it. */
  static String result(Object value) {
    return new DsimWriter(true).write(value).toString();
  }

  /** As it is kept on the disk. */
  static String kept(Object value) {
    return new DsimWriter(false).write(value).toString();
  }

  /** As it is sent to other nodes: its type tells what it is. */
  static String message(Object value) {
    DsimWriter writer = new DsimWriter(false);
    if (value instanceof Record message) writer.writeRecord(message, DsimValues.kindOf(message.getClass()));
    else writer.write(value);
    return writer.out.toString();
  }

  private StringBuilder write(Object value) {
    if (value instanceof String text) writeText(text);
    else if (value == null || value instanceof Boolean) out.append(value);
    else if (value instanceof Double || value instanceof Float) writeFraction(((Number) value).doubleValue());
    else if (value instanceof Number) out.append(value);
    else if (value instanceof Written written) out.append(written.json());
    else if (value instanceof Record item) writeRecord(item, kindOf(item));
    else if (value instanceof Enum<?> constant) writeText(DsimValues.spellingOf(constant));
    else if (value instanceof Optional<?> optional) write(optional.orElse(null));
    else if (value instanceof Set<?> set) {
      out.append("{\"$\":\"set\",\"v\":");
      writeItems(set).append('}');
    } else if (value instanceof Map<?, ?> map) writeMap(map);
    else if (value instanceof Iterable<?> items) writeItems(items);
    else if (value.getClass().isArray())
      writeItems(IntStream.range(0, Array.getLength(value)).mapToObj(index -> Array.get(value, index)).toList());
    else if (value instanceof Character letter) writeText(letter.toString());
    else if (DsimObjects.PARSERS.containsKey(value.getClass())) writeText(value.toString());
    else if (!leavesOutNull && DsimObjects.isOwn(value.getClass())) writeMap(DsimObjects.read(value));
    else writeTagged("opaque", String.valueOf(value));
    return out;
  }

  private void writeFraction(double number) {
    if (number == Math.rint(number) && Math.abs(number) < 1e15) out.append((long) number);
    else if (Double.isFinite(number)) out.append(number);
    else writeTagged("number", String.valueOf(number));
  }

  private void writeTagged(String tag, String content) {
    out.append("{\"$\":\"").append(tag).append("\",\"v\":");
    writeText(content);
    out.append('}');
  }

  private StringBuilder writeItems(Iterable<?> items) {
    out.append('[');
    boolean isFirst = true;
    for (Object item : items) {
      if (!isFirst) out.append(',');
      isFirst = false;
      write(item);
    }
    return out.append(']');
  }

  private void writeMap(Map<?, ?> map) {
    out.append('{');
    boolean isFirst = true;
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      if (!isFirst) out.append(',');
      isFirst = false;
      Object key = entry.getKey();
      writeText(key instanceof Enum<?> constant ? DsimValues.spellingOf(constant) : String.valueOf(key));
      out.append(':');
      write(entry.getValue());
    }
    out.append('}');
  }

  private void writeRecord(Record item, String kind) {
    DsimValues.Shape shape = DsimValues.shapeOf(item.getClass());
    Map<Object, Object> fields = new LinkedHashMap<>();
    if (kind != null) fields.put("kind", kind);
    for (int index = 0; index < shape.names().length; index++) {
      Object value = shape.read(item, index);
      if (index == shape.rest() && value instanceof Map<?, ?> others) fields.putAll(others);
      else if (value != null || !leavesOutNull) fields.put(shape.names()[index], value);
    }
    writeMap(fields);
  }

  /** A part of a sealed interface can be read back only with its kind. */
  private String kindOf(Record item) {
    if (leavesOutNull) return null;
    for (Class<?> type : item.getClass().getInterfaces()) if (type.isSealed()) return DsimValues.kindOf(item.getClass());
    return null;
  }

  private void writeText(String text) {
    out.append('"');
    for (int index = 0; index < text.length(); index++) {
      char letter = text.charAt(index);
      if (letter == '"' || letter == '\\') out.append('\\').append(letter);
      else if (letter < ' ' || Character.isSurrogate(letter)) out.append(String.format("\\u%04x", (int) letter));
      else out.append(letter);
    }
    out.append('"');
  }
}
