import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A disk that returns values in the requested type. */
abstract class DsimStore implements Dsim.Store {
  abstract Object read(String key);

  @Override
  @SuppressWarnings("unchecked")
  public <T> T get(String key, Class<T> type) {
    return (T) DsimValues.fit(read(key), type);
  }

  @Override
  @SuppressWarnings("unchecked")
  public <T> List<T> getList(String key, Class<T> itemType) {
    if (!(read(key) instanceof List<?> items)) return null;
    List<T> result = new ArrayList<>();
    for (Object item : items) result.add((T) DsimValues.fitItem(item, itemType));
    return result;
  }

  @Override
  @SuppressWarnings("unchecked")
  public <K, V> Map<K, V> getMap(String key, Class<K> keyType, Class<V> valueType) {
    if (!(read(key) instanceof Map<?, ?> entries)) return null;
    Map<K, V> result = new LinkedHashMap<>();
    entries.forEach((name, item) -> result.put((K) DsimValues.fitKey(name, keyType), (V) DsimValues.fitItem(item, valueType)));
    return result;
  }

  /** The disk of the node on which the solution runs. */
  static final class OfNode extends DsimStore {
    private final DsimLife life;
    /** The values as JSON, so that nobody can change a value from outside. */
    private final Map<String, String> cells = new HashMap<>();

    OfNode(DsimLife life, Map<String, Object> cells) {
      this.life = life;
      cells.forEach((key, text) -> this.cells.put(key, (String) text));
    }

    @Override
    Object read(String key) {
      if (DsimDriver.isTracing) life.did("get", key, DsimModules.callers());
      String text = cells.get(key);
      if (text == null) return null;
      Object value = DsimJson.parse(text);
      return text.contains("\"$\"") ? DsimDriver.revive(value) : value;
    }

    @Override
    public void set(String key, Object value) {
      if (DsimDriver.isTracing) life.did("types", DsimWriter.findTypes(value));
      write(key, DsimWriter.kept(value));
    }

    @Override
    public void delete(String key) {
      write(key, "{\"$\":\"undefined\",\"v\":null}");
    }

    private void write(String key, String text) {
      cells.put(key, text);
      life.did("set", key, text, life.places());
    }

    @Override
    public void sync() {
      life.sync();
    }
  }

  /** The disk of a machine that the tests play. */
  static final class OfTests extends DsimStore {
    private final Map<?, ?> functions;

    OfTests(Map<?, ?> functions) {
      this.functions = functions;
    }

    private Object call(Type result, String name, Object... values) {
      return ((DsimValues.Callback) functions.get(name)).call(result, values);
    }

    @Override
    Object read(String key) {
      return call(Object.class, "get", key);
    }

    @Override
    public void set(String key, Object value) {
      call(void.class, "set", key, value);
    }

    @Override
    public void delete(String key) {
      call(void.class, "delete", key);
    }

    @Override
    public void sync() {
      call(void.class, "sync");
    }
  }
}
