import java.io.*;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.*;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Copies values that aren't records: objects of the solution's own classes, and small values of the JDK. */
final class DsimObjects {
  /** Reads what {@code toString()} has written. */
  static final Map<Class<?>, Function<String, Object>> PARSERS =
      Map.of(
          Instant.class, Instant::parse,
          Duration.class, Duration::parse,
          UUID.class, UUID::fromString,
          BigDecimal.class, BigDecimal::new,
          BigInteger.class, BigInteger::new,
          AtomicLong.class, text -> new AtomicLong(Long.parseLong(text)),
          AtomicInteger.class, text -> new AtomicInteger(Integer.parseInt(text)));

  static boolean isOwn(Class<?> type) {
    return type != null && type.getClassLoader() instanceof DsimModules && !type.isInterface() && !type.isSynthetic();
  }

  static Map<String, Object> read(Object object) {
    Map<String, Object> values = new LinkedHashMap<>();
    try {
      for (Field field : fieldsOf(object.getClass())) values.put(field.getName(), field.get(object));
    } catch (IllegalAccessException error) {
      throw new IllegalStateException(error);
    }
    return values;
  }

  /** Creates an object from its values. Like deserialization, it runs none of the class's constructors. */
  static Object make(Map<?, ?> values, Type declared) {
    Class<?> type = DsimTypes.classOf(declared);
    if (Modifier.isAbstract(type.getModifiers()))
      throw DsimDriver.present().giveUp(
          "A value doesn't say which kind of " + type.getSimpleName() + " it is. Make " + type.getSimpleName() + " sealed.", null);
    try {
      Object object = blankConstructors.get(type).newInstance();
      for (Field field : fieldsOf(type)) {
        Object value = DsimValues.fit(values.get(field.getName()), DsimTypes.resolve(field.getGenericType(), declared));
        if (value != null) field.set(object, value);
      }
      return object;
    } catch (ReflectiveOperationException error) {
      throw DsimDriver.present().giveUp("A " + type.getSimpleName() + " can't be made of " + values + ".", error);
    }
  }

  /** Serializes another value of the JDK, such as a LocalDate or a BitSet. Returns null if that isn't possible. */
  static String serialize(Object value) {
    if (value.getClass().getClassLoader() != null || !(value instanceof Serializable) || value instanceof Throwable)
      return null;
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(value);
    } catch (IOException error) {
      return null;
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  static Object deserialize(String bytes) {
    try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(bytes)))) {
      return in.readObject();
    } catch (IOException | ClassNotFoundException error) {
      throw DsimDriver.present().giveUp("A value can't be restored. Store a record of its parts instead.", error);
    }
  }

  private static final ClassValue<Constructor<?>> blankConstructors =
      new ClassValue<>() {
        @Override
        protected Constructor<?> computeValue(Class<?> type) {
          return sun.reflect.ReflectionFactory.getReflectionFactory()
              .newConstructorForSerialization(type, Object.class.getConstructors()[0]);
        }
      };

  private static List<Field> fieldsOf(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> each = type; isOwn(each); each = each.getSuperclass())
      for (Field field : each.getDeclaredFields()) {
        if (field.isSynthetic() || (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) != 0) continue;
        field.setAccessible(true);
        fields.add(field);
      }
    return fields;
  }

  private DsimObjects() {}
}
