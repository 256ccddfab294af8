import java.lang.reflect.Constructor;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** Creates empty collections of the types that a solution declares. */
final class DsimCollections {
  private static final List<Supplier<Map<Object, Object>>> MAPS =
      List.of(LinkedHashMap::new, TreeMap::new, ConcurrentHashMap::new, ConcurrentSkipListMap::new);
  private static final List<Supplier<Collection<Object>>> COLLECTIONS =
      List.of(ArrayList::new, LinkedHashSet::new, TreeSet::new, ArrayDeque::new);

  @SuppressWarnings({"unchecked", "rawtypes"})
  static Map<Object, Object> createMap(Class<?> target, Class<?> keyType) {
    return target == EnumMap.class && keyType.isEnum() ? new EnumMap(keyType) : create(target, MAPS);
  }

  @SuppressWarnings({"unchecked", "rawtypes"})
  static Collection<Object> createCollection(Class<?> target, Class<?> itemType) {
    if (target == EnumSet.class && itemType.isEnum()) return (Collection) EnumSet.noneOf((Class) itemType);
    return create(target, COLLECTIONS);
  }

  /** The first of the usual collections that has the declared type, or else one of that type. */
  @SuppressWarnings("unchecked")
  private static <Made> Made create(Class<?> target, List<Supplier<Made>> usual) {
    for (Supplier<Made> each : usual) {
      Made made = each.get();
      if (target.isInstance(made)) return made;
    }
    try {
      Constructor<?> constructor = target.getDeclaredConstructor();
      constructor.trySetAccessible();
      return (Made) constructor.newInstance();
    } catch (ReflectiveOperationException error) {
      throw DsimDriver.present().giveUp("Declare a List, a Set or a Map instead of a " + target.getSimpleName() + ".", error);
    }
  }

  /** Returns the item, unless the collection would need its comparator, which is code and so isn't stored. */
  static Object requireOrder(Object collection, Object item) {
    boolean isSorted =
        collection instanceof SortedMap || collection instanceof SortedSet || collection instanceof PriorityQueue;
    if (!isSorted || item == null || item instanceof Comparable) return item;
    throw DsimDriver.present().giveUp(
        "A " + collection.getClass().getSimpleName() + " is stored and sent without its comparator. Make "
            + item.getClass().getSimpleName() + " Comparable, or declare a plain Map, Set or List.", null);
  }

  private DsimCollections() {}
}
