import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Decides whether a field of the solution can ever change, or anything that it leads to. */
final class DsimConstants {
  /** An enum's constants may refer to each other. */
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  /** @param owner null for a static field */
  boolean isConstant(Field field, Object owner) {
    if (!Modifier.isFinal(field.getModifiers())) return false;
    if (field.getType().isPrimitive() || field.getType() == String.class) return true;
    try {
      field.setAccessible(true);
      return isImmutable(field.get(owner));
    } catch (IllegalAccessException error) {
      return false;
    }
  }

  private boolean isImmutable(Object value) {
    if (value == null || value instanceof String || !seen.add(value)) return true;
    if (isOwn(value.getClass())) return hasOnlyConstants(value);
    if (value instanceof Enum || value instanceof Boolean || value instanceof Character) return true;
    if (value instanceof DsimClock || value instanceof DsimRandom) return true;
    String type = value.getClass().getName();
    if (value instanceof Number) return type.startsWith("java.lang.") || type.startsWith("java.math.");
    if (value instanceof System.Logger || type.equals("java.util.logging.Logger")) return true;
    if (value instanceof Iterable<?> items && type.startsWith("java.util.ImmutableCollections$")) {
      for (Object item : items) if (!isImmutable(item)) return false;
      return true;
    }
    if (value instanceof Map<?, ?> map && type.startsWith("java.util.ImmutableCollections$"))
      return isImmutable(List.copyOf(map.keySet())) && isImmutable(List.copyOf(map.values()));
    // The JDK's comparators can't be looked into, but only hold functions.
    return type.startsWith("java.time.") && !type.endsWith("Builder") || value instanceof Pattern || value instanceof Comparator;
  }

  /** An enum, a record and a lambda are objects like any other: each is only as constant as its fields. */
  private boolean hasOnlyConstants(Object value) {
    Class<?> type = value.getClass();
    for (; isOwn(type); type = type.getSuperclass())
      for (Field field : type.getDeclaredFields())
        if (!Modifier.isStatic(field.getModifiers()) && !isConstant(field, value)) return false;
    // Any other object may be there to be locked, or inherit state from the JDK.
    return type == Enum.class || type == Record.class || type == Object.class && (value instanceof Comparator || value.getClass().isSynthetic());
  }

  private static boolean isOwn(Class<?> type) {
    return type.getClassLoader() instanceof DsimModules;
  }
}
