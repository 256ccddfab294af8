import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.regex.Pattern;

/**
 * One thing that a thread does to what other threads may see. A call into the JDK is one step.
 *
 * @param kind in the words of the protocol
 * @param part the field or element of the target; empty for all of it
 * @param label what the learner reads, such as {@code count} or {@code Map.put()}
 */
record DsimStep(String kind, Object target, String part, String label) {
  /** No verdict rests on these names. They only decide which steps of two threads an account connects. */
  private static final Pattern READS = Pattern.compile("(get(?!And)|is|contains|peek|element|first|last|has|next$|sum$|sync$|size|stream|iterator|keySet|values|entrySet|forEach|available|join|\\w+Value$).*");

  /** The names of the methods that the solution declares for a class. Their own steps have hooks. */
  private static final ClassValue<Set<String>> ownMethods =
      new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
          Set<String> names = new HashSet<>();
          for (; isOwn(type) && !Proxy.isProxyClass(type); type = type.getSuperclass())
            for (Method method : type.getDeclaredMethods()) names.add(method.getName());
          return names;
        }
      };

  /** Whether a hook stands before a step. A call on a string isn't one, for example. */
  static boolean isStep(DsimHooks.Site site, Object target) {
    return switch (site.kind()) {
      case CALL -> target != null && mayBeShared(target) && !ownMethods.get(target.getClass()).contains(site.member().name());
      case SUPER_CALL -> mayBeShared(target);
      default -> true;
    };
  }

  /** @param target for a view of a collection, that collection */
  static DsimStep of(DsimHooks.Site site, Object target, int index) {
    DsimClassFile.Member member = site.member();
    String access = site.kind() == DsimHooks.Kind.READ ? "read" : "write";
    if (member == null) return new DsimStep(access, target, "[" + index + "]", "element " + index + " of an array");
    String name = member.name();
    return switch (site.kind()) {
      case READ, WRITE -> new DsimStep(access, target, (target == null ? member.owner() : "") + "." + name, name);
      case ENTER -> new DsimStep("lock", target, "", "");
      default -> {
        String type = member.owner().replaceAll(".*[.$]", "");
        boolean isTwin = member.owner().contains("Dsim") && !(target instanceof Dsim.Store);
        yield new DsimStep(kindOfCall(target, name), target, "", (isTwin ? "" : type + ".") + name + "()");
      }
    };
  }

  private static String kindOfCall(Object target, String method) {
    if (Proxy.isProxyClass(target.getClass())) return "request";
    if (target instanceof DsimMonitor && method.equals("close")) return "unlock";
    if (target instanceof Lock || target instanceof StampedLock) {
      if (method.startsWith("unlock")) return "unlock";
      if (method.matches("(lock|.*Lock)(Interruptibly)?")) return "lock";
    }
    return READS.matcher(method).matches() ? "read" : "write";
  }

  private static boolean mayBeShared(Object target) {
    if (target instanceof Collection || target instanceof Map || target instanceof Iterator) return true;
    if (target instanceof Enum || target instanceof ReadWriteLock) return false;
    Class<?> type = target.getClass();
    if (Proxy.isProxyClass(type)) return true;
    while (isOwn(type)) type = type.getSuperclass();
    return type.getName().startsWith("java.util.concurrent.") || type.getClassLoader() == DsimStep.class.getClassLoader();
  }

  static boolean isOwn(Class<?> type) {
    return type.getClassLoader() instanceof DsimModules;
  }
}
