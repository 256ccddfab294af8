import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** {@code Thread} in virtual time. Every piece of work has one. */
public class DsimThread implements Runnable {
  public interface Factory {
    DsimThread newThread(Runnable work);
  }

  /** Whether it waits for the disk. */
  boolean isSyncing;

  private final Runnable work;
  private String name;
  private boolean isAlive;
  private boolean isInterrupted;

  public DsimThread() {
    this("thread");
  }

  public DsimThread(String name) {
    this(() -> {}, name);
  }

  public DsimThread(Runnable work) {
    this(work, "thread");
  }

  public DsimThread(Runnable work, String name) {
    this.work = work;
    this.name = name;
  }

  public static DsimThread currentThread() {
    return DsimTasks.thread();
  }

  public static DsimThread startVirtualThread(Runnable work) {
    DsimThread thread = new DsimThread(work);
    thread.start();
    return thread;
  }

  public static void sleep(long milliseconds) throws InterruptedException {
    block(() -> false, milliseconds, TimeUnit.MILLISECONDS);
  }

  public static void sleep(Duration time) throws InterruptedException {
    sleep(time.toMillis());
  }

  public static void sleep(TimeUnit unit, long time) throws InterruptedException {
    block(() -> false, time, unit);
  }

  public static boolean interrupted() {
    boolean was = currentThread().isInterrupted;
    currentThread().isInterrupted = false;
    return was;
  }

  /** Waits for a condition, or for an interrupt. */
  static void block(BooleanSupplier condition) throws InterruptedException {
    DsimThread own = currentThread();
    Dsim.await(() -> own.isInterrupted || condition.getAsBoolean());
    if (interrupted()) throw new InterruptedException();
  }

  /** The same with a time limit. Returns whether the condition holds. */
  static boolean block(BooleanSupplier condition, long time, TimeUnit unit) throws InterruptedException {
    DsimThread own = currentThread();
    Dsim.await(() -> own.isInterrupted || condition.getAsBoolean(), millisOf(time, unit));
    if (interrupted()) throw new InterruptedException();
    return condition.getAsBoolean();
  }

  /** Rounds up, so that a loop that waits for the rest of its time comes to an end. */
  static long millisOf(long time, TimeUnit unit) {
    return (long) Math.ceil(unit.toNanos(time) / 1e6);
  }

  @Override
  public void run() {
    work.run();
  }

  public void start() {
    isAlive = true;
    Dsim.async(
        () -> {
          DsimTasks.runAs(this);
          try {
            run();
          } finally {
            isAlive = false;
          }
        });
  }

  public void join() throws InterruptedException {
    block(() -> !isAlive);
  }

  public void join(long milliseconds) throws InterruptedException {
    if (milliseconds == 0) join();
    else block(() -> !isAlive, milliseconds, TimeUnit.MILLISECONDS);
  }

  public void interrupt() {
    isInterrupted = true;
  }

  public boolean isInterrupted() {
    return isInterrupted;
  }

  public boolean isAlive() {
    return isAlive;
  }

  /** Every thread ends with its node. */
  public void setDaemon(boolean isDaemon) {}

  public void setName(String name) {
    this.name = name;
  }

  public String getName() {
    return name;
  }
}
