import java.lang.invoke.MethodHandles;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** Turns JSON into the types that a solution declares. */
final class DsimValues {
  /** A function of the tests. */
  interface Callback {
    Object call(Type result, Object... values);
  }

  /** Converts a method's argument to its type. Missing lists and maps are empty instead of null, and numbers are 0. */
  static Object fitPresent(Object value, Type type) {
    if (value != null) return fit(value, type);
    if (type instanceof ParameterizedType generic) {
      Class<?> target = (Class<?>) generic.getRawType();
      if (target == List.class) return List.of();
      if (target == Set.class) return Set.of();
      if (target == Map.class) return Map.of();
      return target == Optional.class ? Optional.empty() : null;
    }
    if (type == boolean.class) return false;
    if (type == char.class) return '\0';
    return type instanceof Class<?> target && target.isPrimitive() ? fitNumber(0, target) : null;
  }

  /** Converts a value to its declared type. A value that can't have that type is an error that says so. */
  static Object fit(Object value, Type type) {
    Object result = convert(value, type);
    if (result == null || hasType(result, type)) return result;
    throw new IllegalArgumentException("The " + describeMisfit(result, type) + ".");
  }

  /**
   * Converts a value whose type Java erases, such as an item of a list. A solution that only passes such a value on
   * works with the wrong type, so a misfit is no error. If a test fails, it is named as a possible reason.
   */
  static Object fitItem(Object value, Type type) {
    Object result = convert(value, type);
    if (result != null && !hasType(result, type)) DsimDriver.present().noteMisfit("the " + describeMisfit(result, type));
    return result;
  }

  private static boolean hasType(Object value, Type type) {
    return value.getClass() == type || DsimTypes.box(DsimTypes.classOf(type)).isInstance(value);
  }

  private static String describeMisfit(Object value, Type type) {
    String shown = value instanceof Callback ? "a function" : DsimWriter.kept(value);
    String name = DsimTypes.classOf(type).getSimpleName();
    return "value " + shown.substring(0, Math.min(shown.length(), 80)) + " doesn't fit the declared type " + name;
  }

  /** Returns the value itself if it has the type already, or can't get it. */
  private static Object convert(Object value, Type declared) {
    if (declared == Object.class) return value;
    Type type = DsimTypes.boundOf(declared);
    Class<?> target = DsimTypes.classOf(type);
    if (target == Optional.class) return Optional.ofNullable(fitItem(value, DsimTypes.argumentOf(type, 0)));
    if (target == OptionalInt.class) return value == null ? OptionalInt.empty() : OptionalInt.of((int) fit(value, int.class));
    if (target == OptionalLong.class)
      return value == null ? OptionalLong.empty() : OptionalLong.of((long) fit(value, long.class));
    if (target == OptionalDouble.class)
      return value == null ? OptionalDouble.empty() : OptionalDouble.of((double) fit(value, double.class));
    if (value == null || target == value.getClass() && !isCollection(value)) return value;
    if (value instanceof Number || value instanceof String) {
      if (DsimObjects.PARSERS.containsKey(target)) return DsimObjects.PARSERS.get(target).apply(value.toString());
      return value instanceof Number number ? fitNumber(number, target) : fitText((String) value, target);
    }
    if (value instanceof Callback callback) return target.isInterface() ? implement(target, callback, type) : value;
    if (value instanceof Map<?, ?> fields) return fitFields(fields, type, target);
    if (!(value instanceof Collection<?> items)) return value;
    Type itemType = DsimTypes.argumentOf(type, 0);
    if (target.isArray()) {
      Object array = Array.newInstance(target.getComponentType(), items.size());
      int index = 0;
      for (Object item : items) Array.set(array, index++, fit(item, itemType));
      return array;
    }
    if (!Iterable.class.isAssignableFrom(target) || isReady(value, type)) return value;
    Collection<Object> result = DsimCollections.createCollection(target, DsimTypes.classOf(itemType));
    for (Object item : items) result.add(DsimCollections.requireOrder(result, fitItem(item, itemType)));
    return result;
  }

  private static boolean isCollection(Object value) {
    return value instanceof Collection<?> || value instanceof Map<?, ?>;
  }

  /** Whether a collection has a type that says nothing about its items. */
  private static boolean isReady(Object collection, Type type) {
    return type instanceof Class<?> target && target.isInstance(collection);
  }

  private static Object fitText(String text, Class<?> target) {
    if (target.isEnum()) return fitEnum(text, target);
    if (DsimTypes.box(target) == Character.class && text.length() == 1) return text.charAt(0);
    if (!target.isSealed() || target.isInstance(text)) return text;
    // A sealed interface may have enums beside its records.
    for (Class<?> part : partsOf(target))
      if (part.isEnum() && Arrays.asList(spellings.get(part)).contains(text)) return fitEnum(text, part);
    return text;
  }

  private static Object fitFields(Map<?, ?> fields, Type type, Class<?> target) {
    if (target.isRecord()) return makeRecord(fields, target, type);
    if (isReady(fields, type)) return fields;
    if (Map.class.isAssignableFrom(target)) {
      Type keyType = DsimTypes.argumentOf(type, 0);
      Map<Object, Object> result = DsimCollections.createMap(target, DsimTypes.classOf(keyType));
      fields.forEach(
          (name, item) ->
              result.put(
                  DsimCollections.requireOrder(result, fitKey(name, keyType)),
                  fitItem(item, DsimTypes.argumentOf(type, 1))));
      return result;
    }
    if (target == Dsim.Store.class) return new DsimStore.OfTests(fields);
    if (target == Map.Entry.class) {
      Object key = fitItem(fields.get("key"), DsimTypes.argumentOf(type, 0));
      return new AbstractMap.SimpleEntry<>(key, fitItem(fields.get("value"), DsimTypes.argumentOf(type, 1)));
    }
    Class<?> part = target.isSealed() ? findPart(fields, target) : null;
    if (part != null) return fit(fields, part);
    if (target.isSealed() && Modifier.isAbstract(target.getModifiers()))
      throw new IllegalArgumentException(target.getSimpleName() + " has no part for " + fields + ".");
    if (target.isInterface()) return Iterable.class.isAssignableFrom(target) ? fields : serve(target, fields);
    return DsimObjects.isOwn(target) ? DsimObjects.make(fields, type) : fields;
  }

  /** Converts the key of a map. JSON has only text for those, so any other key is written as the text of its JSON. */
  static Object fitKey(Object key, Type type) {
    Class<?> target = DsimTypes.classOf(type);
    if (!(key instanceof String text) || target.isInstance(key)) return fitItem(key, type);
    boolean isText = target.isEnum() || target == Character.class || DsimObjects.PARSERS.containsKey(target);
    return fitItem(isText || !DsimJson.mayBegin(text) ? key : DsimDriver.revive(DsimJson.parse(text)), type);
  }

  private static Object fitNumber(Number number, Class<?> target) {
    if (target == int.class || target == Integer.class) {
      if (number.doubleValue() > Integer.MAX_VALUE || number.doubleValue() < Integer.MIN_VALUE)
        throw new IllegalArgumentException(number + " needs a long instead of an int.");
      return number.intValue();
    }
    if (target == long.class || target == Long.class) return number.longValue();
    if (target == double.class || target == Double.class) return number.doubleValue();
    if (target == float.class || target == Float.class) return number.floatValue();
    if (target == short.class || target == Short.class) return number.shortValue();
    if (target == byte.class || target == Byte.class) return number.byteValue();
    return number;
  }

  /** How the tests write the constants of an enum. */
  private static final ClassValue<String[]> spellings =
      new ClassValue<>() {
        @Override
        protected String[] computeValue(Class<?> type) {
          Object[] constants = type.getEnumConstants();
          String[] usual = new String[constants.length];
          for (int index = 0; index < usual.length; index++)
            usual[index] = ((Enum<?>) constants[index]).name().toLowerCase(Locale.ROOT).replace('_', '-');
          return usual;
        }
      };

  /** Finds SET_PRICE for "set-price". */
  private static Object fitEnum(String text, Class<?> target) {
    int known = Arrays.asList(spellings.get(target)).indexOf(text);
    if (known >= 0) return target.getEnumConstants()[known];
    String name = text.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_");
    for (Object constant : target.getEnumConstants()) {
      if (!((Enum<?>) constant).name().equalsIgnoreCase(name)) continue;
      spellings.get(target)[((Enum<?>) constant).ordinal()] = text;
      return constant;
    }
    throw new IllegalArgumentException(target.getSimpleName() + " has no " + name + ".");
  }

  static String spellingOf(Enum<?> constant) {
    return spellings.get(constant.getDeclaringClass())[constant.ordinal()];
  }

  /**
   * The components of a record.
   *
   * @param rest the index of the one with {@code Dsim.OtherFields}, or -1
   * @param isPart whether the record implements a sealed interface
   */
  record Shape(String[] names, Type[] types, Method[] accessors, Constructor<?> constructor, int rest, boolean isPart) {
    Map<?, ?> restOf(Map<?, ?> fields) {
      Map<?, ?> others = new LinkedHashMap<>(fields);
      for (String name : names) others.remove(name);
      return others;
    }

    Object read(Record item, int index) {
      try {
        return accessors[index].invoke(item);
      } catch (ReflectiveOperationException error) {
        throw new IllegalStateException(error);
      }
    }
  }

  private static final ClassValue<Shape> shapes =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          RecordComponent[] components = type.getRecordComponents();
          int count = components.length;
          String[] names = new String[count];
          Type[] types = new Type[count];
          Method[] accessors = new Method[count];
          Class<?>[] classes = new Class<?>[count];
          int rest = -1;
          for (int index = 0; index < count; index++) {
            if (components[index].isAnnotationPresent(Dsim.OtherFields.class)) rest = index;
            names[index] = components[index].getName();
            types[index] = components[index].getGenericType();
            accessors[index] = components[index].getAccessor();
            accessors[index].setAccessible(true);
            classes[index] = components[index].getType();
          }
          boolean isPart = false;
          for (Class<?> each : type.getInterfaces()) isPart |= each.isSealed();
          try {
            Constructor<?> constructor = type.getDeclaredConstructor(classes);
            constructor.setAccessible(true);
            return new Shape(names, types, accessors, constructor, rest, isPart);
          } catch (NoSuchMethodException error) {
            throw new IllegalStateException(error);
          }
        }
      };

  static Shape shapeOf(Class<?> type) {
    return shapes.get(type);
  }

  private static Object makeRecord(Map<?, ?> fields, Class<?> target, Type owner) {
    Shape shape = shapeOf(target);
    Object[] values = new Object[shape.names.length];
    for (int index = 0; index < values.length; index++) {
      Object given = index == shape.rest ? shape.restOf(fields) : fieldOf(fields, shape.names[index]);
      Object value = fit(given, DsimTypes.resolve(shape.types[index], owner));
      boolean isMissing = value == null && shape.types[index] instanceof Class<?> type && type.isPrimitive();
      values[index] = isMissing ? fitPresent(null, shape.types[index]) : value;
    }
    try {
      return shape.constructor.newInstance(values);
    } catch (InvocationTargetException error) {
      if (error.getCause() instanceof RuntimeException cause) throw cause;
      throw new IllegalArgumentException(error.getCause());
    } catch (ReflectiveOperationException error) {
      throw DsimDriver.present().giveUp("A " + target.getSimpleName() + " can't be made of " + fields + ".", error);
    }
  }

  /** Looks up a field. Some services write {@code ShardId} for what is {@code shardId} in Java. */
  static Object fieldOf(Map<?, ?> fields, String name) {
    Object value = fields.get(name);
    if (value != null) return value;
    // A keyword can't be the name of a component.
    if (name.equals("defaultValue") && fields.containsKey("default")) return fields.get("default");
    return fields.get(name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1));
  }

  private static final ClassValue<String> kinds =
      new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
          return type.getSimpleName().replaceAll("(?<=.)([A-Z])", "-$1").toLowerCase(Locale.ROOT);
        }
      };

  /** Returns the kind that tells messages apart, such as "request-vote" for a RequestVote. */
  static String kindOf(Class<?> type) {
    return kinds.get(type);
  }

  /** The part of a sealed interface with this message's kind, or null. */
  private static Class<?> findPart(Map<?, ?> fields, Class<?> target) {
    for (Class<?> part : partsOf(target)) if (kindOf(part).equals(fields.get("kind"))) return part;
    return null;
  }

  /** The classes of a sealed interface, also those of the sealed interfaces among them. */
  private static List<Class<?>> partsOf(Class<?> sealed) {
    List<Class<?>> parts = new ArrayList<>();
    for (Class<?> part : sealed.getPermittedSubclasses()) {
      if (part.isSealed() && part.isInterface()) parts.addAll(partsOf(part));
      else parts.add(part);
    }
    return parts;
  }

  /** Implements an interface with one method. A class as its last argument says what the result becomes. */
  private static Object implement(Class<?> target, Callback callback, Type type) {
    return proxy(
        target,
        (method, values) -> {
          int last = values.length - 1;
          if (last >= 0 && values[last] instanceof Class<?> result)
            return callback.call(result, Arrays.copyOf(values, last));
          return callback.call(resultOf(method, type), values);
        });
  }

  /** The result of a method whose interface is generic: the last type argument. */
  private static Type resultOf(Method method, Type type) {
    Type result = method.getGenericReturnType();
    if (result instanceof Class<?> || result instanceof ParameterizedType) return result;
    if (!(type instanceof ParameterizedType generic)) return Object.class;
    Type[] parts = generic.getActualTypeArguments();
    return parts[parts.length - 1];
  }

  /** An object of the tests: its fields and functions are the interface's methods. */
  private static Object serve(Class<?> target, Map<?, ?> fields) {
    return proxy(
        target,
        (method, values) -> {
          Object field = fields.get(method.getName());
          if (field instanceof Callback callback) return callback.call(method.getGenericReturnType(), values);
          return fitPresent(field, method.getGenericReturnType());
        });
  }

  private interface Handler {
    Object handle(Method method, Object[] values);
  }

  private static Object proxy(Class<?> target, Handler handler) {
    return Proxy.newProxyInstance(
        target.getClassLoader(),
        DsimModules.interfacesFor(target),
        (proxy, method, values) -> {
          if (method.getDeclaringClass() == Object.class)
            return switch (method.getName()) {
              case "hashCode" -> System.identityHashCode(proxy);
              case "equals" -> proxy == values[0];
              default -> target.getSimpleName();
            };
          if (method.isDefault()) {
            Class<?> owner = method.getDeclaringClass();
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
                .unreflectSpecial(method, owner)
                .bindTo(proxy)
                .invokeWithArguments(values == null ? new Object[0] : values);
          }
          return handler.handle(method, values == null ? new Object[0] : values);
        });
  }

  private DsimValues() {}
}
