import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;

/** {@code synchronized}, {@code wait} and {@code notify} in virtual time. */
public final class DsimMonitor implements AutoCloseable {
  private final DsimLock lock = new DsimLock();
  private final Condition notified = lock.newCondition();
  private final Object target;
  /** How many blocks have begun and not ended. */
  private int uses;

  private DsimMonitor(Object target) {
    this.target = Objects.requireNonNull(target, "Cannot synchronize on null");
  }

  public static DsimMonitor of(Object target) {
    return DsimLife.running().monitors.computeIfAbsent(target, DsimMonitor::new);
  }

  public static DsimMonitor enter(Object target) {
    DsimMonitor monitor = of(target);
    monitor.uses++;
    monitor.lock.lock();
    return monitor;
  }

  @Override
  public void close() {
    lock.unlock();
    if (--uses == 0) DsimLife.running().monitors.remove(target);
  }

  public void await() throws InterruptedException {
    notified.await();
  }

  public void await(long milliseconds) throws InterruptedException {
    if (milliseconds == 0) await();
    else notified.await(milliseconds, TimeUnit.MILLISECONDS);
  }

  public void signal() {
    notified.signal();
  }

  public void signalAll() {
    notified.signalAll();
  }
}
