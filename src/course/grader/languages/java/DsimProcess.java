import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.lang.reflect.Proxy;
import java.util.Properties;

/** Gives each life its own process ID and system properties, although all lives run in one JVM. */
public final class DsimProcess {
  private static final Properties INITIAL = System.getProperties();

  static void enter(DsimLife life) {
    System.setProperties(life.properties == null ? INITIAL : life.properties);
  }

  public static ProcessHandle current() {
    return simulate(ProcessHandle.class, ProcessHandle.current());
  }

  public static RuntimeMXBean getRuntimeMXBean() {
    return simulate(RuntimeMXBean.class, ManagementFactory.getRuntimeMXBean());
  }

  /** A life gets its copy only here, because few solutions change a property. */
  public static Properties getProperties() {
    if (DsimLife.running().properties == null) setProperties((Properties) INITIAL.clone());
    return System.getProperties();
  }

  public static void setProperties(Properties properties) {
    DsimLife.running().properties = properties;
    enter(DsimLife.running());
  }

  public static String setProperty(String key, String value) {
    return (String) getProperties().setProperty(key, value);
  }

  public static String clearProperty(String key) {
    return (String) getProperties().remove(key);
  }

  private static <T> T simulate(Class<T> type, T real) {
    DsimLife life = DsimLife.running();
    return type.cast(Proxy.newProxyInstance(DsimProcess.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, values) ->
        switch (method.getName()) {
          case "pid", "getPid" -> life.pid;
          case "toString" -> String.valueOf(life.pid);
          case "getName" -> life.pid + "@localhost";
          case "getStartTime" -> Dsim.now() - (long) (life.now - life.startedAt);
          case "getUptime" -> (long) (life.now - life.startedAt);
          default -> method.invoke(real, values);
        }));
  }
}
